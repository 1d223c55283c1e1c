package org.ftqueue.statemachine.queue.view;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.Stream;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.statemachine.queue.items.FairGroup;
import org.ftqueue.statemachine.queue.items.Turns;

/** Lists the largest groups of a fair queue, on any thread. Passes once over the groups, and over no items. */
record GroupListing(Turns turns) {
    private static final Comparator<FairGroup> LARGEST_FIRST = Comparator.comparingLong(FairGroup::itemCount)
            .reversed()
            .thenComparing(FairGroup::name, Comparator.nullsFirst(Comparator.naturalOrder()));

    GroupInfo.Page page(Query.ListGroups list) {
        PriorityQueue<FairGroup> largest = new PriorityQueue<>(LARGEST_FIRST.reversed());
        candidates(list).forEach(group -> {
            // One more than is asked for tells whether more exist.
            if (largest.size() <= list.count()) {
                largest.add(group);
            } else if (LARGEST_FIRST.compare(group, largest.element()) < 0) {
                largest.remove();
                largest.add(group);
            }
        });
        List<GroupInfo> groups = largest.stream()
                .sorted(LARGEST_FIRST)
                .limit(list.count())
                .map(this::info)
                .toList();
        return new GroupInfo.Page(groups, largest.size() > groups.size());
    }

    private Stream<FairGroup> candidates(Query.ListGroups list) {
        if (list.only().isPresent()) {
            return Stream.of(turns.get(list.only().get()))
                    .filter(group -> group.itemCount() > 0
                            || turns.isPaused(group)
                            || !turns.overridesOf(group).equals(GroupOverrides.NONE));
        }
        return Stream.concat(
                turns.groups().stream().filter(group -> group.itemCount() > 0),
                turns.configured().stream().map(turns::get).filter(group -> group.itemCount() == 0));
    }

    private GroupInfo info(FairGroup group) {
        return new GroupInfo(
                Optional.ofNullable(group.name()),
                group.readyCount(),
                group.leased(),
                (long) group.unready() - group.leased(),
                turns.maxLeasedOf(group),
                turns.rateOf(group),
                turns.overridesOf(group),
                group.readyCount() == 0 ? Optional.empty() : reached(group),
                turns.isPaused(group));
    }

    private Optional<GroupInfo.Limit> reached(FairGroup group) {
        if (turns.freeLeases(group) == 0) {
            return Optional.of(GroupInfo.Limit.MAX_LEASED);
        }
        return group.isPaced() ? Optional.of(GroupInfo.Limit.RATE) : Optional.empty();
    }
}
