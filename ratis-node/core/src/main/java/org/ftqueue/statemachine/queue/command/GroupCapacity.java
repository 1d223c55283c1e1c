package org.ftqueue.statemachine.queue.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.Reason;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Says which pushes and moves a fair queue rejects for its limits on groups and their items. */
final class GroupCapacity {

    private GroupCapacity() {}

    /** Returns null if a push may add so many items to this group; null stands for the items without a group. */
    static @Nullable Result pushRefusal(QueueView queue, @Nullable Label name, int added, int mostGroups) {
        Turns turns = queue.turns();
        long most = queue.settings().fairness().groupMaxItems();
        if (turns == null || (most == 0 && turns.groupsWithItems() < mostGroups)) {
            return null;
        }
        long items = turns.get(name).itemCount();
        if (most > 0 && items + added > most) {
            // Not in the words of a full queue, for which clients would stop the pushes of all groups.
            return new Result.Rejected(
                    Reason.LIMIT_EXCEEDED,
                    (name == null ? "the unnamed group" : "group '" + name + "'") + " of queue '" + queue.label()
                            + "' has " + Capacity.items(items) + ", and " + added + " more would exceed its limit of "
                            + most + "; push again when workers have finished some, or raise --group-max-items");
        }
        return items > 0 || turns.groupsWithItems() < mostGroups ? null : tooManyGroups(queue, turns, mostGroups);
    }

    /** Returns null if a move may add these items, as they were in their old queue. Dead letters that return always may come. */
    static @Nullable Result moveRefusal(QueueView queue, List<StoredItem> items, int mostGroups) {
        Turns turns = queue.turns();
        if (turns == null) {
            return null;
        }
        Map<Optional<Label>, Integer> added = new LinkedHashMap<>();
        for (StoredItem item : items) {
            StoredFailure failure = item.extras().failure();
            if (failure == null || !failure.dead() || !failure.queue().equals(queue.label())) {
                added.merge(Optional.ofNullable(item.extras().group()), 1, Integer::sum);
            }
        }
        int groups = turns.groupsWithItems();
        for (Map.Entry<Optional<Label>, Integer> group : added.entrySet()) {
            Label name = group.getKey().orElse(null);
            Result refusal = pushRefusal(queue, name, group.getValue(), mostGroups);
            if (refusal != null) {
                return refusal;
            } else if (turns.get(name).itemCount() == 0 && ++groups > mostGroups) {
                return tooManyGroups(queue, turns, mostGroups);
            }
        }
        return null;
    }

    private static Result tooManyGroups(QueueView queue, Turns turns, int mostGroups) {
        return new Result.Rejected(
                Reason.LIMIT_EXCEEDED,
                turns.groupsWithItems() + " groups of queue '" + queue.label() + "' have items, and the limit is "
                        + mostGroups + "; push again when workers have emptied some");
    }
}
