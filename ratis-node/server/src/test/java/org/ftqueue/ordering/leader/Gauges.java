package org.ftqueue.ordering.leader;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.StateMemory;
import org.ftqueue.ordering.leader.admission.AdmissionControl;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.ItemMemory;
import org.ftqueue.ordering.space.MajoritySpace;
import org.ftqueue.ordering.space.PressureGauge;

/** Makes the gauges of a node whose own disk never fills. */
final class Gauges {
    private static final NodeId N1 = new NodeId("n1");
    private static final DiskSpace LARGE_DISK = new DiskSpace(1L << 40, 1 << 26, () -> 1L << 39);

    private Gauges() {}

    static PressureGauge of(
            StateMemory state, ItemMemory items, Supplier<MajoritySpace> followers, BooleanSupplier canSpill) {
        return new PressureGauge(N1, LARGE_DISK, items, state, followers, canSpill);
    }

    /** Returns the admission of a leader without a pager. */
    static AdmissionControl admission(StateMemory state, HeapBudget heap, Clock clock) {
        PressureGauge gauge = of(state, new ItemMemory(0, heap), () -> MajoritySpace.UNKNOWN, () -> false);
        return new AdmissionControl(N1, gauge::measure, state, clock);
    }
}
