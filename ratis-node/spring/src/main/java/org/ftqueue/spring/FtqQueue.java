package org.ftqueue.spring;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.wire.queue.GroupOps;

/** As a bean, declares a queue: it is created and configured at each start. Settings that are not named stay as they are. Immutable. */
public final class FtqQueue {
    private static final Log LOG = LogFactory.getLog(FtqQueue.class);
    private static final OptionalLong SAME = OptionalLong.empty();

    private final Label label;
    private final List<QueueCommand.Configure> changes;
    private final OptionalInt maxDeliveries;
    private final Optional<Label> deadLetters;
    private final Tenants tenants;

    /** The settings and overrides of a fair queue. */
    private record Tenants(Fairness.Change settings, List<QueueCommand.SetGroup> overrides) {
        static final Tenants NONE = new Tenants(Fairness.Change.NONE, List.of());
    }

    private FtqQueue(
            Label label,
            List<QueueCommand.Configure> changes,
            OptionalInt maxDeliveries,
            Optional<Label> deadLetters,
            Tenants tenants) {
        this.tenants = tenants;
        this.label = label;
        this.changes = changes;
        this.maxDeliveries = maxDeliveries;
        this.deadLetters = deadLetters;
    }

    /** Declares the queue with this label. */
    public static FtqQueue named(String label) {
        return new FtqQueue(Label.of(label), List.of(), OptionalInt.empty(), Optional.empty(), Tenants.NONE);
    }

    /**
     * Moves an item to the dead-letter queue after so many failed deliveries; 0 for no limit. Without {@link #deadLetters}, the right
     * {@code read} is needed to keep the dead-letter queue as it is.
     */
    public FtqQueue maxDeliveries(int count) {
        int checked = new QueueOptions(count, deadLetters).maxDeliveries();
        return new FtqQueue(label, changes, OptionalInt.of(checked), deadLetters, tenants);
    }

    /** Names the dead-letter queue, on which the right {@code push} is needed. Without {@link #maxDeliveries}, it also needs {@code read}. */
    public FtqQueue deadLetters(String queue) {
        return new FtqQueue(label, changes, maxDeliveries, Optional.of(Label.of(queue)), tenants);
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

    /** Keeps acknowledged jobs with their results for this time. Zero deletes those that are kept. Needs a cluster at level 4. */
    public FtqQueue keepDone(Duration time) {
        return with(QueueCommand.Configure.keepDone(QueueRef.of(label), time.toMillis()));
    }

    /**
     * Lets groups take turns, so that the backlog of one tenant delays no other. Needs a cluster at level 5. A queue that has items
     * becomes fair at once. If the heap cannot hold its backlog, or the cluster is below level 6, that is tried again:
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
        return new FtqQueue(label, changes, maxDeliveries, deadLetters, changed);
    }

    private FtqQueue with(OptionalLong maxItems, Optional<Rate> rate, OptionalInt maxLeased) {
        return with(new QueueCommand.Configure(
                QueueRef.of(label), Optional.empty(), Optional.empty(), maxItems, SAME, rate, maxLeased));
    }

    private FtqQueue with(QueueCommand.Configure change) {
        return new FtqQueue(
                label,
                Stream.concat(changes.stream(), Stream.of(change)).toList(),
                maxDeliveries,
                deadLetters,
                tenants);
    }

    Label label() {
        return label;
    }

    /** Throws a rejection with {@link Reason#NO_SPACE}, or below level 6 {@link Reason#QUEUE_NOT_EMPTY}, while items keep the queue from becoming fair. */
    void configureGroups(FtqClient client) {
        if (!tenants.settings().equals(Fairness.Change.NONE)) {
            Blocking.get(client.groups(QueueRef.of(label)).configure(tenants.settings()));
        }
        tenants.overrides().forEach(set -> Blocking.get(client.call(GroupOps.SET_GROUP, set)));
    }

    void configure(FtqClient client) {
        changes.forEach(change -> Blocking.get(client.configure(change)));
        if (maxDeliveries.isEmpty() && deadLetters.isEmpty()) {
            return;
        }
        // The cluster sets these two only together.
        Optional<QueueOptions> known =
                maxDeliveries.isPresent() && deadLetters.isPresent() ? Optional.empty() : currentOptions(client);
        QueueOptions before = known.orElse(QueueOptions.DEFAULT);
        Optional<QueueOptions> after = Optional.of(
                new QueueOptions(maxDeliveries.orElse(before.maxDeliveries()), deadLetters.or(before::deadLetters)));
        if (!after.equals(known)) {
            Blocking.get(client.configure(
                    new QueueCommand.Configure(QueueRef.of(label), after, Optional.empty(), SAME, SAME)));
        }
    }

    /** Returns nothing if the application may set a limit, but not read the queue. */
    private Optional<QueueOptions> currentOptions(FtqClient client) {
        try {
            return Optional.of(Blocking.get(client.details(QueueRef.of(label))).options());
        } catch (RejectedException e) {
            if (e.reason() != Reason.ACCESS_DENIED || maxDeliveries.isEmpty()) {
                throw e;
            }
            LOG.warn("without the right read on queue '" + label
                    + "', maxDeliveries resets its dead-letter queue; grant that right, or declare deadLetters");
            return Optional.empty();
        }
    }
}
