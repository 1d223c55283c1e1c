package org.ftqueue.statemachine.queue.state;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.Identity;
import org.ftqueue.internal.queue.SqsReplies.MoveState;
import org.ftqueue.internal.queue.SqsReplies.MoveTask;
import org.ftqueue.statemachine.machine.TextSize;
import org.ftqueue.statemachine.queue.items.Deadline;
import org.ftqueue.statemachine.queue.items.Group;

/**
 * The last move tasks of one dead-letter queue. Only the newest can be running, and the other fields are about it. Immutable.
 *
 * @param tasks     the newest first
 * @param creator   with whose rights it runs
 * @param endNumber it moves only items with lower numbers, so that it ends although they fail again
 * @param dueNanos  the time of its next step; {@link Deadline#NEVER} if it has ended
 */
public record MoveTasks(List<MoveTask> tasks, Optional<Identity> creator, long endNumber, long dueNanos) {
    static final MoveTasks NONE = new MoveTasks(List.of(), Optional.empty(), 0, Deadline.NEVER);

    private static final int KEPT = 10;
    private static final int TASK_BYTES = 80;

    public boolean isRunning() {
        return dueNanos != Deadline.NEVER;
    }

    /** Returns the newest task, which must exist. */
    public MoveTask newest() {
        return tasks.get(0);
    }

    /** Returns these with a task that starts now. */
    public MoveTasks started(MoveTask task, Identity by, long pushed, long stampNanos) {
        return new MoveTasks(
                Stream.concat(Stream.of(task), tasks.stream()).limit(KEPT).toList(),
                Optional.of(by),
                pushed,
                stampNanos);
    }

    /** Returns these with the newest task changed; if it still runs, its next step is at this time. */
    public MoveTasks with(MoveTask task, long nextNanos) {
        List<MoveTask> all =
                Stream.concat(Stream.of(task), tasks.stream().skip(1)).toList();
        return task.state() == MoveState.RUNNING
                ? new MoveTasks(all, creator, endNumber, nextNanos)
                : new MoveTasks(all, Optional.empty(), 0, Deadline.NEVER);
    }

    long heldBytes() {
        return creator.map(identity -> TASK_BYTES + TextSize.of(identity.name()))
                        .orElse(0L)
                + tasks.stream()
                        .mapToLong(task -> TASK_BYTES
                                + Group.heldBytes(task.destination().orElse(null))
                                + TextSize.of(task.failure()))
                        .sum();
    }
}
