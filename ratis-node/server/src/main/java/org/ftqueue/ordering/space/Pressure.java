package org.ftqueue.ordering.space;

import java.util.List;
import java.util.Optional;
import org.ftqueue.ordering.StateMemory;

/**
 * Says what a node and its majority are short of at one moment. Admission, paging and eviction all decide by this value. Immutable.
 *
 * @param reserves those in use: the own disk's, the followers', the heap's; empty while there is enough of everything
 * @param spilling whether the heap will soon hold less, since items are on their way to disk
 */
public record Pressure(
        ItemMemory items,
        StateMemory.Usage usage,
        DiskSpace.Reading disk,
        MajoritySpace followers,
        List<Reserve> reserves,
        boolean spilling) {
    /** Ends the line about a disk that has no space for the log. */
    public static final String ONLY_PURGES = "; it rejects all requests except purge and destroy";

    public HeapBudget heap() {
        return items.heap();
    }

    /** Returns whether any reserve is in use. */
    public boolean isShort() {
        return !reserves.isEmpty();
    }

    /** Returns whether so much of any reserve is used. */
    public boolean hasReached(Threshold part) {
        return isShort() && reserves.stream().anyMatch(reserve -> reserve.hasReached(part));
    }

    /** Returns whether spills will soon end this shortage, so that it is no reason for a definite refusal. */
    public boolean isTemporary(Reserve reserve) {
        return spilling && reserve.resource() == Reserve.Resource.HEAP;
    }

    /** Returns one line for operators; empty unless pushes are refused. */
    public Optional<String> shortage() {
        for (Reserve reserve : reserves) {
            if (!isTemporary(reserve)) {
                return Optional.of(reserve.description()
                        + (disk.loggableBytes() < 0
                                ? ONLY_PURGES
                                : "; it rejects requests that add data to large queues"));
            }
        }
        return Optional.empty();
    }

    /** Returns how much this node and a majority can write until pushes are refused; negative while they are. */
    public long pushableDiskBytes() {
        return Math.min(disk.pushableBytes(), followers.pushableBytes());
    }

    /** Returns how much further chunks may take on this node and a majority; may be negative. */
    public long spareDiskBytes() {
        return Math.min(disk.spareBytes(), followers.spareBytes());
    }

    /** Returns the heap that spills could free. */
    public long movableBytes() {
        return usage.backlog().movableBytes();
    }

    /** Returns the heap that items may take before they go to disk. */
    public long itemLimitBytes() {
        return items.limitBytes(usage);
    }

    /** Returns the heap that items take beyond their limit; negative below it. */
    public long excessItemBytes() {
        return movableBytes() - itemLimitBytes();
    }

    /** Returns whether items must go to disk: they take too much heap, or too many wait behind their groups. */
    public boolean needsSpill() {
        return excessItemBytes() > 0 || usage.backlog().manyWait();
    }

    /** Returns whether a spill is needed, and the disks cannot store all movable items so many times. */
    public boolean lacksDiskForSpills(int times) {
        return needsSpill() && spareDiskBytes() < times * movableBytes();
    }

    /** Returns whether items take so much heap that one round of spills cannot bring them back to their limit. */
    public boolean isCrowded() {
        return excessItemBytes() > ItemMemory.ROUND_BYTES;
    }

    /** Returns whether the state that cannot go to disk leaves little of the heap. */
    public boolean stopsLongSearches() {
        return usage.heldBytes() - movableBytes() > Threshold.LONG_SEARCHES.of(heap().firstLimitBytes());
    }

    /** As {@link #stopsLongSearches}, also for a cluster whose items never go to disk. */
    public boolean stopsConversions() {
        return items.isUsed(usage.backlog())
                ? stopsLongSearches()
                : usage.heldBytes() > Threshold.LONG_SEARCHES.of(heap().firstLimitBytes());
    }

    /** Returns whether that state has also taken a part of the reserve. */
    public boolean stopsShortSearches() {
        return usage.heldBytes() - movableBytes()
                > heap().firstLimitBytes() + Threshold.SEARCHES.of(heap().reserveBytes());
    }

    /** Returns whether done items must leave the heap. Items that are on their way to disk do not count. */
    public boolean evictsFromHeap() {
        return usage.heldBytes() - (spilling ? movableBytes() : 0) > Threshold.HISTORY.of(heap().firstLimitBytes());
    }
}
