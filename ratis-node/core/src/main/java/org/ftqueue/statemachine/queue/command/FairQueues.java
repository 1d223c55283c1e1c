package org.ftqueue.statemachine.queue.command;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand.SetGroup;
import org.ftqueue.api.QueueCommand.UnsetGroup;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.internal.wire.queue.GroupOps;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.SqsTenants;
import org.jspecify.annotations.Nullable;

/** Handles the overrides of groups. */
public final class FairQueues {

    private final QueueTable queues;

    FairQueues(QueueTable queues) {
        this.queues = queues;
    }

    List<Handler<?>> handlers() {
        return List.of(
                new Handler<>(GroupOps.SET_GROUP, (access, set) -> access.needs(Right.DECLARE, set.queue()), this::set),
                new Handler<>(
                        GroupOps.UNSET_GROUP,
                        (access, unset) -> access.needs(Right.DECLARE, unset.queue()),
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
        return queue == null ? Result.noSuchQueue(ref) : notFair(queue);
    }

    static Result notFair(QueueView queue) {
        return new Result.Rejected(
                Reason.MALFORMED,
                "only a fair queue has limits, priorities and a list of its groups; set '--fair on' for queue '"
                        + queue.label() + (queue.follows(LevelRule.FAIR_AT_ANY_TIME) ? "'" : "' while it is empty"));
    }

    /** Returns the group that a push to this queue joins. An imported SQS message names it only in an attribute. */
    public static Optional<Label> groupOf(QueueView queue, PushOptions options) {
        return options.group().isPresent() || queue.ordersGroups() || !queue.follows(LevelRule.SQS_TENANT_KEPT)
                ? options.group()
                : SqsTenants.in(options.attributes());
    }
}
