package org.ftqueue.ordering.leader.admission;

import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.api.Envelope;
import org.ftqueue.ordering.StateMemory;
import org.ftqueue.ordering.leader.admission.EntryAdmission.Decision;
import org.ftqueue.ordering.space.MajoritySpace;
import org.ftqueue.ordering.space.Pressure;
import org.ftqueue.ordering.space.Reserve;
import org.ftqueue.ordering.space.Threshold;
import org.ftqueue.wire.demand.Demand;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the logs of the leader and a majority have space for a request's own bytes.
 *
 * @param addedBytes the length of all admitted commands that add to the state
 */
record LogAdmission(StateMemory state, Refusals refusals, AtomicLong addedBytes) {
    static final Decision AWAIT_REPORTS =
            Refusals.busy("the disks of the followers are nearly full, and are being checked");
    private static final Decision AWAIT_SNAPSHOT =
            Refusals.busy("the disk is nearly full, and a snapshot is being written");

    /** About what a short command takes of the log beside its own bytes. */
    private static final int ENVELOPE_BYTES = 64;

    /** Returns null if the request fits an entry that has so many bytes. The end of the disk is kept for requests that free space. */
    @Nullable
    Decision objection(Pressure pressure, Envelope request, Demand demand, long loggedBytes) {
        long bytes = loggedBytes + ENVELOPE_BYTES + request.command().length;
        if (pressure.disk().awaitsSnapshot()) {
            return AWAIT_SNAPSHOT;
        } else if (bytes <= pressure.disk().loggableBytes()
                || (bytes <= pressure.disk().purgeableBytes() && isWayOut(request, demand))) {
            return null;
        }
        // Only a smaller heap lets the next snapshot fit.
        String cause = pressure.reserves().get(0).description() + Pressure.ONLY_PURGES;
        return loggedBytes > 0 ? EntryAdmission.DEFER : refusals.of(request, Reserve.Resource.HEAP, cause);
    }

    private boolean isWayOut(Envelope request, Demand demand) {
        return demand.kind() == Demand.Kind.CLEARING
                || demand.kind() == Demand.Kind.SESSION
                || request.kind() == Envelope.Kind.CLOSE
                || state.isEviction(request);
    }

    /** Returns whether pushes have taken all that the last reports of the followers allow. */
    boolean awaitsReports(Pressure pressure) {
        MajoritySpace majority = pressure.followers();
        long allowance = majority.shortage().isEmpty()
                ? 0
                : (Threshold.UNREPORTED_PUSHES.of(pressure.disk().reserveBytes()) - majority.pushableBytes()) / 2;
        return addedBytes.get() - majority.mostAddedBytes() > allowance;
    }

    /** Counts an admitted request, and returns its bytes in the log. */
    long count(Envelope request, Demand demand) {
        long bytes = (long) ENVELOPE_BYTES + request.command().length;
        if (demand.kind() == Demand.Kind.ADDITION) {
            addedBytes.addAndGet(bytes);
        }
        return bytes;
    }
}
