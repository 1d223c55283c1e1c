package org.ftqueue.statemachine.queue.command;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Extend;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.Settlement;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem.Failure;
import org.ftqueue.api.QueuedItem.Holder;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.internal.queue.GivenBack;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.queue.CallOps;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.Op;
import org.ftqueue.report.RejectionHints;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.items.Due;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.Bookkeeping;
import org.ftqueue.statemachine.queue.state.DoneItems;
import org.ftqueue.statemachine.queue.state.JobEvents.Ending;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.Timer;
import org.ftqueue.statemachine.queue.store.StoredCheckpoints;
import org.ftqueue.statemachine.queue.store.StoredItem;

/**
 * Items that are given out until their work is done. Leased, delayed and released are one thing: an item that is not ready before a
 * time. Nothing is remembered of old leases: a lease is good as long as its item has had no later delivery.
 */
public final class Deliveries {
    /** Keys that rotate faster than a lease is extended would excuse an item that crashes its workers for ever. */
    private static final int MOST_EXCUSES = 10;

    private final QueueTable queues;
    private final Bookkeeping bookkeeping;
    private final DeadLetters deadLetters;
    private final Failures failures;
    private final DoneItems done;

    public Deliveries(QueueTable queues, Bookkeeping bookkeeping, DeadLetters deadLetters) {
        this.queues = queues;
        this.bookkeeping = bookkeeping;
        this.deadLetters = deadLetters;
        this.failures = new Failures(queues);
        this.done = new DoneItems(queues);
    }

    public List<Handler<?>> handlers() {
        return List.of(
                settlement(
                        DeliveryOps.ACK,
                        (ack, queue, item, stampNanos) -> done.acknowledge(queue, item, Optional.empty(), stampNanos)),
                new Handler<>(
                        JobOps.ACK_WITH,
                        Deliveries::needsTake,
                        (call, ack) -> acknowledge(ack.lease(), Optional.of(ack.result()), call.stampNanos())),
                new Handler<>(
                        JobOps.ACK_UNKEPT,
                        Deliveries::needsTake,
                        (call, ack) -> acknowledge(ack.lease(), Optional.empty(), call.stampNanos())),
                new Handler<>(JobOps.ACK_AND_KEEP, Deliveries::needsTake, this::acknowledgeAndKeep),
                new Handler<>(JobOps.ACK_EVICTED, Deliveries::needsTake, this::acknowledgeEvicted),
                new Handler<>(CallOps.GIVE_BACK_FORGETTING, Deliveries::needsTake, this::forgetAndGiveBack),
                new Handler<>(
                        DeliveryOps.EXTEND, Deliveries::needsTake, (call, extend) -> extend(extend, call.stampNanos())),
                settlement(
                        DeliveryOps.RELEASE,
                        (release, queue, item, stampNanos) -> giveBack(
                                new GiveBack(release.lease(), GiveBack.How.RELEASE, release.delayMillis(), ""),
                                queue,
                                item,
                                stampNanos)),
                settlement(
                        DeliveryOps.REJECT,
                        (reject, queue, item, stampNanos) -> giveBack(
                                new GiveBack(reject.lease(), GiveBack.How.REJECT, 0, ""), queue, item, stampNanos)),
                new Handler<>(DeliveryOps.GIVE_BACK, this::lacking, (call, back) -> giveBack(call, back)));
    }

    // ---- time

    /** Makes items ready in the order of their times, or moves them away if they were given out too often. */
    public void timePasses(long stampNanos, ToLongFunction<String> excusedBeforeNanos) {
        bookkeeping.runDue(Timer.UNREADY, stampNanos, queue -> {
            StoredItem item = queue.tracked().next(Due.READY);
            if (isExcused(item, excusedBeforeNanos)) {
                // The lease ends for good, or a late settlement could uncount this delivery once more.
                StoredItem excused = failures.failed(queue, item.excused(), "", Failure.LEASE_EXPIRED);
                endLease(queue, stampNanos, item, excused, 0, false);
                return;
            }
            countFailure(queue, item);
            expire(queue, stampNanos, item, Failure.LEASE_EXPIRED);
        });
    }

