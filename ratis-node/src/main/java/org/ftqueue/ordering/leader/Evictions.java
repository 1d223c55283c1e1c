package org.ftqueue.ordering.leader;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.env.Clock;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.ReplicatedStateMachine;

/**
 * While this node leads, orders that done items and finished batches go before a push is refused for their sake. This is policy, as that
 * of the {@link Pager}. For one thread.
 *
 * <p>Evicted chunks free the disk only two snapshots later, or after a backup. So a nearly full disk sets a limit, which is lowered again
 * only after a pause, and only if the disk has filled further or pushes are about to be refused.
 */
final class Evictions {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long PAUSE_WHEN_FULL_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** This part of a reserve always stays, so that small queues still return results while another queue fills the cluster. */
    private static final int KEPT_SHARE = 16;

    private final ReplicatedStateMachine state;
    private final AdmissionControl admission;
    private final BiConsumer<Envelope, Consumer<Outcome>> submission;
    private final Clock clock;
    private final Set<Envelope> inFlight = ConcurrentHashMap.newKeySet();
    private long limitBytes = Long.MAX_VALUE;
    private long loweredNanos;
    private long pushableWhenLowered;

    /** {@code submission} orders an envelope before those of clients. */
    Evictions(
            ReplicatedStateMachine state,
            AdmissionControl admission,
            BiConsumer<Envelope, Consumer<Outcome>> submission,
            Clock clock) {
        this.state = state;
        this.admission = admission;
        this.submission = submission;
        this.clock = clock;
    }

    /** Must be called several times a second while this node accepts requests. */
    void look() {
        if (!inFlight.isEmpty()) {
            return;
        }
        Backlog.History history = state.backlog().history();
        long diskBytes = history.diskBytes();
        if (diskBytes == 0) {
            limitBytes = Long.MAX_VALUE;
            return;
        }
        followDisk(diskBytes);
        if (diskBytes > limitBytes) {
            order(history.shrinkDisk(limitBytes - limitBytes / 16));
        } else if (isHeapShort() && history.heapBytes() > admission.heap().reserveBytes() / KEPT_SHARE) {
            order(history.shrinkHeap(history.heapBytes() * 3 / 4));
        }
    }

    /** Returns whether this is one of its commands. Any thread. */
    boolean hasOrdered(Envelope request) {
        return inFlight.contains(request);
    }

    private void followDisk(long keptBytes) {
        long pushable = admission.pushableDiskBytes();
        long wanted = admission.diskReserveBytes() + keptBytes / 8;
        long nowNanos = clock.monotonicNanos();
        boolean worse = pushable < Math.max(pushableWhenLowered - wanted / 8, admission.diskReserveBytes() / 2);
        if (pushable >= wanted) {
            limitBytes = Long.MAX_VALUE;
        } else if (limitBytes == Long.MAX_VALUE
                || (worse
                        && nowNanos - loweredNanos >= (pushable < wanted / 2 ? PAUSE_WHEN_FULL_NANOS : PAUSE_NANOS))) {
            limitBytes = Math.max(
                    admission.diskReserveBytes() / KEPT_SHARE, Math.min(limitBytes, keptBytes) - (wanted - pushable));
            loweredNanos = nowNanos;
            pushableWhenLowered = pushable;
        }
    }

    /** Items that are on their way to disk do not count. */
    private boolean isHeapShort() {
        long movable = admission.isMakingRoom() ? state.backlog().memory().movableBytes() : 0;
        return state.heldBytes() - movable > admission.heap().firstLimitBytes() * 7 / 8;
    }

    private void order(List<byte[]> commands) {
        for (byte[] command : commands) {
            Envelope request = Envelope.backlog(command);
            inFlight.add(request);
            submission.accept(request, outcome -> inFlight.remove(request));
        }
    }
}
