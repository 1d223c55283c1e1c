package org.ftqueue.ordering.leader.admission;

import java.util.LinkedHashMap;
import java.util.Map;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.ItemId;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.space.Reserve;
import org.ftqueue.ordering.space.Threshold;

/**
 * Lets a job push as many bytes with its checkpoints as it could with its acknowledgement, while a {@link Reserve} runs out. Confined to
 * the thread that fills entries.
 */
final class JobAdvances {

    /** Bounds the memory. The job that pushed longest ago is forgotten, and has most likely ended. */
    private static final int MOST_JOBS = 10_000;

    private final Map<ItemId, Spent> byJob = new LinkedHashMap<>();

    /** What a job has pushed, up to the request with this fingerprint. */
    private record Spent(long bytes, long fingerprint) {}

    /** Returns whether a job pays for a claim that the reserve does not serve, and counts it if so. */
    boolean grant(Envelope request, Claim claim, Reserve reserve) {
        Claim.Advance advance = claim.advance();
        if (advance == null || reserve.hasReached(Threshold.ADVANCES)) {
            return false;
        }
        Spent before = byJob.getOrDefault(advance.job(), new Spent(0, 0));
        // A request has a claim for each push, and comes again after a load or a refusal.
        long bytes = before.bytes() + (before.fingerprint() == request.fingerprint() ? 0 : advance.pushedBytes());
        if (bytes > advance.jobBytes()) {
            return false;
        }
        if (byJob.remove(advance.job()) == null && byJob.size() == MOST_JOBS) {
            byJob.remove(byJob.keySet().iterator().next());
        }
        byJob.put(advance.job(), new Spent(bytes, request.fingerprint()));
        return true;
    }

    /** Forgets all jobs. Call it when the shortage is over. */
    void clear() {
        if (!byJob.isEmpty()) {
            byJob.clear();
        }
    }
}
