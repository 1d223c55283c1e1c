package org.ftqueue.ordering.leader.admission;

import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.ordering.StateMemory;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.Pressure;
import org.ftqueue.wire.demand.Demand;
import org.jspecify.annotations.Nullable;

/**
 * Judges a request that may add more than the heap's reserve, and so could fill a heap alone. The state can be hundreds of times its
 * bytes, since each job stores the attributes of its push, and may take a record.
 */
record SizeAdmission(StateMemory state) {
    /** Returns null if the request fits beside the state and so many bytes in flight. */
    EntryAdmission.@Nullable Decision objection(Pressure pressure, Envelope request, Demand demand, long pendingBytes) {
        HeapBudget heap = pressure.heap();
        if (demand.kind() != Demand.Kind.ADDITION || demand.mostBytes() <= heap.reserveBytes()) {
            return null;
        }
        long added = state.addedBytes(request);
        long free = heap.secondLimitBytes() - pressure.usage().heldBytes();
        if (added > heap.firstLimitBytes()) {
            return refusal(Reason.TOO_LARGE, added, "at most " + (heap.firstLimitBytes() >> 20) + " MiB fit", heap);
        } else if (added <= heap.reserveBytes() || added <= free - pendingBytes) {
            return null;
        }
        return pendingBytes > 0
                ? EntryAdmission.DEFER
                : refusal(Reason.NO_SPACE, added, (Math.max(0, free) >> 20) + " MiB are free", heap);
    }

    private static EntryAdmission.Refuse refusal(Reason reason, long added, String limit, HeapBudget heap) {
        return new EntryAdmission.Refuse(Outcome.rejected(
                reason,
                "these jobs would take " + (added >> 20) + " MiB with their attributes and records, and " + limit
                        + " in a heap of " + (heap.maxHeapBytes() >> 20) + " MiB; push fewer in one request"));
    }
}
