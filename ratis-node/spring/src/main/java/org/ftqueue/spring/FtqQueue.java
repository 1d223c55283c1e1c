package org.ftqueue.spring;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.Right;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.wire.queue.GroupOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.SettingEffects;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.internal.wire.queue.SettingValues;

/** As a bean, declares a queue: it is created and configured at each start. Settings that are not named stay as they are. Immutable. */
public final class FtqQueue {
    private static final Log LOG = LogFactory.getLog(FtqQueue.class);
    private static final OptionalLong SAME = OptionalLong.empty();

    private final Label label;
    private final List<QueueCommand.Configure> changes;
    private final QueueOptions.Change options;
    private final Tenants tenants;

    /** The settings and overrides of a fair queue. */
    private record Tenants(Fairness.Change settings, List<QueueCommand.SetGroup> overrides) {
        static final Tenants NONE = new Tenants(Fairness.Change.NONE, List.of());
    }

    private FtqQueue(Label label, List<QueueCommand.Configure> changes, QueueOptions.Change options, Tenants tenants) {
        this.tenants = tenants;
        this.label = label;
        this.changes = changes;
        this.options = options;
    }

    /** Declares the queue with this label. */
    public static FtqQueue named(String label) {
        return new FtqQueue(Label.of(label), List.of(), QueueOptions.Change.NONE, Tenants.NONE);
    }

    /** Moves an item to the dead-letter queue after so many failed deliveries; 0 for no limit. */
    public FtqQueue maxDeliveries(int count) {
        return new FtqQueue(label, changes, options.withMaxDeliveries(count), tenants);
    }

    /** Names the dead-letter queue, on which the right {@code push} is needed. */
    public FtqQueue deadLetters(String queue) {
        return new FtqQueue(label, changes, options.withDeadLetters(Label.of(queue)), tenants);
    }

    /** Refuses pushes while the queue holds so many items; 0 for the cluster's limit. */
    public FtqQueue maxItems(long count) {
        return with(OptionalLong.of(count), Optional.empty(), OptionalInt.empty());
    }

    /** Limits the deliveries to all workers together, such as {@code 100/s}. */
    public FtqQueue rate(String rate) {
        return with(SAME, Optional.of(Rate.parse(rate)), OptionalInt.empty());
    }

    /** Limits the jobs that run at once in all workers together; 0 for no limit. */
    public FtqQueue maxLeased(int count) {
        return with(SAME, Optional.empty(), OptionalInt.of(count));
    }

    /** Keeps acknowledged jobs with their results for this time. Zero deletes those that are kept. */
    public FtqQueue keepDone(Duration time) {
        return with(QueueCommand.Configure.keepDone(QueueRef.of(label), time.toMillis()));
    }

    /** Sets whether an ordered group goes on when one of its jobs becomes a dead letter. Turning it on frees the held groups. */
    public FtqQueue skipDead(boolean skip) {
        return with(QueueCommand.Configure.skipDead(QueueRef.of(label), skip));
    }

    /**
     * Lets groups take turns, so that the backlog of one tenant delays no other. A queue that has items
     * becomes fair at once. If the heap cannot hold its backlog, that is tried again:
     * until then its workers run, and the health indicator is down.
     */
    public FtqQueue fair() {
        return with(tenants.settings().withFair(true));
    }

    /** Limits the jobs of each group of a {@link #fair} queue that run at once; 0 for no limit. */
    public FtqQueue groupMaxLeased(int count) {
        return with(tenants.settings().withGroupMaxLeased(count));
    }

    /** Limits the deliveries of each group of a {@link #fair} queue, such as {@code 10/s}. */
    public FtqQueue groupRate(String rate) {
        return with(tenants.settings().withGroupRate(Rate.parse(rate)));
    }

    /** Refuses pushes to a group of a {@link #fair} queue while it holds so many items; 0 for no limit. */
    public FtqQueue groupMaxItems(long count) {
        return with(tenants.settings().withGroupMaxItems(count));
    }

