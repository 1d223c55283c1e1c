package org.ftqueue.statemachine.queue.command;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.wire.queue.Growth;
import org.ftqueue.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/**
 * The jobs that one transaction acknowledges or saves. Only their workers can shrink a full group, so their pushes must pass its limit. A
 * checkpoint frees no place, so its pushes pass all limits on the items of the job's own queue.
 */
public final class RunningJobs {

    /** Of a request that is no transaction. */
    static final RunningJobs NONE = new RunningJobs(Collections.emptySet(), Collections.emptyMap());

    private record Member(int queueId, @Nullable Label group) {}

    private final Set<Member> members;

    /** The length of each item that gets a checkpoint, in bytes, by the id of its queue. */
    private final Map<Integer, Map<Long, Integer>> saved;

    private RunningJobs(Set<Member> members, Map<Integer, Map<Long, Integer>> saved) {
        this.members = members;
        this.saved = saved;
    }

    /** Must be called before the first step. */
    static RunningJobs of(QueueTable queues, List<QueueCommand> steps) {
        boolean passesGroups = queues.anyFair() && queues.follows(LevelRule.RUNNING_JOB_PASSES_GROUP_LIMIT);
        RunningJobs jobs = new RunningJobs(new LinkedHashSet<>(), new TreeMap<>());
        for (QueueCommand step : steps) {
            if (step instanceof Checkpoint checkpoint) {
                jobs.addSaved(queues, checkpoint.lease());
            } else if (passesGroups && step instanceof QueueCommand.Settlement settlement) {
                jobs.addIfAcknowledged(queues, settlement);
            }
        }
        return jobs;
    }

    private void addSaved(QueueTable queues, Lease lease) {
        StoredItem item = queues.held(lease);
        if (item != null) {
            saved.computeIfAbsent(lease.queueId(), id -> new TreeMap<>())
                    .put(item.number(), item.body().length());
        }
    }

    private void addIfAcknowledged(QueueTable queues, QueueCommand.Settlement settlement) {
        Lease lease = settlement.lease();
        QueueView queue = queues.read(lease.queueId());
        StoredItem item = queue == null || queue.settings().fairness().groupMaxItems() == 0 ? null : queues.held(lease);
        if (item != null && QueueOps.growth(settlement).kind() == Growth.Kind.FREES) {
            members.add(new Member(lease.queueId(), item.extras().group()));
        }
    }

    /** Returns whether the item of this lease gets a checkpoint. */
    boolean save(Lease lease) {
        return saved.getOrDefault(lease.queueId(), Collections.emptyMap()).containsKey(lease.item());
    }

    /** Returns whether a push to this queue passes its limits on items and bytes. */
    boolean saveIn(QueueView queue) {
        return !saved.isEmpty() && saved.containsKey(queue.id());
    }

    /** Returns whether a push to this group passes its limit. */
    boolean include(QueueView queue, @Nullable Label group) {
        return saveIn(queue) || (!members.isEmpty() && members.contains(new Member(queue.id(), group)));
    }

    /** Returns the length of all items that get a checkpoint, in bytes. */
    long savedBytes() {
        return saved.isEmpty()
                ? 0
                : saved.values().stream()
                        .flatMap(items -> items.values().stream())
                        .mapToLong(Integer::longValue)
                        .sum();
    }
}
