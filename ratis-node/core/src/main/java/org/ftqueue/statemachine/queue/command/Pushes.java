package org.ftqueue.statemachine.queue.command;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.ForgetKey;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.PushOps;
import org.ftqueue.internal.wire.queue.SqsItemFields;
import org.ftqueue.report.RejectionHints;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.state.Bookkeeping;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.Timer;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.SqsTenants;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.statemachine.queue.store.Ties;
import org.jspecify.annotations.Nullable;

/**
 * Adds items to queues, and deduplicates pushes by their keys.
 *
 * <p>From level 3 on, expired keys are removed as time passes. At level 2 they stay until the next push with a key to their queue,
 * because replicas of FTQueue 0.2.0 do so.
 */
public final class Pushes {
    private static final byte[] NO_LARGE_ATTRIBUTES = {};

    private final QueueTable queues;
    private final ItemStore store;
    private final Bookkeeping bookkeeping;
    private final Delays delays;
    private final Batches batches;
    private final ScheduledPushes schedules;

    public Pushes(
            QueueTable queues, ItemStore store, Bookkeeping bookkeeping, Batches batches, ScheduledPushes schedules) {
        this.schedules = schedules;
        this.batches = batches;
        this.queues = queues;
        this.store = store;
        this.bookkeeping = bookkeeping;
        this.delays = new Delays(queues, bookkeeping);
    }

    public List<Handler<?>> handlers() {
        Handler.Rule<Push> rule = (access, push) -> access.needs(Right.PUSH, push.queue());
        Handler.Effect<Push> effect = (call, push) -> push(call, push, NO_LARGE_ATTRIBUTES, false);
        return List.of(
                new Handler<>(PushOps.PUSH, rule, this::pushPlain),
                new Handler<>(PushOps.PUSH_WITH, rule, effect),
                new Handler<>(PushOps.PUSH_TAGGED, rule, effect),
                new Handler<>(
                        PushOps.PUSH_FOR_IDS,
                        (access, push) -> rule.lacking(access, push.push()),
                        (call, push) -> push(call, push.push(), NO_LARGE_ATTRIBUTES, true)),
                new Handler<>(
                        PushOps.FORGET_KEY,
                        (access, forget) -> access.needs(Right.PUSH, forget.queue()),
                        this::forget));
    }

    /** Pushes one message of an SQS program, whose rights were checked. */
    public Result pushMessage(Handler.Call call, QueueRef queue, SqsCommands.Message message, PushOptions options) {
        byte[] large =
                SqsItemFields.stored(message.large(), options.attributes().storedBytes(), message.body().length);
        return push(call, new Push(queue, List.of(message.body()), options), large, false);
    }

    /** Pushes the follow-up of a batch as a member of its parent, or of none for 0, and answers its id. The rights were checked. */
    Result pushFollowUp(Handler.Call call, Push push, long parentId) {
        Queue queue = queues.write(push.queue());
        return queue == null
                ? Result.noSuchQueue(push.queue())
                : store(queue, call, push, NO_LARGE_ATTRIBUTES, true, parentId);
    }

    /** The most frequent command has no options, and does not pay for looking at them. */
    private Result pushPlain(Handler.Call call, Push push) {
        Queue queue = queues.write(push.queue());
        if (queue == null) {
            return Result.noSuchQueue(push.queue());
        } else if (!queue.kind().usesList()) {
            return push(call, push, NO_LARGE_ATTRIBUTES, false);
        }
        Result refusal = Capacity.refusal(
                queues,
                queue,
                push.items().size(),
                bytes(push.items()),
                call.running().floorOf(queue));
        if (refusal != null) {
            return refusal;
        }
        queue.push(push.items(), ItemExtras.NONE, call.stampNanos());
        return Result.number(queue.readyCount());
    }

    private Result push(Handler.Call call, Push push, byte[] large, boolean answersIds) {
        long stampNanos = call.stampNanos();
        Queue queue = queues.write(push.queue());
        if (queue == null) {
            return Result.noSuchQueue(push.queue());
        }
        PushOptions options = push.options();
        if (isStoredBefore(queue, options, stampNanos) && queues.follows(LevelRule.DUPLICATE_CHECKED_FIRST)) {
            return storedBefore(answersIds, Optional.empty());
        }
        Label batch = options.batch().orElse(null);
        Result refusal = batch == null ? null : batches.refusalOfMembers(call, batch);
        if (refusal != null) {
            return refusal;
        }
        long batchId = batch == null ? 0 : batches.idOf(batch);
        StoredItem waiting = UniquePushes.holder(queues, queue, options, stampNanos, call.running());
        if (waiting == null) {
            return store(queue, call, push, large, answersIds, batchId);
        }
        if (options.replace() && schedules.isRun(options, queue.idOf(waiting))) {
            QueueAccess access = new QueueAccess(queues, call.caller());
            refusal = access.denial(access.needs(Right.MANAGE, push.queue()));
        }
        refusal = refusal != null ? refusal : limitRefusal(queue, push);
        refusal = refusal != null
                ? refusal
                : new UniquePushes(queues, store, call.running())
                        .merge(
                                queue,
                                waiting,
                                options,
                                withAttributes(push, large).get(0),
                                batchId);
        if (refusal != null) {
            return refusal;
        }
        rememberKey(queue, options, stampNanos);
        return storedBefore(answersIds, Optional.of(queue.idOf(waiting)));
    }

