package org.ftqueue.statemachine.queue.sqs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Right;
import org.ftqueue.api.SqsAttribute;
import org.ftqueue.api.SqsCommands.Change;
import org.ftqueue.api.SqsCommands.SqsReceive;
import org.ftqueue.api.SqsCommands.SqsSettle;
import org.ftqueue.internal.queue.SqsReplies.Status;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.SqsCodec;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.command.Deliveries;
import org.ftqueue.statemachine.queue.command.Handler;
import org.ftqueue.statemachine.queue.command.Handlers;
import org.ftqueue.statemachine.queue.command.ItemReply;
import org.ftqueue.statemachine.queue.command.QueueAccess;
import org.ftqueue.statemachine.queue.command.Result;
import org.ftqueue.statemachine.queue.command.Takes;
import org.ftqueue.statemachine.queue.delivery.DeliveryCursor;
import org.ftqueue.statemachine.queue.delivery.ItemsAhead;
import org.ftqueue.statemachine.queue.delivery.Next;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Handles the receives of SQS programs, which are takes, and their deletes and changes of visibility. */
public final class SqsReceives {
    private final QueueTable queues;
    private final Handlers handlers;
    private final DeliveryCursor cursor;
    private final Takes takes;
    private final Deliveries deliveries;
    private final SqsDeletes deletes;
    private final SqsMemory memory;

    public SqsReceives(
            QueueTable queues,
            Handlers handlers,
            DeliveryCursor cursor,
            Takes takes,
            Deliveries deliveries,
            SqsDeletes deletes,
            SqsMemory memory) {
        this.queues = queues;
        this.handlers = handlers;
        this.cursor = cursor;
        this.takes = takes;
        this.deliveries = deliveries;
        this.deletes = deletes;
        this.memory = memory;
    }

    public List<Handler<?>> handlers() {
        return List.of(
                new Handler<>(SqsOps.RECEIVE, SqsReceives::needsTake, this::receive),
                new Handler<>(SqsOps.SETTLE, SqsReceives::needsTake, this::settle));
    }

    private static @Nullable String needsTake(QueueAccess access, QueueCommand.Sqs command) {
        return access.needs(Right.TAKE, QueueRef.of(command.queue()));
    }

    private RecentKeys.@Nullable Key key(Handler.Call call, QueueView queue, String token) {
        return token.isEmpty()
                ? null
                : memory.key(Integer.toString(queue.id()), call.caller().name(), token);
    }

    /**
     * The row that a receive leaves for each of its leases.
     *
     * @param count   of the leases
     * @param holders how many attempts have got them and not undone that
     */
    private record Noted(Lease lease, int count, int holders) {
        static final int MOST_HOLDERS = 15;

        static Noted of(QueueView queue, RecentKeys.Row row) {
            return new Noted(
                    new Lease(queue.id(), row.value() >>> 8, row.detail()),
                    (int) row.value() & 15,
                    (int) (row.value() >>> 4) & 15);
        }

        /** Once it has reached its limit, the number of holders stays there. */
        Noted plus(int more) {
            return holders == MOST_HOLDERS ? this : new Noted(lease, count, holders + more);
        }
    }

    private @Nullable Noted noted(QueueView queue, RecentKeys.@Nullable Key key, int place) {
        RecentKeys.Row row = key == null ? null : memory.receives().get(key.plus(place));
        return row == null ? null : Noted.of(queue, row);
    }

    private void note(Handler.Call call, RecentKeys.Key key, Noted noted) {
        long value = (noted.lease().item() << 8) | ((long) noted.holders() << 4) | noted.count();
        memory.receives().put(key, value, noted.lease().delivery(), call.stampNanos());
    }

    private static long leaseMillis(QueueView queue, SqsReceive receive) {
        return queue.sqs().millis(receive.visibilitySeconds(), SqsAttribute.VISIBILITY_TIMEOUT);
    }

    /** Returns whether it would get the leases of an earlier attempt. */
    public boolean isRetry(Handler.Call call, SqsReceive receive) {
        QueueView queue = queues.read(QueueRef.of(receive.queue()));
        return queue != null
                && !unchanged(queue, key(call, queue, receive.token()), receive).isEmpty();
    }

    private Result receive(Handler.Call call, SqsReceive receive) {
        QueueView queue = queues.read(QueueRef.of(receive.queue()));
        if (queue == null) {
            return Result.noSuchQueue(QueueRef.of(receive.queue()));
        }
        long millis = leaseMillis(queue, receive);
        RecentKeys.Key key = key(call, queue, receive.token());
        List<StoredItem> earlier = unchanged(queue, key, receive);
        Noted before = earlier.isEmpty() ? null : noted(queue, key, 0);
        Batch batch = new Batch(call.stampNanos(), millis == 0);
        // A take with a lease of 0 would remove the items.
        Result result = earlier.isEmpty()
                ? takes.take(call, receive.asTake(Math.max(1, millis)), receive.worker(), batch)
                : repeat(call, queue, earlier, batch);
        int holders = before == null ? 1 : before.plus(1).holders();
        for (int i = 0; key != null && i < batch.leases.size(); i++) {
            note(call, key.plus(i), new Noted(batch.leases.get(i), batch.leases.size(), holders));
            memory.receives().trim(receive.halvings());
        }
        return result;
    }

