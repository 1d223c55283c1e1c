package org.ftqueue.statemachine.queue.command;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.SetGroup;
import org.ftqueue.api.QueueCommand.UnsetGroup;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.wire.queue.GroupOps;
import org.jspecify.annotations.Nullable;

/** Handles the overrides of groups, and says which settings, pushes and moves a fair queue rejects. */
public final class FairQueues {
    private static final Fairness WITHOUT_LIMITS = new Fairness(true, 0, Rate.NONE, 0);

    private final QueueTable queues;

    FairQueues(QueueTable queues) {
        this.queues = queues;
    }

    List<Handler<?>> handlers() {
        return List.of(
                new Handler<>(GroupOps.SET_GROUP, (access, set) -> access.needs(Right.MANAGE, set.queue()), this::set),
                new Handler<>(
                        GroupOps.UNSET_GROUP,
                        (access, unset) -> access.needs(Right.MANAGE, unset.queue()),
                        this::unset));
    }

    private Result set(Handler.Call call, SetGroup set) {
        Queue queue = queues.write(set.queue());
        Turns turns = queue == null ? null : queue.turns();
        if (queue == null || turns == null) {
            return noFairQueue(set.queue(), queue);
        }
        GroupOverrides before = turns.overrides().getOrDefault(set.group(), GroupOverrides.NONE);
        if (before.equals(GroupOverrides.NONE) && turns.overrides().size() >= GroupOverrides.MAX_OVERRIDDEN) {
            return new Result.Rejected(
                    Reason.LIMIT_EXCEEDED,
                    GroupOverrides.MAX_OVERRIDDEN + " groups of queue '" + queue.label()
                            + "' have overrides, which is the limit; 'ftq group unset' removes those of one");
        }
        queue.setTurns(turns.withOverrides(set.group(), set.overrides().over(before), call.stampNanos()));
        return Result.DONE;
    }

    private Result unset(Handler.Call call, UnsetGroup unset) {
        Queue queue = queues.write(unset.queue());
        Turns turns = queue == null ? null : queue.turns();
        if (queue == null || turns == null) {
            return noFairQueue(unset.queue(), queue);
        } else if (!turns.overrides().containsKey(unset.group())) {
            return Result.number(0);
        }
        queue.setTurns(turns.withOverrides(unset.group(), GroupOverrides.NONE, call.stampNanos()));
        return Result.number(1);
    }

    /** Returns the rejection of an operation on groups, for a queue that is not fair or, if it is null, does not exist. */
    public static Result noFairQueue(QueueRef ref, @Nullable QueueView queue) {
        return queue == null ? Result.noSuchQueue(ref) : notFair(queue.label());
    }

    private static Result notFair(Label queue) {
        return new Result.Rejected(
                Reason.MALFORMED,
                "only a fair queue has limits, priorities and a list of its groups; set '--fair on' for queue '" + queue
                        + "' while it is empty");
    }

    /** Returns null if the queue may have these settings. */
    static @Nullable Result refusal(QueueView queue, Fairness wanted) {
        boolean turnsOn = wanted.fair() && queue.turns() == null;
        if (!wanted.fair() && !wanted.equals(Fairness.NONE)) {
            return notFair(queue.label());
        } else if (turnsOn && queue.label().toString().endsWith(".fifo")) {
            return new Result.Rejected(
                    Reason.MALFORMED,
                    "queue '" + queue.label()
                            + "' is a FIFO queue of SQS, whose groups keep their order; use a label without .fifo for a fair queue");
        } else if (wanted.fair() != queue.settings().fairness().fair() && queue.itemCount() > 0) {
            return new Result.Rejected(
                    Reason.QUEUE_NOT_EMPTY,
                    "queue '" + queue.label() + "' holds " + Capacity.items(queue.itemCount())
                            + ", and fairness is turned on or off only while it is empty; drain it, or move its items to a new queue");
        }
        return null;
    }

    /** Makes a queue fair, without limits, unless it is fair already, has items or is a FIFO queue. */
    static void turnOnIfAllowed(Queue queue) {
        if (queue.turns() == null && refusal(queue, WITHOUT_LIMITS) == null) {
            queue.setSettings(queue.settings().withFairness(WITHOUT_LIMITS));
            queue.resetTurns(new Turns(WITHOUT_LIMITS));
        }
    }

    /** Returns the group that the attributes of a message of a standard SQS queue name. */
    public static Optional<Label> tenantIn(Attributes attributes) {
        return Optional.ofNullable(attributes.values().get(SqsCommands.GROUP_ID))
                .filter(id -> !id.isEmpty() && id.getBytes(StandardCharsets.UTF_8).length <= Label.MAX_BYTES)
                .map(Label::of);
    }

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
