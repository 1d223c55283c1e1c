package org.ftqueue.statemachine.queue.command;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.wire.queue.Growth;
import org.ftqueue.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/** The groups whose items one transaction acknowledges. Only its workers can shrink a full group, so their pushes must pass its limit. */
public final class RunningJobs {

    /** Of a request that is no transaction. */
    static final RunningJobs NONE = new RunningJobs(Collections.emptySet());

    private record Member(int queueId, @Nullable Label group) {}

    private final Set<Member> members;

    private RunningJobs(Set<Member> members) {
        this.members = members;
    }

    /** Must be called before the first step. */
    static RunningJobs of(QueueTable queues, List<QueueCommand> steps) {
        if (!queues.anyFair() || !queues.follows(LevelRule.RUNNING_JOB_PASSES_GROUP_LIMIT)) {
            return NONE;
        }
        Set<Member> members = new LinkedHashSet<>();
        for (QueueCommand step : steps) {
            if (step instanceof QueueCommand.Settlement settlement) {
                QueueView queue = queues.read(settlement.lease().queueId());
                StoredItem item = queue == null || queue.settings().fairness().groupMaxItems() == 0
                        ? null
                        : queue.tracked().get(settlement.lease().item());
                if (item != null
                        && item.leaseHolds()
                        && item.deliveries() == settlement.lease().delivery()
                        && QueueOps.growth(step).kind() == Growth.Kind.FREES) {
                    members.add(new Member(
                            settlement.lease().queueId(), item.extras().group()));
                }
            }
        }
        return new RunningJobs(members);
    }

    boolean include(QueueView queue, @Nullable Label group) {
        return !members.isEmpty() && members.contains(new Member(queue.id(), group));
    }
}
