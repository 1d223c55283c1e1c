package org.ftqueue.statemachine.queue.view;

import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.SpaceOwner;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Conversion;
import org.ftqueue.statemachine.queue.items.FairGroup;
import org.ftqueue.statemachine.queue.items.TrackedItemsView;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.SqsTenants;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Estimates the space of the groups of a fair queue, for admission. No replica decides anything by it. */
final class GroupSpace {

    /** What a group takes in a fair queue more than in an ordered one, at most. */
    private static final int CONVERTED_GROUP_BYTES = 400;

    /** So many tracked items of a queue stand for all of them. */
    private static final int SAMPLE_ITEMS = 2_000;

    private GroupSpace() {}

    /** Returns what these groups hold of a queue; nothing if it is not fair. An empty name stands for the items without a group. */
    static SpaceOwner.Part of(@Nullable QueueView queue, Set<Optional<Label>> names) {
        Turns turns = queue == null ? null : queue.turns();
        if (queue == null || turns == null) {
            return part(0, 0);
        }
        long itemBytes = itemBytes(queue);
        List<FairGroup> groups =
                names.stream().map(name -> turns.get(name.orElse(null))).toList();
        return part(
                groups.stream().mapToLong(group -> heapBytes(group, itemBytes)).sum(),
                groups.stream().mapToLong(group -> diskBytes(group, itemBytes)).sum());
    }

    /** Returns the groups with most heap and most disk; none unless the queue knows all its tenants. Passes once over its groups. */
    static List<SpaceOwner.GroupShare> largest(QueueView queue) {
        Turns turns = queue.turns();
        if (turns == null || turns.groupsWithItems() == 0 || queue.isConverting()) {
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

    /** Returns the claim of making a queue fair, beside those that are becoming so. The groups in their lists are unknown. Passes over all queues. */
    static Claim conversionOf(QueueView queue, Collection<QueueView> all, ItemStore store) {
        long items = 0;
        long groups = 0;
        for (QueueView each : all) {
            if (each.id() == queue.id() || each.isConverting()) {
                List<ColdPart> runs = each.fresh().cold().values().stream()
                        .filter(part -> part.groups().only() != null)
                        .toList();
                items += each.fresh().size()
                        - runs.stream().mapToLong(ColdPart::size).sum();
                groups += each.groups().size() + runs.size() + trackedTenants(each, store);
            }
        }
        return new Claim(Claim.Purpose.CONVERSION, queue.id(), groups * CONVERTED_GROUP_BYTES, 0, 0, (int)
                Math.min(items, Integer.MAX_VALUE));
    }

    /** Estimates the groups that tracked SQS messages add. No tenant on disk is known, so each such message counts as one. */
    private static long trackedTenants(QueueView queue, ItemStore store) {
        if (!queue.follows(LevelRule.SQS_TENANT_KEPT)) {
            return 0;
        }
        Iterator<StoredItem> items = Conversion.trackedFrom(
                queue.tracked(), queue.tracked().unconverted().first());
        Set<Label> tenants = new TreeSet<>();
        boolean usesSqs = queue.sqs().wasCreatedBySqs();
        long unread = 0;
        int sampled = 0;
        for (; sampled < SAMPLE_ITEMS && items.hasNext(); sampled++) {
            StoredItem item = items.next();
            usesSqs |= item.extras().firstReceivedMillis() != 0;
            if (SqsTenants.mayLackGroup(item)) {
                unread += item.isOnDisk() ? 1 : 0;
                Optional.ofNullable(SqsTenants.grouped(item, store).extras().group())
                        .ifPresent(tenants::add);
            }
        }
        long found = tenants.size() + (usesSqs || !tenants.isEmpty() ? unread : 0);
        return items.hasNext() ? found * queue.tracked().size() / sampled : found;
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
