package org.ftqueue.statemachine.queue.sqs;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.SqsAttribute;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.SqsCommands.SqsClear;
import org.ftqueue.api.SqsCommands.SqsList;
import org.ftqueue.api.SqsCommands.SqsSetQueue;
import org.ftqueue.internal.queue.SqsReplies.Definition;
import org.ftqueue.internal.queue.SqsReplies.Description;
import org.ftqueue.internal.wire.queue.SqsCodec;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.command.Handler;
import org.ftqueue.statemachine.queue.command.Handlers;
import org.ftqueue.statemachine.queue.command.QueueAccess;
import org.ftqueue.statemachine.queue.command.Result;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.Retention;
import org.ftqueue.statemachine.queue.state.SqsQueue;
import org.jspecify.annotations.Nullable;

/** Handles the commands and queries with which SQS programs manage queues. */
public final class SqsQueues {
    private final QueueTable queues;
    private final Handlers handlers;
    private final SqsMemory memory;

    public SqsQueues(QueueTable queues, Handlers handlers, SqsMemory memory) {
        this.queues = queues;
        this.handlers = handlers;
        this.memory = memory;
    }

    public List<Handler<?>> handlers() {
        return List.of(
                new Handler<>(SqsOps.SET_QUEUE, this::lacking, this::set),
                new Handler<>(SqsOps.SET_QUEUE_WITH_ARN, this::lacking, this::set),
                new Handler<>(
                        SqsOps.CLEAR,
                        (access, clear) -> access.needs(Right.MANAGE, QueueRef.of(clear.queue())),
                        this::clear),
                new Handler<>(
                        SqsOps.DESCRIBE,
                        (access, show) -> access.needsAny(QueueRef.of(show.queue())),
                        (call, show) -> describe(QueueRef.of(show.queue()))),
                new Handler<>(
                        SqsOps.LIST,
                        (access, list) -> list.sourcesOf().isEmpty()
                                ? null
                                : access.needsAny(QueueRef.of(list.sourcesOf().get())),
                        this::list));
    }

    private @Nullable String lacking(QueueAccess access, SqsSetQueue set) {
        QueueRef ref = QueueRef.of(set.queue());
        QueueView queue = queues.read(ref);
        boolean exists = queue != null;
        if (set.create() && exists) {
            return access.needsAny(ref);
        }
        String lacking = access.needsToChange(
                ref, shortensRetention(queue, set) ? "a MessageRetentionPeriod deletes older jobs" : null);
        if (lacking != null || set.redrive().isEmpty()) {
            return lacking;
        }
        QueueCommand options = new QueueCommand.SetOptions(ref, set.redrive().get());
        boolean redirectsNewQueue = !exists && set.redrive().get().deadLetters().isPresent();
        return QueueAccess.both(
                handlers.of(options).lacking(access, options),
                redirectsNewQueue ? access.needs(Right.TAKE, ref) : null);
    }

    /** Returns whether the change gives a queue, which is null if it is new, a retention period or a shorter one. */
    private boolean shortensRetention(@Nullable QueueView queue, SqsSetQueue set) {
        Definition before = (queue == null ? SqsQueue.NONE : queue.sqs()).definition();
        return retentionSeconds(stored(before, set)) < retentionSeconds(before);
    }

    private static long retentionSeconds(Definition definition) {
        String period = definition.attributes().get(SqsAttribute.RETENTION_PERIOD.title());
        return period == null ? Long.MAX_VALUE : Long.parseLong(period);
    }

    /** Returns the definition that a change stores. */
    private Definition stored(Definition before, SqsSetQueue set) {
        Definition wanted = changed(before, set, queues.timeOfDay().millis());
        return set.create() ? wanted : withoutShownRetention(before, wanted);
    }

    private Result set(Handler.Call call, SqsSetQueue set) {
        QueueRef ref = QueueRef.of(set.queue());
        QueueView existing = queues.read(ref);
        RecentKeys.Key key = memory.keyOf(call, set, set.token());
        if (key != null && memory.changes().get(key) != null) {
            return Result.DONE;
        } else if (existing != null && set.create()) {
            return difference(existing, set);
        } else if (existing == null) {
            Result created =
                    set.create() ? handlers.apply(call, new QueueCommand.Create(set.queue())) : Result.noSuchQueue(ref);
            if (created instanceof Result.Rejected) {
                return created;
            }
            Queue queue = queues.write(queues.existing(ref));
            queue.setOptions(SqsSetQueue.NO_REDRIVE);
            queue.setSettings(queue.settings().withSkipDead(queues.follows(LevelRule.SQS_QUEUES_SKIP_DEAD)));
        }
        Result result = change(queues.write(queues.existing(ref)), set, call.stampNanos());
        if (key != null && !(result instanceof Result.Rejected)) {
            memory.changes().put(key, 0, 0, call.stampNanos());
        }
        return result;
    }

    /** Turns {@code skipDead} on in each queue that SQS has created, since its programs rely on Amazon's rule. */
    public static void skipDeadInAll(QueueTable queues) {
        for (int id : queues.ids().values()) {
            if (queues.existing(QueueRef.of(id)).sqs().wasCreatedBySqs()) {
                Queue queue = queues.write(id);
                queue.setSettings(queue.settings().withSkipDead(true));
            }
        }
    }

    private static Result difference(QueueView queue, SqsSetQueue set) {
        Definition wanted = changed(queue.sqs().definition(), set, 0);
        return Arrays.stream(SqsAttribute.values())
                .filter(attribute ->
                        !attribute.in(wanted.attributes()).equals(queue.sqs().text(attribute)))
                .map(SqsAttribute::title)
                .findFirst()
                .or(() -> set.redrive()
                        .filter(options -> !options.equals(queue.options()))
                        .map(options -> "RedrivePolicy"))
                .<Result>map(name -> new Result.Bytes(name.getBytes(StandardCharsets.UTF_8)))
                .orElse(Result.DONE);
    }

