package org.ftqueue.ordering.space;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.NodeId;
import org.ftqueue.ordering.StateMemory;

/**
 * What a leader and its majority are short of at one moment.
 *
 * @param reserves       those in use; empty while there is enough of everything
 * @param level          of the leader's own disk
 * @param loggableBytes  how much the log may take before only purges are left; may be negative
 * @param awaitsSnapshot whether the log must pause for the snapshot that is being written
 */
public record Shortage(List<Reserve> reserves, DiskSpace.Level level, long loggableBytes, boolean awaitsSnapshot) {
    /** There is enough of everything. */
    public static final Shortage NONE = new Shortage(List.of(), DiskSpace.Level.ENOUGH, Long.MAX_VALUE, false);

    /** Measures heap and disks. With enough space, it asks the file system once and allocates nothing. */
    public static Shortage of(
            NodeId self, DiskSpace disk, HeapBudget heap, StateMemory.Usage usage, MajoritySpace followers) {
        long pushable = disk.pushableBytes(usage.heldBytes());
        if (pushable >= 0
                && usage.heldBytes() < heap.firstLimitBytes()
                && followers.shortage().isEmpty()) {
            return NONE;
        }
        List<Reserve> reserves = new ArrayList<>();
        String node = "node " + self + " has ";
        if (pushable < 0) {
            reserves.add(new Reserve(Reserve.Resource.DISK, -pushable, disk.reserveBytes(), node + disk.describe()));
        }
        followers
                .shortage()
                .ifPresent(line -> reserves.add(new Reserve(
                        Reserve.Resource.DISK,
                        Math.max(0, -followers.pushableBytes()),
                        Math.min(disk.reserveBytes(), followers.reserveBytes(usage.heldBytes())),
                        line)));
        if (usage.heldBytes() >= heap.firstLimitBytes()) {
            reserves.add(new Reserve(
                    Reserve.Resource.HEAP,
                    heap.usedReserveBytes(usage),
                    heap.reserveBytes(),
                    node + heap.describe(usage.heldBytes())));
        }
        return pushable >= 0
                ? new Shortage(reserves, DiskSpace.Level.ENOUGH, Long.MAX_VALUE, false)
                : new Shortage(reserves, disk.level(), disk.loggableBytes(), disk.awaitsSnapshot());
    }

    /** Returns whether any reserve is in use. */
    public boolean exists() {
        return !reserves.isEmpty();
    }

    /** Returns the first reserve of this kind that is in use. */
    public Optional<Reserve> reserveOf(Reserve.Resource resource) {
        return reserves.stream()
                .filter(reserve -> reserve.resource() == resource)
                .findFirst();
    }
}
