package org.ftqueue.ordering.leader.admission;

import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.SpaceOwner;
import org.ftqueue.ordering.StateMemory;
import org.ftqueue.ordering.space.Pressure;
import org.ftqueue.ordering.space.Reserve;
import org.jspecify.annotations.Nullable;

/** Words the refusals for lack of space, each with the owner that holds most. Thread-safe. */
public final class Refusals {
    static final EntryAdmission.Refuse SPILLING = busy("items are being moved to disk");

    private static final String NO_LEASES =
            "it leases no more items of this queue until some are acknowledged, popped or purged";

    private static final long SHORTEST_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Ranking the queues takes at most this part of the time. */
    private static final int SHARE = 50;

    /** An owner with less than this part of what the small queues hold is not named beside them. */
    private static final int NEGLIGIBLE_SHARE = 10;

    private final StateMemory state;
    private final Clock clock;
    private SpaceOwner.@Nullable Largest largest;
    private long renewNanos;

    Refusals(StateMemory state, Clock clock) {
        this.state = state;
        this.clock = clock;
    }

    static EntryAdmission.Refuse busy(String cause) {
        return new EntryAdmission.Refuse(Outcome.rejected(Reason.BUSY, cause + "; send this request again"));
    }

    /** Refuses a request because the reserve does not serve one of its claims. */
    EntryAdmission.Refuse of(Pressure pressure, Envelope request, Reserve reserve, Claim claim) {
        String consequence = switch (claim.purpose()) {
            case DATA, TEXT, NEW_QUEUE, CONVERSION, ANSWER, LOST_LEASE -> "it rejects requests that add data";
            case REWRITE -> "it rejects moves, retries, and results that are longer than their jobs";
            case RESULT_RECORDS ->
                "it rejects results with a key, a delay or a time to live, results that enlarge a fair queue, and further batches";
            case FINISHING ->
                "it rejects checkpoints that grow while so many jobs run, and may cancel only leased and delayed items";
            case GAPS -> "it deletes no more items from the middle of a queue";
            case FIRST_LEASES, FURTHER_LEASES, INDEXED_LEASES -> NO_LEASES;
        };
        if (pressure.isTemporary(reserve)) {
            return SPILLING;
        } else if (consequence.equals(NO_LEASES)) {
            state.takeRefused(claim.queueId());
        }
        return of(request, reserve.resource(), reserve.description() + "; " + consequence);
    }

    /**
     * Refuses a request for this cause. It names the small queues if together they hold more of the resource than any owner. It names the
     * largest owner unless that is small beside them, or the caller may not know it.
     */
    EntryAdmission.Refuse of(Envelope request, Reserve.Resource resource, String cause) {
        boolean heap = resource == Reserve.Resource.HEAP;
        SpaceOwner.Largest ranking = largest();
        SpaceOwner owner = heap ? ranking.ofHeap() : ranking.ofDisk();
        SpaceOwner.SmallQueues small = heap ? ranking.smallInHeap() : ranking.smallOnDisk();
        boolean many = small.bytes() > owner.bytes(heap);
        boolean named = NEGLIGIBLE_SHARE * owner.bytes(heap) >= small.bytes()
                && owner.queue().map(queue -> state.mayKnow(request, queue)).orElse(true);
        String hint = many ? cause + "; " + small.describe(heap) : cause;
        if (named) {
            hint += (many ? "; of the single owners, " : "; ") + owner.describe(heap);
        }
        return new EntryAdmission.Refuse(Outcome.rejected(Reason.NO_SPACE, hint));
    }

    /** Returns the owners that hold most, as they were about a second ago. */
    public synchronized SpaceOwner.Largest largest() {
        long nowNanos = clock.monotonicNanos();
        if (largest == null || nowNanos - renewNanos >= 0) {
            largest = state.largestOwners().get();
            renewNanos = nowNanos + Math.max(SHORTEST_NANOS, SHARE * (clock.monotonicNanos() - nowNanos));
        }
        return largest;
    }
}