    private void expire(Queue queue, long stampNanos, StoredItem item, String reason) {
        StoredItem after = item.leaseHolds() ? failures.failed(queue, item, "", reason) : item;
        if (isExhausted(queue, item) && item.leaseHolds() && queues.follows(LevelRule.STRANDED_ITEM_WAITS)) {
            endLease(queue, stampNanos, item, failures.withoutWorker(after), 0, true);
        } else if (!isExhausted(queue, item)
                || deadLetters.moveFailed(queue, stampNanos, item, after).isEmpty()) {
            Delays.endInReplicatedTime(queue, item, after);
        }
    }

    /** Returns an item as released. Unlike a release, it leaves the lease valid until the item is delivered again. */
    public Result expireNow(Lease lease, long stampNanos) {
        StoredItem before = queues.held(lease);
        if (before != null && queues.follows(LevelRule.SQS_RELEASE_AT_ONCE)) {
            countFailure(queues.write(lease.queueId()), before);
        }
        Result result = extend(new Extend(lease, 1), stampNanos - TimeUnit.MILLISECONDS.toNanos(1));
        // Below level 4 the next entry expires it.
        if (!Result.isRejected(result) && queues.follows(LevelRule.SQS_RELEASE_AT_ONCE)) {
            expire(queues.write(lease.queueId()), stampNanos, queues.held(lease), Failure.RELEASED);
        }
        return result;
    }

    /** An extension proves access, so only a lockout after the last one excuses. */
    private boolean isExcused(StoredItem item, ToLongFunction<String> excusedBeforeNanos) {
        return item.leaseHolds()
                && queues.follows(LevelRule.LOCKOUT_EXCUSES_LEASE)
                && item.excuses() < MOST_EXCUSES
                && item.renewedAtNanos()
                        < excusedBeforeNanos.applyAsLong(holder(item).identity());
    }

    /** A lease that began below level 3 has a holder without a name and a time. */
    private static Holder holder(StoredItem item) {
        return item.holder().length == 0
                ? new Holder("", "", Optional.empty())
                : ItemCodec.holder(new WireReader(item.holder()));
    }

    // ---- settling

    /** The effect of a settlement whose lease is valid. */
    @FunctionalInterface
    private interface Settling<S> {
        void apply(S settlement, Queue queue, StoredItem item, long stampNanos);
    }

    private <S extends Settlement> Handler<S> settlement(Op<S, ?> op, Settling<S> effect) {
        return new Handler<>(op, Deliveries::needsTake, (call, settlement) -> {
            Lease lease = settlement.lease();
            StoredItem item = queues.held(lease);
            if (item == null) {
                return lost(lease);
            }
            effect.apply(settlement, queues.write(lease.queueId()), item, call.stampNanos());
            return Result.DONE;
        });
    }

    /** Answers whether the result is kept; it is empty if the leader had no space for it. */
    private Result acknowledge(Lease lease, Optional<byte[]> result, long stampNanos) {
        StoredItem item = queues.held(lease);
        if (item == null) {
            return lost(lease);
        } else if (result.isEmpty()) {
            done.acknowledgeUnkept(queues.write(lease.queueId()), item, stampNanos);
            return Result.number(0);
        }
        return Result.number(done.acknowledge(queues.write(lease.queueId()), item, result, stampNanos) ? 1 : 0);
    }

    private Result acknowledgeAndKeep(Handler.Call call, QueueCommand.AcknowledgeAndKeep ack) {
        StoredItem item = queues.held(ack.lease());
        if (item == null) {
            return lost(ack.lease());
        }
        Queue queue = queues.write(ack.lease().queueId());
        return Result.number(done.acknowledgeAndKeep(queue, item, ack.result(), call.stampNanos()) ? 1 : 0);
    }