    private static boolean isStoredBefore(QueueView queue, PushOptions options, long stampNanos) {
        return options.key().isPresent() && queue.keys().holds(options.key().get(), stampNanos);
    }

    private static void rememberKey(Queue queue, PushOptions options, long stampNanos) {
        if (options.key().isPresent()) {
            queue.rememberKey(options.key().get(), stampNanos + TimeUnit.MILLISECONDS.toNanos(options.keyMillis()));
        }
    }

    private Result store(Queue queue, Handler.Call call, Push push, byte[] large, boolean answersIds, long batchId) {
        long stampNanos = call.stampNanos();
        PushOptions options = push.options();
        int count = push.items().size();
        Result refusal = Capacity.refusal(
                queues,
                queue,
                count,
                bytes(push.items())
                        + (long) count * (large.length + options.attributes().storedBytes()),
                call.running().floorOf(queue));
        if (refusal != null) {
            return refusal;
        }
        if (options.key().isPresent() && !queues.follows(LevelRule.KEYS_EXPIRE_BY_TIMER)) {
            while (queue.keys().firstEndNanos() <= stampNanos) {
                queue.forgetFirstKey();
            }
            if (isStoredBefore(queue, options, stampNanos)) {
                return storedBefore(answersIds, Optional.empty());
            }
        }
        refusal = limitRefusal(queue, push);
        refusal = refusal == null && options.unique().isPresent() ? UniquePushes.limitRefusal(queue) : refusal;
        Label group = FairQueues.groupOf(queue, options).orElse(null);
        if (refusal == null && !call.running().include(queue, group)) {
            refusal = GroupCapacity.pushRefusal(queue, group, count, Fairness.MAX_GROUPS);
        }
        if (refusal != null) {
            return refusal;
        }
        long first = queue.pushed();
        add(queue, stampNanos, push, large, batchId);
        rememberKey(queue, options, stampNanos);
        return answersIds
                ? new Result.Bytes(ItemCodec.pushed(
                        queue.readyCount(),
                        Optional.of(new ItemId(queue.id(), first, queues.idEra().tag())),
                        count))
                : Result.number(queue.readyCount());
    }

    private static Result storedBefore(boolean answersIds, Optional<ItemId> waiting) {
        return answersIds
                ? new Result.Bytes(ItemCodec.pushed(QueueCommand.STORED_BEFORE, waiting, 1))
                : Result.number(QueueCommand.STORED_BEFORE);
    }

    private Result forget(Handler.Call call, ForgetKey forget) {
        Queue queue = queues.write(forget.queue());
        if (queue == null) {
            return Result.noSuchQueue(forget.queue());
        }
        boolean held = queue.keys().holds(forget.key(), call.stampNanos());
        if (held) {
            queue.forgetKey(forget.key());
        }
        return Result.number(held ? 1 : 0);
    }

    private static long bytes(List<byte[]> items) {
        long bytes = 0;
        for (int i = 0; i < items.size(); i++) {
            bytes += items.get(i).length;
        }
        return bytes;
    }

    /** Returns null if the queue may have one more key and these items with their times. */
    private @Nullable Result limitRefusal(QueueView queue, Push push) {
        PushOptions options = push.options();
        if (options.key().isPresent() && queue.keys().size() >= QueueCommand.MAX_PUSH_KEYS) {
            return new Result.Rejected(
                    Reason.LIMIT_EXCEEDED,
                    "queue '" + queue.label() + "' remembers " + QueueCommand.MAX_PUSH_KEYS + " keys");
        }
        if (options.dueAt().isPresent()) {
            long nowMillis = queues.timeOfDay().millis();
            if (nowMillis == TimeOfDay.UNKNOWN) {
                return new Result.Rejected(
                        Reason.NOT_YET, "only a Raft cluster at level 3 has a time of day; push with a delay instead");
            } else if (options.dueAt().get().toEpochMilli() - nowMillis > PushOptions.MAX_MILLIS) {
                return new Result.Rejected(
                        Reason.LIMIT_EXCEEDED, RejectionHints.DUE_TOO_LATE + Instant.ofEpochMilli(nowMillis));
            }
        }
        int count = push.items().size();
        if (!queue.follows(LevelRule.UNLIMITED_DELAYED_ITEMS)
                && delays.delays(options)
                && queue.tracked().delayedCount() > QueueCommand.MAX_UNREADY - count) {
            return Takes.tooMany(queue, queue.tracked().delayedCount() + " delayed");
        }
        return expiringRefusal(queue, options.ttlMillis() > 0 ? count : 0);
    }

