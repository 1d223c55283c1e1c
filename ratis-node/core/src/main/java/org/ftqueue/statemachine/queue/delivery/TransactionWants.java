package org.ftqueue.statemachine.queue.delivery;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Settlement;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.Growth;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.Wants;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.StoredCheckpoints;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Tells {@link Wants} what one transaction needs from disk. A step meets the queues as the earlier steps have left them, but the leader
 * plans loads from the queues as they are when all is undone. The two differ in these ways:
 *
 * <ul>
 *   <li>Takes and pops have removed items. Their counts are added up.
 *   <li>Takes have blocked groups, and a search has set items aside. It begins anew each time, so each load doubles what it can pass.
 *   <li>Settlements and pops have freed groups, or steps have passed a missing chunk. The step itself names the
 *       {@linkplain Backlog.Want#place place} of its item.
 *   <li>Settlements have made leased items ready, in their queues or as dead letters. Their bodies are loaded where they are leased.
 * </ul>
 *
 * Pushes add only items that are in the heap. Used once; changes no state.
 */
public final class TransactionWants {

    /** The first ready items of a queue, which a step takes or pops. */
    private record Demand(QueueView queue, int count) {}

    /** An item whose body is on disk, in the queue in which it is leased. */
    private record GivenBack(QueueView queue, StoredItem item) {}

    private final QueueTable queues;
    private final DeliveryCursor cursor;
    private final long stampNanos;
    private final List<QueueCommand> steps;

    /** The bodies that the stopped step would deliver, in their order; empty if it waits for a part. A moved item keeps its body. */
    private final List<ColdBody> awaited = new ArrayList<>();

    public TransactionWants(QueueTable queues, DeliveryCursor cursor, long stampNanos, List<QueueCommand> steps) {
        this.queues = queues;
        this.cursor = cursor;
        this.stampNanos = stampNanos;
        this.steps = steps;
    }

    /** Must be called for the step that waits for a load, before the earlier ones are undone. */
    public void stoppedAt(QueueCommand step) {
        Demand demand = demandOf(step);
        if (demand == null) {
            return;
        }
        QueueView queue = demand.queue();
        if (queue.tracked().firstColdReadyNumber() != ReadyItems.firstOnDisk(queue)) {
            long setAside =
                    Math.min(queue.setAsideBytes(), ReadyItems.LONG_SEARCH_BYTES) / Queue.SET_ASIDE_RECORD_BYTES;
            cursor.mustWait(queue, demand.count() + 2 * (int) setAside);
            return;
        }
        Iterator<StoredItem> items = DeliveryOrder.of(queue).nextIndexed(queue);
        long bytes = 0;
        while (items.hasNext() && awaited.size() < demand.count() && bytes < QueueCommand.MAX_BATCH_BYTES) {
            ColdBody body = (ColdBody) items.next().body();
            awaited.add(body);
            bytes += body.length();
        }
    }

    /** Asks for the items of all steps at once: loaded for one step after the other, they would be taken or spilled meanwhile. */
    public void undone() {
        wantSaved();
        wantGivenBack();
        TreeMap<Integer, Integer> counts = new TreeMap<>();
        for (QueueCommand step : steps) {
            Demand demand = demandOf(step);
            if (demand != null) {
                counts.merge(demand.queue().id(), demand.count(), Integer::sum);
            }
        }
        counts.forEach((queueId, count) -> cursor.mustWait(queues.existing(QueueRef.of(queueId)), count));
    }

    /** Asks for the bodies of the items that get checkpoints, or lose their calls. */
    private void wantSaved() {
        Map<Integer, List<StoredItem>> byQueue = new LinkedHashMap<>();
        for (QueueCommand step : steps) {
            if (step instanceof Settlement settlement && rewrites(settlement)) {
                int queueId = settlement.lease().queueId();
                StoredItem item = queues.held(settlement.lease());
                if (item != null && !queues.existing(QueueRef.of(queueId)).lacksChunkOf(item)) {
                    byQueue.computeIfAbsent(queueId, id -> new ArrayList<>()).add(item);
                }
            }
        }
        byQueue.forEach((queueId, items) -> queues.wants().needToRewrite(queues.existing(QueueRef.of(queueId)), items));
    }

    private boolean rewrites(Settlement step) {
        if (step instanceof QueueCommand.GiveBack back && back.forgetsCalls()) {
            StoredItem item = queues.held(back.lease());
            return item != null && StoredCheckpoints.mayExist(item);
        }
        return step instanceof Checkpoint checkpoint && !checkpoint.isDropped();
    }

    /** Asks for the awaited bodies, and for as many of the others as fill a reply, since later steps may deliver them. */
    private void wantGivenBack() {
        Map<ColdBody, GivenBack> others = givenBack();
        // These wants go before all others of their queues, so a lost body that no step needs must not be the first.
        if (awaited.isEmpty() || !others.containsKey(awaited.get(0))) {
            return;
        }
        List<GivenBack> wanted = new ArrayList<>();
        for (ColdBody body : awaited) {
            GivenBack back = others.remove(body);
            if (back != null) {
                wanted.add(back);
            }
        }
        long bytes = 0;
        for (Iterator<GivenBack> rest = others.values().iterator();
                rest.hasNext() && bytes < QueueCommand.MAX_BATCH_BYTES; ) {
            GivenBack back = rest.next();
            wanted.add(back);
            bytes += back.item().body().length();
        }
        Map<Integer, List<StoredItem>> byQueue = new LinkedHashMap<>();
        wanted.forEach(back -> byQueue.computeIfAbsent(back.queue().id(), id -> new ArrayList<>())
                .add(back.item()));

        byQueue.forEach((queueId, items) -> queues.wants().needBodies(queues.existing(QueueRef.of(queueId)), items));
    }

    /** Returns the items on disk that the steps give back, in the order of the steps. */
    private Map<ColdBody, GivenBack> givenBack() {
        Map<ColdBody, GivenBack> found = new LinkedHashMap<>();
        for (QueueCommand step : steps) {
            if (step instanceof Settlement settlement
                    && !(QueueOps.growth(step).kind() == Growth.Kind.FREES
                            || step instanceof QueueCommand.Extend
                            || step instanceof Checkpoint)) {
                Lease lease = settlement.lease();
                QueueView queue = queues.read(lease.queueId());
                StoredItem item = queue == null ? null : queue.itemOf(lease);
                if (queue != null && item != null && item.body() instanceof ColdBody body) {
                    found.put(body, new GivenBack(queue, item));
                }
            }
        }
        return found;
    }

    /** Returns what a step would take from the queues as they are now; null if nothing. */
    private @Nullable Demand demandOf(QueueCommand step) {
        QueueCommand plain = step instanceof QueueCommand.TakeItems items ? items.take() : step;
        if (plain instanceof Take take) {
            return demandOf(take.queues(), take.count());
        }
        return plain instanceof QueueCommand.Pop pop ? demandOf(List.of(pop.queue()), pop.count()) : null;
    }

    private @Nullable Demand demandOf(List<QueueRef> refs, int count) {
        return refs.stream()
                .map(queues::read)
                .filter(queue ->
                        queue != null && ReadyItems.next(queue, stampNanos).delivers())
                .findFirst()
                .map(queue -> new Demand(queue, count))
                .orElse(null);
    }
}