    /** Overrides limits or the priority of one group of a {@link #fair} queue. */
    public FtqQueue group(String name, GroupOverrides overrides) {
        QueueCommand.SetGroup set = new QueueCommand.SetGroup(QueueRef.of(label), Label.of(name), overrides);
        return with(new Tenants(
                tenants.settings(),
                Stream.concat(tenants.overrides().stream(), Stream.of(set)).toList()));
    }

    private FtqQueue with(Fairness.Change settings) {
        return with(new Tenants(settings, tenants.overrides()));
    }

    private FtqQueue with(Tenants changed) {
        return new FtqQueue(label, changes, options, changed);
    }

    private FtqQueue with(OptionalLong maxItems, Optional<Rate> rate, OptionalInt maxLeased) {
        return with(new QueueCommand.Configure(
                QueueRef.of(label),
                Optional.empty(),
                Optional.empty(),
                maxItems,
                SAME,
                rate,
                maxLeased,
                OptionalLong.empty(),
                Fairness.Change.NONE,
                QueueOptions.Change.NONE,
                Optional.empty()));
    }

    private FtqQueue with(QueueCommand.Configure change) {
        return new FtqQueue(
                label, Stream.concat(changes.stream(), Stream.of(change)).toList(), options, tenants);
    }

    Label label() {
        return label;
    }

    /** Throws a rejection with {@link Reason#NO_SPACE} while items keep the queue from becoming fair. */
    void configureGroups(FtqClient client) {
        if (!tenants.settings().equals(Fairness.Change.NONE)) {
            send(client, QueueCommand.Configure.fairness(QueueRef.of(label), tenants.settings()));
        }
        tenants.overrides().forEach(set -> Blocking.get(client.call(GroupOps.SET_GROUP, set)));
    }

    void configure(FtqClient client) {
        changes.forEach(change -> send(client, change));
        if (options.isEmpty()) {
            return;
        }
        QueueCommand.Configure change = new QueueCommand.Configure(
                        QueueRef.of(label), Optional.empty(), Optional.empty(), SAME, SAME)
                .withOptions(options);
        send(client, change);
    }

    /** Sends a change unless it is known to change nothing, and logs it. It warns if it replaces a value that was not the default. */
    private void send(FtqClient client, QueueCommand.Configure change) {
        QueueDetails before = current(client).orElse(null);
        if (before == null) {
            Blocking.get(client.configure(change));
            logUnread(change);
            return;
        }
        SettingValues replaced = SettingValues.of(before)
                .differingFrom(SettingTable.values(
                        change.optionsAfter(before.options()), change.appliedTo(before.settings())));
        if (replaced.equals(SettingValues.NONE)) {
            return;
        }
        if (!configured(client, change)) {
            return;
        }
        SettingEffects effects = new SettingEffects(before, change);
        Consumer<String> log =
                replaced.differingFrom(SettingValues.DEFAULT).equals(SettingValues.NONE) ? LOG::info : LOG::warn;
        effects.differences()
                .forEach(difference -> log.accept("the application has changed queue '" + label + "': " + difference));
        effects.warnings().forEach(LOG::warn);
    }

    /** Returns false if the application may not shorten the time for which an operator has done jobs kept, which harms no job. */
    private boolean configured(FtqClient client, QueueCommand.Configure change) {
        try {
            Blocking.get(client.configure(change));
            return true;
        } catch (RejectedException e) {
            if (change.keepDoneMillis().isEmpty()
                    || !(e.detail().orElse(null) instanceof RejectionDetail.MissingRight missing
                            && missing.right().equals(Right.MANAGE.word()))) {
                throw e;
            }
            LOG.warn("queue '" + label + "' keeps done jobs for longer than keepDone, and stays so: " + e.getMessage());
            return false;
        }
    }

    private static void logUnread(QueueCommand.Configure change) {
        LOG.info("the application has sent " + QueueOps.describe(change, false)
                + "; without the right read, the former values are unknown");
    }

    /** Returns nothing if the application may not read the queue. */
    private Optional<QueueDetails> current(FtqClient client) {
        try {
            return Optional.of(Blocking.get(client.details(QueueRef.of(label))));
        } catch (RejectedException e) {
            if (e.reason() != Reason.ACCESS_DENIED) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