    /** Returns null if the queue may have so many more items with a time to live. */
    private static @Nullable Result expiringRefusal(QueueView queue, long added) {
        return added > 0
                        && !queue.follows(LevelRule.UNLIMITED_DELAYED_ITEMS)
                        && queue.tracked().withTtlCount() > QueueCommand.MAX_UNREADY - added
                ? Takes.tooMany(queue, queue.tracked().withTtlCount() + " expiring")
                : null;
    }

    private void add(Queue queue, long stampNanos, Push push, byte[] large, long batchId) {
        Label unique = push.options().unique().orElse(null);
        PushOptions options = push.options();
        int attributeBytes = large.length + options.attributes().storedBytes();
        boolean scheduled =
                queues.follows(LevelRule.DEAD_LETTER_HOLDS_GROUP) && schedules.isRunInGroup(queue.label(), options);
        ItemExtras extras = ItemExtras.of(
                        null,
                        attributeBytes,
                        ItemExtras.NO_TTL,
                        null,
                        FairQueues.groupOf(queue, options).orElse(null))
                .withLarge(large.length)
                .withTies(
                        Ties.toBatch(batchId) | (unique == null ? 0 : Ties.UNIQUE) | (scheduled ? Ties.SCHEDULED : 0));
        List<byte[]> stored = attributeBytes == 0 ? push.items() : withAttributes(push, large);
        boolean delayed = delays.delays(options);
        if (delayed
                || options.ttlMillis() > 0
                || unique != null
                || !queue.kind().usesList()) {
            stored.forEach(
                    item -> queue.pushTracked(tracked(queue, stampNanos, item, extras, options), !delayed, options));
        } else {
            queue.push(stored, extras, stampNanos);
        }
    }

    /** Attributes lie with each body, so that they are stored, moved and counted with it. */
    private static List<byte[]> withAttributes(Push push, byte[] large) {
        byte[] attributes = ItemCodec.attributes(push.options().attributes());
        return push.items().stream()
                .map(body -> {
                    byte[] stored = Arrays.copyOf(large, large.length + attributes.length + body.length);
                    System.arraycopy(attributes, 0, stored, large.length, attributes.length);
                    System.arraycopy(body, 0, stored, stored.length - body.length, body.length);
                    return stored;
                })
                .toList();
    }

    private StoredItem tracked(
            QueueView queue, long stampNanos, byte[] stored, ItemExtras extras, PushOptions options) {
        long ttlNanos =
                options.ttlMillis() == 0 ? ItemExtras.NO_TTL : TimeUnit.MILLISECONDS.toNanos(options.ttlMillis());
        StoredItem item = StoredItem.of(
                queue.pushed(),
                store.add(stored),
                stampNanos,
                queues.timeOfDay().millis(),
                extras.withTtl(ttlNanos));
        return delays.timed(item, options);
    }

    /** Adds items that are moved, as they were in their old queue, all or none. Returns null if they fit. */
    public @Nullable Result move(QueueView from, Queue to, long stampNanos, List<StoredItem> items) {
        List<StoredItem> arriving = to.ordersGroups()
                ? items
                : items.stream().map(item -> SqsTenants.grouped(item, store)).toList();
        Result refusal = GroupCapacity.moveRefusal(to, arriving, Fairness.MAX_GROUPS);
        return refusal != null
                ? refusal
                : append(
                        to,
                        stampNanos,
                        arriving.stream().map(item -> moved(from, item)).toList());
    }

    /** From level 3 on, a moved item keeps its record. */
    private StoredItem moved(QueueView from, StoredItem item) {
        return queues.follows(LevelRule.ITEM_RECORDS) ? item.with(item.extras().moved(from.idOf(item), false)) : item;
    }

    /**
     * Adds items that come from another queue, all or none, whatever the limits of their groups are. Returns null if they fit. A dead
     * letter with a place here always fits, since its own group may have filled the queue.
     */
    @Nullable
    Result append(Queue queue, long stampNanos, List<StoredItem> items) {
        List<StoredItem> atEnd =
                items.stream().filter(item -> queue.holdOf(item) == null).toList();
        Result refusal = atEnd.isEmpty() && !items.isEmpty()
                ? null
                : Capacity.refusal(
                        queues,
                        queue,
                        atEnd.size(),
                        atEnd.stream().mapToLong(item -> item.body().length()).sum());
        if (refusal == null) {
            refusal = expiringRefusal(
                    queue,
                    items.stream().filter(item -> item.extras().expires()).count());
        }
        if (refusal == null) {
            for (StoredItem item : items) {
                queue.arrive(item, stampNanos);
            }
        }
        return refusal;
    }

    // ---- time

    public void timePasses(long stampNanos) {
        if (queues.follows(LevelRule.KEYS_EXPIRE_BY_TIMER)) {
            bookkeeping.runDue(Timer.KEY, stampNanos, Queue::forgetFirstKey);
        }
    }
}