    /** Returns the items that an earlier attempt has leased; none unless all are still leased as it left them. */
    private List<StoredItem> unchanged(QueueView queue, RecentKeys.@Nullable Key key, SqsReceive receive) {
        List<StoredItem> items = new ArrayList<>();
        while (items.size() < receive.count()) {
            Noted noted = noted(queue, key, items.size());
            StoredItem item = noted == null ? null : cursor.stillLeased(queue, noted.lease());
            if (noted == null || item == null || item.leaseMillis() != leaseMillis(queue, receive)) {
                break;
            }
            items.add(item);
            if (items.size() >= noted.count()) {
                return items;
            }
        }
        return List.of();
    }

    /** Answers with the same leases, whose time begins again. */
    private Result repeat(Handler.Call call, QueueView queue, List<StoredItem> items, Batch batch) {
        Next next = cursor.reopen(queue, items);
        if (next != Next.ITEM) {
            return Result.noItem(next, queue);
        }
        for (StoredItem item : items) {
            Lease lease = queue.leaseOf(item);
            if (batch.add(queue, lease, item)) {
                handlers.apply(call, new QueueCommand.Extend(lease, item.leaseMillis()));
            }
        }
        return batch.result();
    }

    private Result settle(Handler.Call call, SqsSettle settle) {
        QueueView queue = queues.read(QueueRef.of(settle.queue()));
        if (queue == null) {
            return Result.noSuchQueue(QueueRef.of(settle.queue()));
        }
        RecentKeys.Key key = key(call, queue, settle.token());
        boolean retryMayHold = key != null
                && !isLastHolder(call, queue, key, settle.changes().get(0).lease());
        List<Status> statuses = new ArrayList<>();
        for (Change change : settle.changes()) {
            if (change.epoch() != memory.epoch() || change.lease().queueId() != queue.id()) {
                statuses.add(Status.FOREIGN_LEASE);
            } else if (outlastsRetention(call, queue, change)) {
                statuses.add(Status.OUTLASTS_RETENTION);
            } else {
                statuses.add(
                        retryMayHold || apply(call, change) instanceof Result.Rejected
                                ? Status.LEASE_LOST
                                : Status.DONE);
            }
        }
        return new Result.Bytes(SqsCodec.statuses(statuses));
    }

    private boolean outlastsRetention(Handler.Call call, QueueView queue, Change change) {
        StoredItem item = change.waitsLong() ? queues.held(change.lease()) : null;
        return item != null
                && queue.sqs()
                        .expiresWithin(
                                item.number(),
                                call.stampNanos(),
                                change.seconds(),
                                queue.follows(LevelRule.RETENTION_FROM_READY));
    }

    /** Returns whether no other attempt has the leases that begin with this one. If one has, counts this attempt out. */
    private boolean isLastHolder(Handler.Call call, QueueView queue, RecentKeys.Key key, Lease first) {
        Noted noted = noted(queue, key, 0);
        if (noted == null || !noted.lease().equals(first)) {
            return false;
        } else if (noted.holders() > 1 && noted.holders() < Noted.MOST_HOLDERS) {
            note(call, key, noted.plus(-1));
        }
        return noted.holders() == 1;
    }

    private Result apply(Handler.Call call, Change change) {
        Lease lease = change.lease();
        return switch (change.seconds()) {
            case Change.DELETE ->
                queues.follows(LevelRule.SQS_LATE_DELETE)
                        ? deletes.inPlace(lease, call.stampNanos())
                        : handlers.apply(call, new QueueCommand.Acknowledge(lease));
            case Change.UNDO ->
                handlers.apply(call, new QueueCommand.GiveBack(lease, QueueCommand.GiveBack.How.UNCOUNTED, 0, ""));
            case 0 -> deliveries.expireNow(lease, call.stampNanos());
            default ->
                handlers.apply(call, new QueueCommand.Extend(lease, TimeUnit.SECONDS.toMillis(change.seconds())));
        };
    }

    /** Collects the reply of one receive. */
    private final class Batch implements Takes.Answer {
        private final long stampNanos;
        private final boolean staysVisible;
        private final ItemReply reply;
        private final List<Lease> leases = new ArrayList<>();

        /** The number of the last item of each group in it. */
        private final Map<Label, Long> groups = new TreeMap<>();

        Batch(long stampNanos, boolean staysVisible) {
            this.stampNanos = stampNanos;
            this.staysVisible = staysVisible;
            this.reply = new ItemReply(queues, stampNanos, Item.MAX_BYTES);
        }

        @Override
        public @Nullable StoredItem successor(QueueView queue) {
            for (Map.Entry<Label, Long> last : groups.entrySet()) {
                StoredItem next = ItemsAhead.successor(queue, last.getKey(), last.getValue(), stampNanos);
                if (next != null) {
                    return next;
                }
            }
            return null;
        }

        @Override
        public StoredItem marked(StoredItem leased) {
            StoredItem item =
                    leased.with(leased.extras().receivedAt(queues.timeOfDay().millis()));
            return staysVisible ? item.extendedUntil(stampNanos, item.leaseMillis()) : item;
        }

        @Override
        public boolean add(QueueView queue, Lease lease, StoredItem item) {
            ItemExtras extras = item.extras();
            WireWriter head = SqsCodec.beforeItem(lease, extras.firstReceivedMillis(), extras.isDead());
            if (!reply.addForSqs(head, queue, item, extras.id() != null && queues.follows(LevelRule.SQS_LATE_DELETE))) {
                return false;
            }
            if (extras.group() != null && queue.ordersGroups()) {
                groups.put(extras.group(), item.number());
            }
            return leases.add(lease);
        }

        @Override
        public Result result() {
            return reply.result(SqsCodec.beforeDeliveries(memory.salt(), memory.epoch()));
        }
    }
}
