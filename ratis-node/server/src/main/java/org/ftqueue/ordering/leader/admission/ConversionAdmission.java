package org.ftqueue.ordering.leader.admission;

import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.StateMemory;
import org.ftqueue.ordering.space.Pressure;
import org.ftqueue.ordering.space.Threshold;
import org.jspecify.annotations.Nullable;

/** Refuses to make a queue fair if the heap could not hold its items afterwards. Unlike other requests, this one can fill a heap alone. */
record ConversionAdmission(StateMemory state) {

    private static final int INDEX_ENTRY_BYTES = 48;

    /** Of an item that cannot go to disk. */
    private static final int RECORD_BYTES = 256;

    /** Returns null unless the request is such a change of settings. */
    EntryAdmission.@Nullable Refuse objection(Pressure pressure, Envelope request) {
        if (request.kind() != Envelope.Kind.COMMAND
                || request.machine() != Machine.QUEUE
                || !ManagementOps.CONFIGURE.begins(request.command())) {
            return null;
        }
        for (Claim claim : state.claims(request)) {
            boolean spills = pressure.items().isUsed(pressure.usage().backlog());
            long needed = claim.heapBytes() + (long) claim.items() * (spills ? INDEX_ENTRY_BYTES : RECORD_BYTES);
            long held = pressure.usage().heldBytes() - (spills ? pressure.movableBytes() : 0);
            long free = Math.max(0, Threshold.LONG_SEARCHES.of(pressure.heap().firstLimitBytes()) - held);
            if (claim.purpose() == Claim.Purpose.CONVERSION && needed > free) {
                return new EntryAdmission.Refuse(
                        Outcome.rejected(
                                Reason.NO_SPACE,
                                "as a fair queue, its backlog would take " + size(needed) + " more of heap, and "
                                        + size(free) + " are free for that in a heap of "
                                        + size(pressure.heap().maxHeapBytes())
                                        + "; nothing was changed; let workers shrink the backlog, or give the nodes more heap"));
            }
        }
        return null;
    }

    private static String size(long bytes) {
        return bytes < 10 << 20 ? ((bytes + 1_023) >> 10) + " KiB" : (bytes >> 20) + " MiB";
    }
}
