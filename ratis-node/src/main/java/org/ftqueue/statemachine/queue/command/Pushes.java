package org.ftqueue.statemachine.queue.command;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Level;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.ForgetKey;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.state.Bookkeeping;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.Timer;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.wire.queue.ItemCodec;
import org.ftqueue.wire.queue.QueueOps;
import org.ftqueue.wire.queue.SqsItemFields;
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

    public Pushes(QueueTable queues, ItemStore store, Bookkeeping bookkeeping) {
        this.queues = queues;
        this.store = store;
        this.bookkeeping = bookkeeping;
    }

    public List<Handler<?>> handlers() {
        Handler.Rule<Push> rule = (access, push) -> access.needs(Right.PUSH, push.queue());
        Handler.Effect<Push> effect = (call, push) -> push(call, push, NO_LARGE_ATTRIBUTES, false);
        return List.of(
                new Handler<>(QueueOps.PUSH, rule, effect),
                new Handler<>(QueueOps.PUSH_WITH, rule, effect),
                new Handler<>(QueueOps.PUSH_TAGGED, rule, effect),
                new Handler<>(
                        QueueOps.PUSH_FOR_IDS,
                        (access, push) -> rule.lacking(access, push.push()),
                        (call, push) -> push(call, push.push(), NO_LARGE_ATTRIBUTES, true)),
                new Handler<>(
                        QueueOps.FORGET_KEY,
                        (access, forget) -> access.needs(Right.PUSH, forget.queue()),
                        this::forget));
    }

    /** Pushes one message of an SQS program, whose rights were checked. */
    public Result pushMessage(Handler.Call call, QueueRef queue, SqsCommands.Message message, PushOptions options) {
        byte[] large =
                SqsItemFields.stored(message.large(), options.attributes().storedBytes(), message.body().length);
        return push(call, new Push(queue, List.of(message.body()), options), large, false);
    }

    private Result push(Handler.Call call, Push push, byte[] large, boolean answersIds) {
        long stampNanos = call.stampNanos();
        Queue queue = queues.write(push.queue());
        if (queue == null) {
            return Result.noSuchQueue(push.queue());
        }
        PushOptions options = push.options();
        Label key = options.key().orElse(null);
        boolean storedBefore = key != null && queue.keys().holds(key, stampNanos);
        if (storedBefore && queues.isAt(Level.THIRD)) {
            return storedBefore(answersIds);
        }
        int count = push.items().size();
        Result refusal = Capacity.refusal(
                queues,
                queue,
                count,
                bytes(push.items())
                        + (long) count * (large.length + options.attributes().storedBytes()));
        if (refusal != null) {
            return refusal;
        }
        if (key != null && !queues.isAt(Level.THIRD)) {
            while (queue.keys().firstEndNanos() <= stampNanos) {
                queue.forgetFirstKey();
            }
        }
        if (storedBefore) {
            return storedBefore(answersIds);
        }
        refusal = limitRefusal(queue, push);
        if (refusal != null) {
            return refusal;
        }
        long first = queue.pushed();
        add(queue, stampNanos, push, large);
        if (key != null) {
            queue.rememberKey(key, stampNanos + TimeUnit.MILLISECONDS.toNanos(options.keyMillis()));
        }
        return answersIds
                ? new Result.Bytes(ItemCodec.pushed(
                        queue.readyCount(),
                        Optional.of(new ItemId(queue.id(), first, queues.idEra().tag())),
                        count))
                : Result.number(queue.readyCount());
    }

    private static Result storedBefore(boolean answersIds) {
        return answersIds
                ? new Result.Bytes(ItemCodec.pushed(QueueCommand.STORED_BEFORE, Optional.empty(), 0))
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
                        Reason.LIMIT_EXCEEDED,
                        "an item is due in at most 366 days, and the cluster's time is "
                                + Instant.ofEpochMilli(nowMillis));
            }
        }
        int count = push.items().size();
        if (!queue.indexes()
                && isDelayed(options)
                && queue.tracked().delayedCount() > QueueCommand.MAX_UNREADY - count) {
            return Takes.tooMany(queue, queue.tracked().delayedCount() + " delayed");
        }
        return expiringRefusal(queue, options.ttlMillis() > 0 ? count : 0);
    }

    /** Returns null if the queue may have so many more items with a time to live. */
    private static @Nullable Result expiringRefusal(QueueView queue, long added) {
        return added > 0 && !queue.indexes() && queue.tracked().withTtlCount() > QueueCommand.MAX_UNREADY - added
                ? Takes.tooMany(queue, queue.tracked().withTtlCount() + " expiring")
                : null;
    }

    private boolean isDelayed(PushOptions options) {
        return options.delayMillis() > 0
                || (options.dueAt().isPresent()
                        && options.dueAt().get().toEpochMilli()
                                > queues.timeOfDay().millis());
    }

    private void add(Queue queue, long stampNanos, Push push, byte[] large) {
        PushOptions options = push.options();
        int attributeBytes = large.length + options.attributes().storedBytes();
        ItemExtras extras = ItemExtras.of(
                        null,
                        attributeBytes,
                        ItemExtras.NO_TTL,
                        null,
                        options.group().orElse(null))
                .withLarge(large.length);
        List<byte[]> stored = attributeBytes == 0 ? push.items() : withAttributes(push, large);
        boolean delayed = isDelayed(options);
        if (delayed || options.ttlMillis() > 0) {
            stored.forEach(item -> queue.pushTracked(tracked(queue, stampNanos, item, extras, options), !delayed));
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
                stampNanos + TimeUnit.MILLISECONDS.toNanos(options.delayMillis()),
                queues.timeOfDay().millis(),
                extras.withTtl(ttlNanos));
        return options.dueAt().isPresent() && isDelayed(options)
                ? item.delayedUntilTimeOfDay(
                        TimeUnit.MILLISECONDS.toNanos(options.dueAt().get().toEpochMilli()))
                : item;
    }

    /** Adds items that come from another queue, all or none. Returns null if they fit. */
    public @Nullable Result append(Queue queue, long stampNanos, List<StoredItem> items) {
        Result refusal = Capacity.refusal(
                queues,
                queue,
                items.size(),
                items.stream().mapToLong(item -> item.body().length()).sum());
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
        if (queues.isAt(Level.THIRD)) {
            bookkeeping.runDue(Timer.KEY, stampNanos, Queue::forgetFirstKey);
        }
    }
}
