package org.ftqueue.statemachine.queue.state;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.statemachine.queue.items.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Keeps all that follows from the queues up to date: their heads, their timers, and the wake-ups of waiting consumers. One step,
 * {@link #afterChange}, does that for each queue that was written, from its state alone. So a handler only changes queues. For the
 * thread that applies entries.
 */
public final class Bookkeeping {
    private final QueueTable queues;
    private final WrittenQueues written;
    private final QueueChanges changes;
    private final Timers timers;
    private final NextItemSearch search;
    private final FairSteps fairSteps;

    /** The queue that the last steps have written, if its times are not noted yet. */
    private @Nullable Integer untimed;

    public Bookkeeping(QueueTable queues, QueueChanges changes, NextItemSearch search) {
        this.queues = queues;
        this.written = queues.written();
        this.changes = changes;
        this.timers = new Timers(queues);
        this.search = search;
        this.fairSteps = new FairSteps(queues);
    }

    /** Begins a command, whose operations share the steps of the search. */
    public void beginCommand() {
        search.renewSteps();
    }

    /** Ends an operation that was applied. */
    public void afterChange() {
        afterStep();
        noteTimes();
    }

    private void noteTimes() {
        Integer id = untimed;
        untimed = null;
        Queue queue = id == null ? null : queues.writeAgain(id);
        if (id != null && queue != null) {
            timers.note(id, queue);
        }
    }

    /** Ends an operation within a transaction. No timer runs before {@link #afterChange}, so that notes the times of many steps at once. */
    public void afterStep() {
        queues.freeGroups();
        // All are counted before the first head moves, so that the limits do not depend on the order.
        for (int i = 1; i < written.size(); i++) {
            Queue queue = queues.writeAgain(written.get(i));
            if (queue != null) {
                queue.countGroups();
            }
        }
        for (int i = 0; i < written.size(); i++) {
            update(written.get(i));
        }
        written.clear();
    }

    private void update(Integer id) {
        Queue queue = queues.writeAgain(id);
        if (queue == null) {
            timers.remove(id);
            changes.queueDestroyed(id);
            return;
        }
        queue.countGroups();
        search.update(queue);
        fairSteps.note(queue);
        if (!id.equals(untimed)) {
            noteTimes();
            untimed = id;
        }
        if (queue.readyCount() > 0) {
            changes.itemsArrived(id);
        }
    }

    /** Ends an operation that was rejected. No head moves, since a rejection changes nothing. */
    public void afterRejection() {
        written.clear();
    }

    // ---- time

    /**
     * Does what is due until this time, in an order that is the same on every replica. A timer that runs later in the same entry sees
     * what the steps have made due.
     *
     * @param step handles the one thing of this kind that is due first in the queue
     */
    public void runDue(Timer timer, long untilNanos, Consumer<Queue> step) {
        if (timers.of(timer).runUntil(untilNanos, step) > 0) {
            for (int i = 0; i < written.size(); i++) {
                Queue queue = queues.writeAgain(written.get(i));
                if (queue != null) {
                    timers.note(written.get(i), queue);
                }
            }
        }
    }

    /** Returns the queues in which the last {@link #runDue} has left something due for their own limit, to change them. */
    public List<Queue> putOff(Timer timer) {
        List<Integer> ids = timers.of(timer).putOff();
        return ids.isEmpty() ? List.of() : ids.stream().map(queues::write).toList();
    }

    /** Ends the passing of time with which an entry begins: old done items go, rates allow deliveries again, and searches go on. */
    public void afterTimePassed(long stampNanos) {
        runDue(Timer.DONE, stampNanos, DoneItems::removeOldest);
        runDue(Timer.PACE, stampNanos, queue -> queue.setPace(queue.pace().woken()));
        runDue(
                Timer.GROUP_PACE,
                stampNanos,
                queue -> queue.setTurns(Objects.requireNonNull(queue.turns()).woken()));
        beginCommand();
        fairSteps.run(stampNanos);
        search.resumeSearches(stampNanos);
        afterChange();
    }

    /** Returns the replicated time at which an entry would change an item or carry a search on, or {@link Deadline#NEVER}. */
    public long nextDueNanos(long nowNanos) {
        if (fairSteps.canGoOn() || !timers.of(Timer.EXPIRY).putOff().isEmpty()) {
            return ReplicatedStateMachine.AT_ONCE;
        }
        return search.needsEntry() || fairSteps.awaitsLoad() ? nowNanos : timers.nextNanos(nowNanos);
    }

    /** Returns whether an item or a key waits for replicated time to pass. */
    public boolean needsTime(long nowNanos) {
        return nextDueNanos(nowNanos) != Deadline.NEVER || timers.keysNeedTime(nowNanos);
    }

    /** Returns the bytes of heap that the timers take. */
    public long heldBytes() {
        return timers.heldBytes();
    }

    // ---- after an exception

    /** Returns the timer whose step has thrown, if one has. */
    public Optional<Timer> interruptedTimer() {
        return Stream.of(Timer.values())
                .filter(timer -> timers.of(timer).runningId() != 0)
                .findFirst();
    }

    /** Returns the id of that timer's queue, or else of the queues that the unfinished operation has written. */
    public IntStream interruptedQueues() {
        return interruptedTimer()
                .map(timer -> IntStream.of(timers.of(timer).runningId()))
                .orElseGet(() -> IntStream.range(0, written.size()).map(written::get));
    }

    // ---- snapshots

    /** Removes all queues, and all that follows from them. */
    public void clear() {
        queues.clear();
        timers.clear();
        search.clear();
        fairSteps.clear();
    }

    /** Adds a queue from a snapshot. Its head stays where it was, as on the replicas that did not restart. */
    public void restore(Queue queue) {
        queues.restore(queue);
        timers.note(queue.id(), queue);
        search.note(queue);
        fairSteps.note(queue);
    }
}