    /** Never rejects the change for a new queue, since one command has no more tags than a queue. */
    private Result change(Queue queue, SqsSetQueue set, long stampNanos) {
        Definition before = queue.sqs().definition();
        Definition after = stored(before, set);
        if (after.tags().size() > SqsCommands.MAX_TAGS) {
            return new Result.Rejected(
                    Reason.MALFORMED, "a queue has at most " + SqsCommands.MAX_TAGS + " tags; remove some first");
        }
        SqsQueue sqs = queue.sqs().with(after);
        String period = after.attributes().get(SqsAttribute.RETENTION_PERIOD.title());
        if (!Objects.equals(period, before.attributes().get(SqsAttribute.RETENTION_PERIOD.title()))) {
            sqs = sqs.with(period == null ? Retention.NONE : sqs.retention().changedAt(stampNanos));
        }
        queue.setSqs(sqs);
        set.redrive().ifPresent(queue::setOptions);
        return Result.DONE;
    }

    /** A queue without a retention period shows the default. A tool that writes back what it has read must not turn deletion on. */
    private Definition withoutShownRetention(Definition before, Definition wanted) {
        SqsAttribute period = SqsAttribute.RETENTION_PERIOD;
        if (!queues.follows(LevelRule.SHOWN_RETENTION_STAYS_OFF)
                || before.attributes().containsKey(period.title())
                || !period.in(wanted.attributes()).equals(period.in(before.attributes()))) {
            return wanted;
        }
        Map<String, String> attributes = new TreeMap<>(wanted.attributes());
        attributes.remove(period.title());
        return new Definition(attributes, wanted.tags(), wanted.createdMillis(), wanted.modifiedMillis());
    }

    private static Definition changed(Definition before, SqsSetQueue set, long dayMillis) {
        Map<String, String> attributes = new TreeMap<>(before.attributes());
        attributes.putAll(set.attributes());
        set.redrive().ifPresent(options -> attributes.put(SqsCommands.TARGET_ARN, set.targetArn()));
        attributes.values().removeIf(String::isEmpty);
        Map<String, String> tags = new TreeMap<>(before.tags());
        tags.putAll(set.tags());
        set.untagged().forEach(tags::remove);
        boolean onlyTags =
                !set.create() && set.attributes().isEmpty() && set.redrive().isEmpty();
        return new Definition(
                attributes,
                tags,
                set.create() ? dayMillis : before.createdMillis(),
                onlyTags ? before.modifiedMillis() : dayMillis);
    }

    /**
     * A first attempt can arrive after its retry, from a node that was paused. It must not delete what was sent since, also if the queue
     * did not exist then. So that is no rejection, which could not be remembered.
     */
    private Result clear(Handler.Call call, SqsClear clear) {
        RecentKeys.Key key = memory.keyOf(call, clear, clear.token());
        RecentKeys.Row earlier = key == null ? null : memory.changes().get(key);
        if (earlier != null) {
            return Result.number(earlier.value());
        }
        QueueRef ref = QueueRef.of(clear.queue());
        Result result = handlers.apply(
                call, clear.destroy() ? new QueueCommand.Destroy(ref, false) : new QueueCommand.Purge(ref));
        int found = result instanceof Result.Rejected ? 0 : 1;
        if (key != null) {
            memory.changes().put(key, found, 0, call.stampNanos());
        }
        return Result.number(found);
    }

    // ---- queries

    private Result describe(QueueRef ref) {
        QueueView queue = queues.read(ref);
        if (queue == null) {
            return Result.noSuchQueue(ref);
        }
        return new Result.Bytes(SqsCodec.description(new Description(
                queue.sqs().definition(),
                queue.options(),
                queue.readyCount(),
                queue.tracked().leasedCount(),
                queue.tracked().delayedCount(),
                queue.sqs().moves().tasks())));
    }

    private Result list(Handler.Call call, SqsList list) {
        Optional<QueueRef> missing =
                list.sourcesOf().<QueueRef>map(QueueRef::of).filter(ref -> queues.read(ref) == null);
        if (missing.isPresent()) {
            return Result.noSuchQueue(missing.get());
        }
        Map<Integer, QueueView> all = queues.freeze();
        Map<Label, Integer> ids =
                list.after().isPresent() ? queues.ids().tailMap(list.after().get(), false) : queues.ids();
        return new Result.Later(() -> SqsCodec.labels(ids.values().stream()
                .map(id -> Objects.requireNonNull(all.get(id)))
                .filter(queue -> matches(queue, list)
                        && (call.caller().isAdmin()
                                || !call.caller().on(queue.label()).isEmpty()))
                .map(QueueView::label)
                .limit(list.rows())
                .toList()));
    }

    private static boolean matches(QueueView queue, SqsList list) {
        return queue.isListed()
                && queue.label().toString().startsWith(list.prefix())
                && (list.sourcesOf().isEmpty()
                        || isSourceOf(queue, list.sourcesOf().get()))
                && (!list.onlyIgnored()
                        || SqsAttribute.anyIgnored(queue.sqs().definition().attributes()));
    }

    /** Returns whether the dead letters of a queue go to another one with this label. */
    static boolean isSourceOf(QueueView queue, Label deadLetters) {
        return !queue.label().equals(deadLetters) && queue.deadLetters().equals(Optional.of(deadLetters));
    }
}