    private Result acknowledgeEvicted(Handler.Call call, QueueCommand.AcknowledgeUnkept ack) {
        StoredItem item = queues.held(ack.lease());
        if (item == null) {
            return lost(ack.lease());
        }
        done.acknowledgeEvicted(queues.write(ack.lease().queueId()), item, call.stampNanos());
        return Result.number(0);
    }

    /** An attempt whose lease has expired was counted then, and is not counted again if its worker gives the item back. */
    private static void countFailure(Queue queue, StoredItem item) {
        if (item.leaseHolds() && queue.tracked().stateOf(item) == ItemState.LEASED) {
            queue.countFailure(item);
        }
    }

    static String needsTake(QueueAccess access, Settlement settlement) {
        return access.needs(Right.TAKE, QueueRef.of(settlement.lease().queueId()));
    }

    /** A worker that loses its right while it holds an item must not cost that item a delivery. */
    private String lacking(QueueAccess access, GiveBack back) {
        StoredItem item = queues.held(back.lease());
        boolean onlyUndoes = back.how() == GiveBack.How.UNCOUNTED
                && back.delayMillis() == 0
                && back.reason().isEmpty();
        String caller = access.caller().name();
        boolean holds =
                item != null && !caller.isEmpty() && holder(item).identity().equals(caller);
        return onlyUndoes && holds ? null : needsTake(access, back);
    }

    Result lost(Lease lease) {
        QueueView queue = queues.read(lease.queueId());
        if (queue != null && queue.ledger().isCancelled(lease)) {
            return new Result.Rejected(Reason.LEASE_LOST, RejectionHints.cancelled(lease));
        }
        return new Result.Rejected(
                Reason.LEASE_LOST,
                "lease " + lease + " is over: the item was settled, given to another worker, moved"
                        + (queues.follows(LevelRule.ITEM_RECORDS) ? ", deleted" : "") + " or purged");
    }

    /** Returns the rejection of a command that must rewrite a leased item, whose chunk is missing. */
    static Result withoutChunk(Lease lease, QueueView queue) {
        return new Result.Rejected(
                Reason.LEASE_LOST,
                "lease " + lease + " cannot go on: no node that answers has a valid copy of chunk "
                        + queue.missingChunk() + ", which holds its item");
    }

    private Result extend(Extend extend, long stampNanos) {
        StoredItem item = queues.held(extend.lease());
        if (item == null) {
            return lost(extend.lease());
        }
        Queue queue = queues.write(extend.lease().queueId());
        if (ReadyItems.freeLeases(queue) == 0 && queue.tracked().stateOf(item) != ItemState.LEASED) {
            return new Result.Rejected(
                    Reason.LEASE_LOST,
                    "lease " + extend.lease() + " has expired, and queue '" + queue.label()
                            + "' has since reached its limit on leased items, "
                            + queue.settings().maxLeased());
        }
        Turns turns = queue.turns();
        if (turns != null
                && turns.freeLeases(turns.get(item.extras().group())) == 0
                && queue.tracked().stateOf(item) != ItemState.LEASED) {
            return new Result.Rejected(
                    Reason.LEASE_LOST,
                    "lease " + extend.lease()
                            + " has expired, and its group has since reached its limit on leased items");
        }
        if (queue.holdsBack(item) && queue.tracked().stateOf(item) != ItemState.LEASED) {
            return new Result.Rejected(
                    Reason.LEASE_LOST,
                    "lease " + extend.lease() + " has expired, and an earlier item of its group is not finished");
        }
        long untilNanos = stampNanos + TimeUnit.MILLISECONDS.toNanos(extend.leaseMillis());
        queue.holdUntilDue(
                item,
                item.extendedUntil(untilNanos, queues.follows(LevelRule.ITEM_RECORDS) ? extend.leaseMillis() : 0));
        return Result.DONE;
    }

    static boolean isExhausted(QueueView queue, StoredItem item) {
        int most = queue.options().maxDeliveries();
        return most > 0 && item.counted() >= most;
    }

