package org.ftqueue.statemachine.queue.view;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.SpaceOwner;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.FairGroup;
import org.ftqueue.statemachine.queue.items.TrackedItemsView;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.jspecify.annotations.Nullable;

/** Estimates the space of the groups of a fair queue, for admission. No replica decides anything by it. */
final class GroupSpace {

    /** What a group takes in a fair queue more than in an ordered one, at most. */
    private static final int CONVERTED_GROUP_BYTES = 400;

    private GroupSpace() {}

    /** Returns what these groups hold of a queue; all of it if it is not fair. An empty name stands for the items without a group. */
    static SpaceOwner.Part of(@Nullable QueueView queue, Set<Optional<Label>> names) {
        Turns turns = queue == null ? null : queue.turns();
        if (queue == null || turns == null) {
            return queue == null ? part(0, 0) : part(queue.heldBytes(), queue.diskBytes());
        }
        long itemBytes = itemBytes(queue);
        List<FairGroup> groups =
                names.stream().map(name -> turns.get(name.orElse(null))).toList();
        return part(
                groups.stream().mapToLong(group -> heapBytes(group, itemBytes)).sum(),
                groups.stream().mapToLong(group -> diskBytes(group, itemBytes)).sum());
    }

    /** Returns the groups with most heap and most disk; none unless the queue is fair. Passes once over its groups. */
    static List<SpaceOwner.GroupShare> largest(QueueView queue) {
        Turns turns = queue.turns();
        if (turns == null || turns.groupsWithItems() == 0) {
            return List.of();
        }
        long itemBytes = itemBytes(queue);
        FairGroup ofHeap = turns.groups().iterator().next();
        FairGroup ofDisk = ofHeap;
        for (FairGroup group : turns.groups()) {
            ofHeap = heapBytes(group, itemBytes) > heapBytes(ofHeap, itemBytes) ? group : ofHeap;
            ofDisk = diskBytes(group, itemBytes) > diskBytes(ofDisk, itemBytes) ? group : ofDisk;
        }
        return Stream.of(ofHeap, ofDisk)
                .map(group -> new SpaceOwner.GroupShare(
                        Optional.ofNullable(group.name()),
                        group.itemCount(),
                        part(heapBytes(group, itemBytes), diskBytes(group, itemBytes))))
                .toList();
    }

    /** Returns the claim of making an ordered queue fair. The groups in its list are unknown until they are read. Passes over its parts. */
    static Claim conversionOf(QueueView queue) {
        List<ColdPart> runs = queue.fresh().cold().values().stream()
                .filter(part -> part.groups().only() != null)
                .toList();
        long items =
                queue.fresh().size() - runs.stream().mapToLong(ColdPart::size).sum();
        long groupBytes = ((long) queue.groups().size() + runs.size()) * CONVERTED_GROUP_BYTES;
        return new Claim(
                Claim.Purpose.CONVERSION, queue.id(), groupBytes, 0, 0, (int) Math.min(items, Integer.MAX_VALUE));
    }

    /** Returns the average heap of a tracked item. Those in parts take next to none. */
    private static long itemBytes(QueueView queue) {
        TrackedItemsView tracked = queue.tracked();
        return (tracked.inHeap().heldBytes() + tracked.onDisk().heldBytes() + tracked.reservedBytes(true))
                / Math.max(1, tracked.size());
    }

    private static long heapBytes(FairGroup group, long itemBytes) {
        return (group.itemCount() - group.partItems()) * itemBytes;
    }

    private static long diskBytes(FairGroup group, long itemBytes) {
        return group.bytes() + heapBytes(group, itemBytes);
    }

    static SpaceOwner.Part part(long heapBytes, long diskBytes) {
        return new SpaceOwner.Part(SpaceOwner.Kind.ITEMS, heapBytes, diskBytes);
    }
}
