package org.ftqueue.statemachine.queue.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.delivery.DeliveryCursor;
import org.ftqueue.statemachine.queue.delivery.Next;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.state.Departure;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.statemachine.queue.store.Ties;
import org.jspecify.annotations.Nullable;

/** Delivers items under a lease. {@link Deliveries} handles what becomes of them. */
public final class Takes {
    private final QueueTable queues;
    private final DeliveryCursor cursor;
    private final Failures failures;

    public Takes(QueueTable queues, DeliveryCursor cursor) {
        this.cursor = cursor;
        this.queues = queues;
        this.failures = new Failures(queues);
    }

    public List<Handler<?>> handlers() {
        return List.of(
                new Handler<>(DeliveryOps.TAKE, Takes::lacking, (call, take) -> take(call, take, "", new Bodies())),
                new Handler<>(DeliveryOps.TAKE_ITEMS, (access, take) -> lacking(access, take.take()), this::takeItems),
                new Handler<>(DeliveryOps.TAKE_AHEAD, (access, take) -> lacking(access, take.take()), this::takeItems));
    }

    private Result takeItems(Handler.Call call, QueueCommand.TakeItems take) {
        return take(call, take.take(), take.worker(), take.ahead(), new Records(call.stampNanos()));
    }

    private static @Nullable String lacking(QueueAccess access, Take take) {
        return access.each(take.queues(), (same, queue) -> same.needs(Right.TAKE, queue));
    }

    /** Leases items of the first queue that delivers any, and adds them to the answer. */
    public Result take(Handler.Call call, Take take, String worker, Answer answer) {
        return take(call, take, worker, 0, answer);
    }

    private Result take(Handler.Call call, Take take, String worker, int ahead, Answer answer) {
        QueueView first = null;
        for (QueueRef ref : take.queues()) {
            QueueView queue = queues.read(ref);
            if (queue == null) {
                return Result.noSuchQueue(ref);
            }
            first = first == null && ReadyItems.next(queue, call.stampNanos()).delivers() ? queue : first;
        }
        if (first == null) {
            return nothingReady(take.queues(), call.stampNanos());
        }
        int room = QueueCommand.MAX_UNREADY - first.leasedCount();
        if (take.leaseMillis() > 0 && room <= 0) {
            return tooMany(first, first.leasedCount() + " leased");
        }
        int slots = take.count() - ahead;
        int wanted = ahead > 0 && deliversAhead(first) ? take.count() : slots;
        int count = take.leaseMillis() > 0 ? Math.min(wanted, room) : wanted;
        Next next = cursor.open(first, count);
        if (next != Next.ITEM) {
            return Result.noItem(next, first);
        }
        byte[] holder = queues.follows(LevelRule.ITEM_RECORDS)
                ? ItemCodec.holder(queues.timeOfDay().millis(), call.caller().name(), worker)
                : StoredItem.NOBODY;
        deliver(queues.write(first), count, slots, take.leaseMillis(), call.stampNanos(), holder, answer);
        return answer.result();
    }

    /** Items that wait at a worker would pass the turns of tenants, or use up a limit. If that worker dies, they need another delivery. */
    private static boolean deliversAhead(QueueView queue) {
        QueueSettings settings = queue.settings();
        return !settings.fairness().fair()
                && !settings.rate().limits()
                && settings.maxLeased() == 0
                && queue.options().maxDeliveries() != 1;
    }

    /** Only a first delivery, so that a job loses at most one in this way. A delivery also ends a time to live and frees a unique key. */
    private static boolean mayWaitAtWorker(StoredItem item) {
        ItemExtras extras = item.extras();
        return item.deliveries() == 0 && extras.group() == null && !extras.expires() && !extras.has(Ties.UNIQUE);
    }

    private Result nothingReady(List<QueueRef> refs, long stampNanos) {
        if (refs.size() == 1) {
            QueueView queue = queues.existing(refs.get(0));
            Next next = ReadyItems.next(queue, stampNanos);
            return next == Next.EMPTY
                    ? new Result.Rejected(Reason.QUEUE_EMPTY, "queue '" + queue.label() + "' has no item that is ready")
                    : Result.noItem(next, queue);
        }
        List<QueueView> all = refs.stream().map(queues::existing).toList();
        for (QueueView queue : all) {
            Next throttle = ReadyItems.throttle(queue, stampNanos);
            if (throttle != null) {
                return Result.noItem(throttle, queue);
            }
        }
        for (QueueView queue : all) {
            if (queues.follows(LevelRule.TAKE_REPORTS_STALL) && ReadyItems.next(queue, stampNanos) == Next.STALLED) {
                return Result.noItem(Next.STALLED, queue);
            }
        }
        return new Result.Rejected(
                Reason.QUEUE_EMPTY, "none of the " + refs.size() + " queues has an item that is ready");
    }