    /** The calls are stored with the body, so that must be in the heap. */
    private Result forgetAndGiveBack(Handler.Call call, GiveBack back) {
        StoredItem item = queues.held(back.lease());
        if (item != null && StoredCheckpoints.mayExist(item)) {
            QueueView queue = queues.existing(QueueRef.of(back.lease().queueId()));
            if (queue.lacksChunkOf(item)) {
                return withoutChunk(back.lease(), queue);
            } else if (queues.wants().needToRewrite(queue, List.of(item))) {
                return Result.NOT_LOADED;
            }
            queues.write(queue).replace(item, StoredCheckpoints.withoutCalls(item, queues.store()));
        }
        return giveBack(call, back);
    }

    private Result giveBack(Handler.Call call, GiveBack back) {
        StoredItem item = queues.held(back.lease());
        if (item == null) {
            return lost(back.lease());
        } else if (back.how() == GiveBack.How.UNCOUNTED && !call.running().save(back.lease())) {
            // The count warns of jobs that never get further. One that stops at a checkpoint does.
            // A healthy worker returns jobs that it has taken ahead, each only once.
            if (item.deliveries() > 1
                    || back.delayMillis() > 0
                    || !back.reason().isEmpty()) {
                queues.totals().returnedUncounted();
            }
        } else if (back.how() == GiveBack.How.UNCOUNTED) {
            QueueView queue = queues.existing(QueueRef.of(back.lease().queueId()));
            queues.jobEvents().ended(queue.id(), queue.label(), item, item.holder(), Ending.STOPPED);
        }
        return new Result.Bytes(
                ItemCodec.givenBack(giveBack(back, queues.write(back.lease().queueId()), item, call.stampNanos())));
    }

    private GivenBack giveBack(GiveBack back, Queue queue, StoredItem item, long stampNanos) {
        StoredItem after = switch (back.how()) {
            case RELEASE -> failures.failed(queue, item, back.reason(), Failure.RELEASED);
            case REJECT -> failures.failed(queue, item, back.reason(), Failure.REJECTED);
            case UNCOUNTED ->
                back.reason().isEmpty()
                        ? item.withoutLastDelivery()
                        : failures.failed(queue, item.withoutLastDelivery(), back.reason(), "");
        };
        if (back.how() != GiveBack.How.UNCOUNTED) {
            countFailure(queue, item);
        }
        boolean dead =
                back.how() == GiveBack.How.REJECT || (back.how() == GiveBack.How.RELEASE && isExhausted(queue, item));
        return endLease(queue, stampNanos, item, after, back.delayMillis(), dead);
    }

    /**
     * Ends a lease. An item that should become a dead letter and cannot is delayed, or it would be first in its queue again and
     * block the others. At level 2 it is ready at once, as on replicas of FTQueue 0.2.0.
     *
     * @param after the item with its failure
     */
    private GivenBack endLease(
            Queue queue, long stampNanos, StoredItem item, StoredItem after, long delayMillis, boolean dead) {
        Optional<Label> movedTo = dead ? deadLetters.moveFailed(queue, stampNanos, item, after) : Optional.empty();
        if (movedTo.isPresent()) {
            return new GivenBack(movedTo, 0);
        }
        boolean stranded = dead && queues.follows(LevelRule.STRANDED_ITEM_WAITS);
        long millis = stranded && delayMillis == 0 ? DeadLetters.STRANDED_MILLIS : delayMillis;
        StoredItem released = after.releasedUntil(stampNanos + TimeUnit.MILLISECONDS.toNanos(millis));
        if (millis == 0 || (dead && !stranded)) {
            queue.makeReady(item, released);
            if (released.expiresAtNanos() <= queues.elapsed().nanosAt(stampNanos)) {
                new Expiries(bookkeeping, deadLetters, failures).expire(queue, released, stampNanos);
            }
        } else {
            queue.holdUntilDue(item, released);
        }
        return new GivenBack(Optional.empty(), millis);
    }
}
