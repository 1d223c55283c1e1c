package org.ftqueue.ordering.leader.admission;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.space.Reserve;
import org.ftqueue.ordering.space.Threshold;

/**
 * Lets a large queue lease only as fast as its workers acknowledge, while a {@link Reserve} runs out. Nobody knows beforehand whether a
 * job will free its space or fail and take more. Healthy workers keep their window, and failing ones use it up. It widens by one lease
 * a second, so that workers can show that they have recovered. Confined to the thread that fills entries.
 */
final class LeaseWindows {
    /** A window begins with one lease for so many bytes of the reserve. */
    private static final int RESERVE_BYTES_PER_LEASE = 16 << 10;

    /** One take can exceed its window. That closes the window for at most so many seconds. */
    private static final int MOST_DEBT = 60;

    /** Bounds the memory. Further queues get no window until the shortage ends or other windows are idle. */
    private static final int MOST_QUEUES = 10_000;

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Clock clock;
    private final Map<Integer, Window> byQueue = new HashMap<>();

    /** A queue may lease while its {@link Claim#unacknowledged} is below {@code end}. */
    private record Window(long end, long widenedNanos) {}

    LeaseWindows(Clock clock) {
        this.clock = clock;
    }

    /** Returns how many more items the claim's queue may lease now; 0 or less if none. */
    long freeLeases(Claim claim, Reserve reserve) {
        long nowNanos = clock.monotonicNanos();
        long widest = claim.unacknowledged() + Math.max(1, reserve.sizeBytes() / RESERVE_BYTES_PER_LEASE);
        Window window = byQueue.get(claim.queueId());
        if (window == null) {
            if (!hasSpace(nowNanos)) {
                return 0;
            }
            window = new Window(widest, nowNanos);
        }
        long seconds = (nowNanos - window.widenedNanos()) / SECOND_NANOS;
        long end = Math.max(window.end(), claim.unacknowledged() - MOST_DEBT);
        // An index entry grows by a few bytes, and only workers can free a heap that is full of entries.
        boolean cheap = claim.purpose() == Claim.Purpose.INDEXED_LEASES && reserve.resource() == Reserve.Resource.HEAP;
        if (end < widest && (cheap || !reserve.hasReached(Threshold.FIRST_LEASES))) {
            end = Math.min(widest, end + seconds);
        }
        byQueue.put(claim.queueId(), new Window(end, window.widenedNanos() + seconds * SECOND_NANOS));
        return end - claim.unacknowledged();
    }

    private boolean hasSpace(long nowNanos) {
        return byQueue.size() < MOST_QUEUES
                || byQueue.values().removeIf(window -> nowNanos - window.widenedNanos() > MOST_DEBT * SECOND_NANOS);
    }

    /** Forgets all windows. Call it when no reserve paces leases. */
    void clear() {
        if (!byQueue.isEmpty()) {
            byQueue.clear();
        }
    }
}
