package org.ftqueue.ordering.leader.paging;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.space.Pressure;
import org.ftqueue.ordering.space.Threshold;
import org.jspecify.annotations.Nullable;

/**
 * Orders that done items and finished batches go before a push is refused for their sake.
 *
 * <p>Evicted chunks free the disk only two snapshots later, or after a backup. So a nearly full disk sets a limit, which is lowered again
 * only after a pause, and only if the disk has filled further or pushes are about to be refused.
 */
final class Evictions {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long PAUSE_WHEN_FULL_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Backlog backlog;
    private final PagerThread thread;
    private List<byte[]> inFlight = List.of();
    private long limitBytes = Long.MAX_VALUE;
    private long loweredNanos;
    private long pushableWhenLowered;

    /** Null between two passes over the queues. */
    private Backlog.@Nullable History begun;

    private boolean hurrying;

    Evictions(Backlog backlog, PagerThread thread) {
        this.backlog = backlog;
        this.thread = thread;
    }

    void look(Pressure pressure, long nowNanos) {
        if (inFlight.isEmpty() && !hurrying) {
            count(pressure, nowNanos);
        }
    }

    /** Counts one window. The next follows with the next tick, or as a task of its own if space is nearly short. */
    private void count(Pressure pressure, long nowNanos) {
        Backlog.History history = backlog.view().history(begun);
        begun = history.isComplete() ? null : history;
        hurrying = begun != null
                && (limitBytes < Long.MAX_VALUE
                        || pressure.evictsFromHeap()
                        || pressure.pushableDiskBytes() < pressure.disk().reserveBytes());
        if (hurrying) {
            thread.run(() -> count(pressure, nowNanos));
        } else if (begun == null) {
            evict(history, pressure, nowNanos);
        }
    }

    private void evict(Backlog.History history, Pressure pressure, long nowNanos) {
        long diskBytes = history.diskBytes();
        if (diskBytes == 0) {
            limitBytes = Long.MAX_VALUE;
            return;
        }
        followDisk(pressure, diskBytes, nowNanos);
        if (diskBytes > limitBytes) {
            inFlight = history.shrinkDisk(limitBytes - limitBytes / 16);
        } else if (pressure.evictsFromHeap()
                && history.heapBytes()
                        > Threshold.KEPT_HISTORY.of(pressure.heap().reserveBytes())) {
            inFlight = history.shrinkHeap(history.heapBytes() * 3 / 4);
        }
        if (!inFlight.isEmpty()) {
            thread.order(inFlight, applied -> inFlight = List.of());
        }
    }

    private void followDisk(Pressure pressure, long keptBytes, long nowNanos) {
        long pushable = pressure.pushableDiskBytes();
        long reserve = pressure.disk().reserveBytes();
        long wanted = reserve + keptBytes / 8;
        boolean worse = pushable < Math.max(pushableWhenLowered - wanted / 8, reserve / 2);
        long pauseNanos = pushable < wanted / 2 ? PAUSE_WHEN_FULL_NANOS : PAUSE_NANOS;
        if (pushable >= wanted) {
            limitBytes = Long.MAX_VALUE;
        } else if (limitBytes == Long.MAX_VALUE || (worse && nowNanos - loweredNanos >= pauseNanos)) {
            limitBytes =
                    Math.max(Threshold.KEPT_HISTORY.of(reserve), Math.min(limitBytes, keptBytes) - (wanted - pushable));
            loweredNanos = nowNanos;
            pushableWhenLowered = pushable;
        }
    }
}
