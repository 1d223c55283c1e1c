package org.ftqueue.ordering.leader.admission;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.ItemId;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.space.Reserve;
import org.ftqueue.ordering.space.Threshold;

/**
 * Lets a job push as many bytes with its checkpoints as it could with its acknowledgement, while a {@link Reserve} runs out. Large
 * checkpoints may grow for one more job each second, or all running jobs would wait for each other. Confined to the thread that fills entries.
 */
final class JobAdvances {

    /** Bounds the memory. The oldest job is forgotten, and has most likely ended. */
    private static final int MOST_JOBS = 10_000;

    private final Clock clock;
    private final Map<ItemId, Spent> byJob = new LinkedHashMap<>();
    private final Set<ItemId> growing = new LinkedHashSet<>();
    private long lastChosenNanos;

    /** What a job has pushed, up to the request with this fingerprint. */
    private record Spent(long bytes, long fingerprint) {}

    JobAdvances(Clock clock) {
        this.clock = clock;
    }

    /** Returns whether a job pays for a claim that the reserve does not serve, and counts it if so. */
    boolean grant(Envelope request, Claim claim, Reserve reserve) {
        Claim.Advance advance = claim.advance();
        if (advance == null) {
            return false;
        }
        return claim.purpose() == Claim.Purpose.FINISHING
                ? reserve.allowsAnyCheckpoint() && mayGrow(advance.job())
                : !reserve.hasReached(Threshold.ADVANCES) && mayPush(request, advance);
    }

    private boolean mayGrow(ItemId job) {
        long nowNanos = clock.monotonicNanos();
        if ((growing.isEmpty() || nowNanos - lastChosenNanos >= TimeUnit.SECONDS.toNanos(1)) && growing.add(job)) {
            lastChosenNanos = nowNanos;
            bound(growing);
        }
        return growing.contains(job);
    }

    private boolean mayPush(Envelope request, Claim.Advance advance) {
        Spent before = byJob.getOrDefault(advance.job(), new Spent(0, 0));
        // A request has a claim for each push, and comes again after a load or a refusal.
        long bytes = before.bytes() + (before.fingerprint() == request.fingerprint() ? 0 : advance.pushedBytes());
        if (bytes > advance.jobBytes()) {
            return false;
        }
        byJob.put(advance.job(), new Spent(bytes, request.fingerprint()));
        bound(byJob.keySet());
        return true;
    }

    private static void bound(Set<ItemId> jobs) {
        if (jobs.size() > MOST_JOBS) {
            jobs.remove(jobs.iterator().next());
        }
    }

    /** Forgets all jobs. Call it when the shortage is over. */
    void clear() {
        if (!byJob.isEmpty() || !growing.isEmpty()) {
            growing.clear();
            byJob.clear();
        }
    }
}
