package org.ftqueue.statemachine.queue.command;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.wire.queue.Growth;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredCheckpoints;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * The jobs that one transaction acknowledges or saves. Only their workers can shrink a full group, so their pushes must pass its limit. A
 * checkpoint frees no place, so its pushes also pass the limits of the job's queue.
 */
public final class RunningJobs {

    /** Of a request that is no transaction. */
    static final RunningJobs NONE = new RunningJobs();

    private record Member(int queueId, @Nullable Label group) {}

    private record Job(int queueId, long number) {}

    /** Only those of queues in which jobs that have begun hold unique keys. */
    private final Set<Job> acknowledged = new LinkedHashSet<>();

    private final Set<Member> members = new LinkedHashSet<>();
    private final Set<Lease> saved = new LinkedHashSet<>();
    private final Map<Integer, Capacity.Floor> floors = new TreeMap<>();
    private long copiedBytes;

    private RunningJobs() {}

    /** Must be called before the first step. */
    static RunningJobs of(QueueTable queues, List<QueueCommand> steps) {
        RunningJobs jobs = new RunningJobs();
        for (QueueCommand step : steps) {
            if (step instanceof Checkpoint checkpoint) {
                jobs.addSaved(queues, checkpoint);
            } else if (step instanceof QueueCommand.GiveBack back && back.forgetsCalls()) {
                StoredItem item = queues.held(back.lease());
                jobs.copiedBytes += item != null && StoredCheckpoints.mayExist(item)
                        ? item.body().length()
                        : 0;
            } else if (step instanceof QueueCommand.Settlement settlement) {
                jobs.addIfAcknowledged(queues, settlement);
            }
        }
        return jobs;
    }

    private void addSaved(QueueTable queues, Checkpoint checkpoint) {
        Lease lease = checkpoint.lease();
        StoredItem item = queues.held(lease);
        copiedBytes += item == null ? 0 : item.body().length();
        if (item != null && !checkpoint.isProgress()) {
            saved.add(lease);
            members.add(new Member(lease.queueId(), item.extras().group()));
            floors.put(lease.queueId(), Capacity.Floor.UNLIMITED);
        }
    }

    private void addIfAcknowledged(QueueTable queues, QueueCommand.Settlement settlement) {
        QueueView queue = queues.read(settlement.lease().queueId());
        if (queue == null) {
            return;
        }
        boolean limited = queue.settings().fairness().groupMaxItems() != 0 || Capacity.isExceeded(queues, queue);
        boolean hasKeys = !queue.ledger().uniqueKeys().begun().keys().isEmpty();
        StoredItem item = limited || hasKeys ? queues.held(settlement.lease()) : null;
        if (item == null || QueueOps.growth(settlement).kind() != Growth.Kind.FREES) {
            return;
        }
        if (hasKeys) {
            acknowledged.add(new Job(queue.id(), item.number()));
        }
        if (!limited) {
            return;
        }
        if (queues.follows(LevelRule.RUNNING_JOB_PASSES_GROUP_LIMIT)) {
            members.add(new Member(queue.id(), item.extras().group()));
        }
        if (queues.follows(LevelRule.RESULTS_REPLACE_THEIR_JOBS)) {
            floors.putIfAbsent(queue.id(), new Capacity.Floor(queue.itemCount(), queue.bytes()));
        }
    }

    /** Returns whether the item of this lease gets a checkpoint. */
    boolean save(Lease lease) {
        return saved.contains(lease);
    }

    /** Returns whether the transaction acknowledges this item, which has begun and holds a unique key. */
    boolean acknowledge(QueueView queue, StoredItem item) {
        return acknowledged.contains(new Job(queue.id(), item.number()));
    }

    /** Returns the size that pushes may give this queue, whatever its limits are. */
    Capacity.Floor floorOf(QueueView queue) {
        return floors.isEmpty() ? Capacity.Floor.NONE : floors.getOrDefault(queue.id(), Capacity.Floor.NONE);
    }

    /** Returns whether a push to this group passes its limit. */
    boolean include(QueueView queue, @Nullable Label group) {
        return !members.isEmpty() && members.contains(new Member(queue.id(), group));
    }

    /** Returns about how many bytes the checkpoints copy: each one its whole item. */
    long copiedBytes() {
        return copiedBytes;
    }
}
