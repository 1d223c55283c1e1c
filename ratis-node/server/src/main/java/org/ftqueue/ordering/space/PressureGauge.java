package org.ftqueue.ordering.space;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.ftqueue.api.NodeId;
import org.ftqueue.ordering.StateMemory;
import org.ftqueue.ordering.space.Reserve.Resource;

/**
 * Measures the {@link Pressure} on a node. Thread-safe; its suppliers must not block.
 *
 * @param canSpill whether this node leads, and its last attempt to spill did not fail
 */
public record PressureGauge(
        NodeId self,
        DiskSpace disk,
        ItemMemory items,
        StateMemory state,
        Supplier<MajoritySpace> followers,
        BooleanSupplier canSpill) {

    /** Measures heap and disks. With enough space, it asks the file system once. */
    public Pressure measure() {
        StateMemory.Usage usage = state.usage();
        DiskSpace.Reading own = disk.read(usage.heldBytes());
        MajoritySpace majority = followers.get();
        boolean spilling = items.isUsed(usage.backlog())
                && usage.backlog().movableBytes() > items.limitBytes(usage)
                && canSpill.getAsBoolean();
        return new Pressure(items, usage, own, majority, reserves(usage, own, majority), spilling);
    }

    private List<Reserve> reserves(StateMemory.Usage usage, DiskSpace.Reading own, MajoritySpace majority) {
        HeapBudget heap = items.heap();
        long held = usage.heldBytes();
        if (own.pushableBytes() >= 0 && majority.shortage().isEmpty() && held < heap.firstLimitBytes()) {
            return List.of();
        }
        List<Reserve> reserves = new ArrayList<>();
        String node = "node " + self + " has ";
        if (own.pushableBytes() < 0) {
            reserves.add(new Reserve(Resource.DISK, -own.pushableBytes(), own.reserveBytes(), node + disk.describe()));
        }
        if (majority.shortage().isPresent()) {
            long used = Math.max(0, -majority.pushableBytes());
            long size = Math.min(own.reserveBytes(), majority.reserveBytes(held));
            reserves.add(
                    new Reserve(Resource.DISK, used, size, majority.shortage().get()));
        }
        if (held >= heap.firstLimitBytes()) {
            long used = heap.usedReserveBytes(usage);
            reserves.add(new Reserve(Resource.HEAP, used, heap.reserveBytes(), node + heap.describe(held)));
        }
        return List.copyOf(reserves);
    }
}