    static Result tooMany(QueueView queue, String what) {
        return new Result.Rejected(
                Reason.LIMIT_EXCEEDED,
                "queue '" + queue.label() + "' has " + what + " items of at most " + QueueCommand.MAX_UNREADY);
    }

    private void deliver(
            Queue queue, int count, int slots, long leaseMillis, long stampNanos, byte[] holder, Answer answer) {
        long untilNanos = stampNanos + TimeUnit.MILLISECONDS.toNanos(leaseMillis);
        long storedMillis = queues.follows(LevelRule.ITEM_RECORDS) ? leaseMillis : 0;
        for (int taken = 0; taken < count; taken++) {
            StoredItem successor = answer.successor(queue);
            StoredItem first = successor == null ? cursor.nextToLease(queue, stampNanos, count, taken) : successor;
            if (first == null || (taken >= slots && !mayWaitAtWorker(first))) {
                break;
            }
            // Each item is counted with a holder of its own, as it has after a snapshot.
            StoredItem leased = answer.marked(failures.withoutWorker(first)
                    .leasedUntil(
                            untilNanos,
                            storedMillis,
                            taken == 0 || holder.length == 0 ? holder : Arrays.copyOf(holder, holder.length)));
            if (first.extras().expires() && queues.follows(LevelRule.TTL_SURVIVES_UNCOUNTED_DELIVERY)) {
                leased = leased.with(leased.extras().suspendedUntil(first.expiresAtNanos()));
            }
            if (!answer.add(queue, queue.leaseOf(leased), leased)) {
                break;
            }
            if (leaseMillis > 0) {
                queues.jobEvents()
                        .started(
                                queue.id(),
                                queue.label(),
                                first.number(),
                                queue.readySinceNanos(first),
                                queue.balance());
            }
            queue.lease(first, leased, stampNanos);
            if (leaseMillis == 0) {
                queue.remove(leased, Departure.POPPED);
            } else {
                cursor.leased(queue, leased);
            }
            cursor.advance(queue);
        }
    }

    /** Collects the reply of one take. */
    public interface Answer {
        /** Returns an item that follows one of its group in this answer, and is delivered next; otherwise null. */
        default @Nullable StoredItem successor(QueueView queue) {
            return null;
        }

        /** Returns an item that has just been leased as it is to be stored. */
        default StoredItem marked(StoredItem leased) {
            return leased;
        }

        /** Adds an item and returns true, unless the reply is full. The first item always fits. */
        boolean add(QueueView queue, Lease lease, StoredItem item);

        Result result();
    }

    private final class Bodies implements Answer {
        private final List<Lease> leases = new ArrayList<>();
        private final List<Body> bodies = new ArrayList<>();
        private long bytes;

        @Override
        public boolean add(QueueView queue, Lease lease, StoredItem item) {
            Body body = item.content();
            if (!bodies.isEmpty() && !fits(bodies.size() + 1, bytes + body.length())) {
                return false;
            }
            bytes += body.length();
            queues.totals().countUnsent(item.extras().attributeBytes());
            leases.add(lease);
            return bodies.add(body);
        }

        /** Below level 3 the leases are not counted, and the node that orders a take limits its count instead. */
        private boolean fits(int items, long itemBytes) {
            long replyBytes = QueueReplies.BEFORE_ELEMENTS + (long) items * QueueReplies.BESIDE_LEASED_ITEM + itemBytes;
            return itemBytes <= QueueCommand.MAX_BATCH_BYTES
                    && (replyBytes <= Envelope.MAX_COMMAND_BYTES || !queues.follows(LevelRule.TAKE_FILLS_REPLY));
        }

        @Override
        public Result result() {
            return new Result.Leased(leases, bodies);
        }
    }

    private final class Records implements Answer {
        private final ItemReply reply;

        Records(long stampNanos) {
            reply = new ItemReply(queues, stampNanos, Item.MAX_BYTES);
        }

        @Override
        public boolean add(QueueView queue, Lease lease, StoredItem item) {
            WireWriter head = QueueFields.lease(new WireWriter(128), lease);
            boolean added = reply.addTaken(head, queue, item);
            queues.totals().countUnsent(added ? item.extras().largeBytes() : 0);
            return added;
        }

        @Override
        public Result result() {
            return reply.result(new byte[0]);
        }
    }
}
