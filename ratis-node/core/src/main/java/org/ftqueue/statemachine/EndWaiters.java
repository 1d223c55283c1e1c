package org.ftqueue.statemachine;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.Identity;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.WaitState;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.report.LocalView;
import org.ftqueue.statemachine.queue.QueueStateMachine;
import org.ftqueue.statemachine.queue.state.EndWatcher;
import org.jspecify.annotations.Nullable;

/**
 * The clients of this node that wait for the end of an item or a batch. No part of the replicated state. A departure costs one look-up,
 * and none while no item is awaited. Guarded by the lock of {@link Replica}.
 */
final class EndWaiters implements EndWatcher {
    private final QueueStateMachine queues;
    private final StateMachineHost host;
    private final ItemWaiters lag;
    private final WaitBudget budget;
    private final Object lock;
    private final Set<Waiting> all = new LinkedHashSet<>();
    private final Index<ItemId> byItem = new Index<>();
    private final Index<Integer> byQueue = new Index<>();
    private final Index<String> byBatch = new Index<>();

    /** To be woken when the entry has been applied. */
    private final ArrayDeque<Waiting> due = new ArrayDeque<>();

    /** The keys are comparable, so a client cannot slow the table with colliding hashes. */
    private static final class Index<K extends Comparable<K>> {
        private final Map<K, Set<Waiting>> waits = new LinkedHashMap<>();

        void add(K key, Waiting waiting) {
            waits.computeIfAbsent(key, none -> new LinkedHashSet<>(2)).add(waiting);
        }

        void remove(K key, Waiting waiting) {
            waits.computeIfPresent(key, (same, set) -> set.remove(waiting) && set.isEmpty() ? null : set);
        }

        List<Waiting> copy(K key) {
            Set<Waiting> set = waits.get(key);
            return set == null ? List.of() : List.copyOf(set);
        }
    }

    private final class Waiting implements LocalView.Waiter {
        private final Query query;
        private final Runnable wake;
        private final Identity caller;

        /** As it was at the registration. A node that lags may not have had the queue yet. */
        private final int queueId;

        private final WaitBudget.Charge charge;

        /** The least that was seen: the replicated time of an idle cluster is old. */
        private long lagNanos = lag.lagNanos(host.stampNanos());

        Waiting(Query query, Runnable wake, Identity caller, WaitBudget.Charge charge) {
            this.query = query;
            this.wake = wake;
            this.caller = caller;
            this.queueId = queueOf(query);
            this.charge = charge;
        }

        @Override
        public void cancel() {
            synchronized (lock) {
                remove(this);
                charge.release();
            }
        }

        @Override
        public WaitState check() {
            synchronized (lock) {
                lagNanos = Math.min(lagNanos, lag.lagNanos(host.stampNanos()));
                boolean stale = host.needsTime() && lag.isStale(lagNanos, host.stampNanos());
                return all.contains(this) && !stale && queueId == queueOf(query) && refusal(query, caller) == null
                        ? WaitState.EMPTY
                        : WaitState.RETRY;
            }
        }
    }

    /** Creates the table. {@code lag} tells whether this node has fallen behind. */
    EndWaiters(QueueStateMachine queues, StateMachineHost host, ItemWaiters lag, WaitBudget budget, Object lock) {
        this.queues = queues;
        this.host = host;
        this.lag = lag;
        this.budget = budget;
        this.lock = lock;
    }

    /** Registers a wait, as {@link LocalView#awaitEnd} describes. */
    LocalView.Waiter add(byte[] encoded, Runnable wake, Identity caller) {
        Query query = decode(encoded);
        if (refusal(query, caller) instanceof Outcome.Rejected refusal) {
            throw new RejectedException(refusal.reason(), refusal.hint());
        }
        // A wait for a batch counts for the queue of its follow-up.
        int ownerId = query instanceof Query.ShowBatch batch
                ? queues.idOfFollowUps(batch.name()).orElse(WaitBudget.NO_QUEUE)
                : queueOf(query);
        // The request, the decoded query and the key of its index each have the name.
        Waiting waiting = new Waiting(query, wake, caller, budget.charge(ownerId, 4 * encoded.length));
        all.add(waiting);
        if (query instanceof Query.Status status) {
            byItem.add(status.id(), waiting);
            byQueue.add(waiting.queueId, waiting);
        } else if (query instanceof Query.ShowBatch batch) {
            byBatch.add(batch.name().toString(), waiting);
        }
        return waiting;
    }

    private static Query decode(byte[] encoded) {
        Query query;
        try {
            query = QueueOps.decodeQuery(encoded, Level.NEWEST);
        } catch (WireException malformed) {
            throw new RejectedException(Reason.MALFORMED, String.valueOf(malformed.getMessage()));
        }
        if (query instanceof Query.Status || query instanceof Query.ShowBatch) {
            return query;
        }
        throw new RejectedException(Reason.MALFORMED, "only the queries item-status and show-batch can be awaited");
    }

    private @Nullable Outcome refusal(Query query, Identity caller) {
        Position now = new Position(host.deliveredIndex(), 0);
        Outcome keyless = host.keyRefusal(now, Optional.of(caller));
        return keyless != null
                ? keyless
                : queues.endRefusal(now, query, host.access().permissions(Optional.of(caller)));
    }

    private int queueOf(Query query) {
        return query instanceof Query.Status status
                ? queues.idOf(status.queue()).orElse(WaitBudget.NO_QUEUE)
                : WaitBudget.NO_QUEUE;
    }

    private void remove(Waiting waiting) {
        all.remove(waiting);
        if (waiting.query instanceof Query.Status status) {
            byItem.remove(status.id(), waiting);
            byQueue.remove(waiting.queueId, waiting);
        } else if (waiting.query instanceof Query.ShowBatch batch) {
            byBatch.remove(batch.name().toString(), waiting);
        }
    }

    private void makeDue(Waiting waiting) {
        remove(waiting);
        due.add(waiting);
    }

    @Override
    public boolean watchesItems() {
        return !byItem.waits.isEmpty();
    }

    /** Returns whether a client waits for the end of an item of this queue. */
    boolean watches(int queueId) {
        return byQueue.waits.containsKey(queueId);
    }

    @Override
    public void itemLeft(int queueId, ItemId id) {
        for (Waiting waiting : byItem.copy(id)) {
            // The caller's right is that on the queue which it has named.
            if (queueOf(waiting.query) == queueId) {
                makeDue(waiting);
            }
        }
    }

    @Override
    public void itemsLeft(int queueId) {
        byQueue.copy(queueId).forEach(this::makeDue);
    }

    @Override
    public void batchEnded(Label name) {
        byBatch.copy(name.toString()).forEach(this::makeDue);
    }

    /** Wakes the waits that the entry has concerned. */
    void entryApplied() {
        while (!due.isEmpty()) {
            due.remove().wake.run();
        }
    }

    /** Wakes all waits, since a snapshot has replaced the state. */
    void restored() {
        List.copyOf(all).forEach(this::makeDue);
        entryApplied();
    }
}
