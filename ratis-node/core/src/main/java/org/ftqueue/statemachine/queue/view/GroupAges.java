package org.ftqueue.statemachine.queue.view;

import java.util.Iterator;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.report.QueueOverview.GroupWaits;
import org.ftqueue.statemachine.queue.items.Deadline;
import org.ftqueue.statemachine.queue.items.FairGroup;
import org.ftqueue.statemachine.queue.items.GroupItems;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.QueueView;

/** Tells the items of a frozen fair queue that wait for a worker from those that their own group holds back, and finds its fullest group. Any thread. */
final class GroupAges {

    /** Of each priority, so many groups are asked: those whose turns come first, which as a rule have waited longest. */
    private static final int ASKED_GROUPS = 100;

    private GroupAges() {}

    /** Returns empty for a queue that is not fair. */
    static Optional<GroupWaits> of(QueueView queue, QueueListing listing) {
        return Optional.ofNullable(queue.turns())
                .map(turns -> new GroupWaits(
                        listing.readyMillis(deliverableSinceNanos(queue, turns)),
                        listing.readyMillis(sinceNanos(
                                queue, turns.paused().stream().map(turns::get).iterator(), GroupCommand.MAX_PAUSED)),
                        fullestRatio(queue, turns)));
    }

    /** Passes over the groups if they have a limit. A push of many items is refused before its group is at the limit, hence a ratio. */
    private static double fullestRatio(QueueView queue, Turns turns) {
        long most = queue.settings().fairness().groupMaxItems();
        return most == 0
                ? 0
                : (double) turns.groups().stream()
                                .mapToLong(FairGroup::itemCount)
                                .max()
                                .orElse(0)
                        / most;
    }

    private static long deliverableSinceNanos(QueueView queue, Turns turns) {
        if (turns.paused().isEmpty() && turns.count(Turns.Line.MAX_LEASED) + turns.count(Turns.Line.RATE) == 0) {
            return queue.readySinceNanos();
        }
        return IntStream.rangeClosed(GroupOverrides.FIRST_PRIORITY, GroupOverrides.LAST_PRIORITY)
                .mapToLong(priority -> sinceNanos(queue, turns.inTurnAfter(priority - 1), ASKED_GROUPS))
                .min()
                .orElseThrow();
    }

    private static long sinceNanos(QueueView queue, Iterator<FairGroup> groups, int most) {
        long earliest = Deadline.NEVER;
        for (int asked = 0; asked < most && groups.hasNext(); asked++) {
            earliest = Math.min(earliest, new GroupItems(queue.tracked(), groups.next()).readySinceNanos());
        }
        return earliest;
    }
}
