package org.ftqueue.ordering.leader.turns;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.internal.env.Clock;

/**
 * Keeps light requests fast beside heavy ones. A turn does not help against the entries that are in flight already, and a request is
 * answered only with its whole entry. So while both kinds are there, light requests get an <em>express</em> entry of their own, which
 * needs no free place in the pipeline, and the pipeline of heavy entries is short. Thread-safe.
 */
public final class Overtaking {
    /** Less heavy work than this delays nobody by much. */
    public static final long HEAVY_BYTES = 256 << 10;

    /** An express entry ends at this cost. */
    public static final long EXPRESS_BYTES = 64 << 10;

    /** While one is written to disks, the next is on the network. */
    public static final int MOST_HEAVY_ENTRIES = 2;

    /** The pipeline stays short for so long after a light request, so that the next one finds it short. */
    public static final long SHARED_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * The pipeline stays long while a heavy entry takes less than so many times as long as a light one. Its time then goes into a slow
     * fsync or a round trip, which a short pipeline would not save.
     */
    private static final int HARMFUL_SLOWDOWN = 5;

    private final WaitingRequests waiting;
    private final Clock clock;
    private final AtomicLong inFlightBytes = new AtomicLong();
    private final AtomicInteger expressEntries = new AtomicInteger();
    private volatile long sharedUntilNanos;
    private volatile long heavySentNanos;

    /** How long the last heavy entry took. */
    private volatile long heavyNanos;

    private volatile long heavyEndedNanos;

    /** How long an entry takes that meets no heavy one; 0 while that is unknown. */
    private volatile long lightNanos;

    private volatile long lastLightNanos;

    public Overtaking(WaitingRequests waiting, Clock clock) {
        this.waiting = waiting;
        this.clock = clock;
        this.sharedUntilNanos = clock.monotonicNanos();
        this.heavyEndedNanos = sharedUntilNanos;
    }

    /** Must be told of each request of a client. */
    public void arrived(Waiting request) {
        if (isHeavy() && request.isLight() && heavyNanos >= HARMFUL_SLOWDOWN * lightNanos) {
            sharedUntilNanos = request.sinceNanos() + SHARED_NANOS;
        }
    }

    private boolean isHeavy() {
        return waiting.heavyBytes() + inFlightBytes.get() >= HEAVY_BYTES;
    }

    /** Returns whether a light request has lately met heavy ones that delay it. */
    public boolean isShared() {
        return clock.monotonicNanos() - sharedUntilNanos < 0;
    }

    /** Returns whether an express entry may go now, if so many requests wait in all. */
    public boolean allowsExpress(int waitingCount) {
        return isHeavy() && expressEntries.get() == 0 && waitingCount > waiting.heavyCount();
    }

    /** Returns how many of the entries in flight are express entries: 0 or 1. */
    public int expressEntries() {
        return expressEntries.get();
    }

    /**
     * Returns how long the second heavy entry still has to wait; 0 or less if it is due. It leaves when the first is two thirds through:
     * early enough to keep the nodes busy, and late enough that a light request mostly waits for one of them only.
     */
    public long waitNanos() {
        return heavyNanos * 2 / 3 - (clock.monotonicNanos() - heavySentNanos);
    }

    /** Counts an entry that is sent now, and whose heavy requests have this cost. */
    public void sent(boolean express, long heavyBytes) {
        expressEntries.addAndGet(express ? 1 : 0);
        inFlightBytes.addAndGet(heavyBytes);
        if (heavyBytes >= HEAVY_BYTES) {
            heavySentNanos = clock.monotonicNanos();
        }
    }

    /** Ends what {@link #sent} began at this time. */
    public void ended(boolean express, long heavyBytes, long sentNanos) {
        expressEntries.addAndGet(express ? -1 : 0);
        inFlightBytes.addAndGet(-heavyBytes);
        long nowNanos = clock.monotonicNanos();
        long tookNanos = nowNanos - sentNanos;
        // The faster of the last two light entries counts, and any entry that was faster still.
        boolean undisturbed = heavyBytes == 0 && !express && sentNanos - heavyEndedNanos >= 0;
        lightNanos = Math.min(tookNanos, undisturbed ? lastLightNanos : lightNanos);
        if (undisturbed) {
            lastLightNanos = tookNanos;
        } else if (heavyBytes >= HEAVY_BYTES) {
            heavyNanos = tookNanos;
            heavyEndedNanos = nowNanos;
        }
    }
}
