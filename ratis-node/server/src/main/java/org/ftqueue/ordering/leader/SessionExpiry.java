package org.ftqueue.ordering.leader;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.ftqueue.api.Identity;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.SessionId;
import org.ftqueue.ordering.OrderingEngine;
import org.ftqueue.ordering.StateMemory;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.Threshold;
import org.ftqueue.wire.SessionCodec;

/**
 * Orders the end of idle sessions while this node leads and its heap is short, so that answers remembered for dead clients do
 * not block all others for a day. From level 3 on.
 */
final class SessionExpiry {
    /** Most sessions that one round ends. */
    private static final int MOST = 5_000;

    private final Optional<Identity> self;
    private final HeapBudget heap;
    private final StateMemory state;
    private final OrderingEngine engine;
    private final Executor background;

    /** The scan of the current round and its unanswered requests; 0 between rounds. */
    private final AtomicInteger unfinished = new AtomicInteger();

    /** @param background scans the sessions */
    SessionExpiry(NodeId self, HeapBudget heap, StateMemory state, OrderingEngine engine, Executor background) {
        this.self = Optional.of(Identity.node(self.value()));
        this.heap = heap;
        this.state = state;
        this.engine = engine;
        this.background = background;
    }

    /** Starts a round if one is needed and none is running. Call it about once a second, from any thread. */
    void look() {
        StateMemory.Usage usage = state.usage();
        if (engine.accepting()
                && usage.sessionsEvictable()
                && usage.heldBytes() >= heap.firstLimitBytes()
                && usage.sessionBytes() > heap.part(Threshold.IDLE_SESSIONS)
                && unfinished.compareAndSet(0, 1)) {
            Supplier<List<SessionId>> idle = state.idleSessions(heap.part(Threshold.IDLE_SESSIONS), MOST);
            background.execute(() -> expire(idle.get()));
        }
    }

    private void expire(List<SessionId> sessions) {
        unfinished.addAndGet(sessions.size() - 1);
        for (SessionId session : sessions) {
            engine.submit(SessionCodec.closeIfIdle(session).by(self), outcome -> unfinished.decrementAndGet());
        }
    }
}
