package org.ftqueue.internal.worker;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.WorkItem;

/**
 * The workers whose jobs run in one process, and the one job that may have this process to itself. Each worker takes part through its
 * {@link LoneRuns}. Thread-safe; it calls nothing that blocks.
 */
public final class ProcessTurns {
    /** For the handlers that run in this JVM. */
    static final ProcessTurns OF_THIS_JVM = ofAWorkersProcess();

    /** A worker. Any thread calls it. */
    interface Member {
        /** Says that a turn has begun or ended. */
        void turnChanged();

        /** Returns whether one of its jobs has lately waited in vain to be alone. */
        boolean hasWaitedInVain();
    }

    /** The time from when one job stops all takes of the process, until they go on. */
    static final class Turn {
        private final Set<Member> busy;
        private final Runnable allIdle;

        private Turn(Set<Member> busy, Runnable allIdle) {
            this.busy = busy;
            this.allIdle = allIdle;
        }
    }

    private final ToIntFunction<WorkItem> crashes;
    private final Set<Member> members = new LinkedHashSet<>();
    private Optional<Turn> current = Optional.empty();

    /** @param crashes tells how often a job may have ended the process; must not block */
    ProcessTurns(ToIntFunction<WorkItem> crashes) {
        this.crashes = crashes;
    }

    /** Returns the turns of a process whose end shows as an expired lease. Only the last failure is stored, so it stands for all. */
    static ProcessTurns ofAWorkersProcess() {
        return new ProcessTurns(item -> item.deliveries() > 1
                        && item.failure()
                                .filter(last -> last.reason().equals(QueuedItem.Failure.LEASE_EXPIRED))
                                .isPresent()
                ? item.deliveries() - 1
                : 0);
    }

    /** Returns turns that no job needs. */
    public static ProcessTurns none() {
        return new ProcessTurns(item -> 0);
    }

    int crashes(WorkItem item) {
        return crashes.applyAsInt(item);
    }

    synchronized void join(Member worker) {
        members.add(worker);
    }

    synchronized void leave(Member worker) {
        members.remove(worker);
        current.ifPresent(turn -> isIdle(worker, turn));
    }

    synchronized Optional<Turn> current() {
        return current;
    }

    /** Begins a turn, unless another job has one. {@code allIdle} runs on any thread, when each worker has called {@link #isIdle}. */
    synchronized Optional<Turn> begin(Runnable allIdle) {
        if (current.isPresent()) {
            return Optional.empty();
        }
        current = Optional.of(new Turn(new HashSet<>(members), allIdle));
        members.forEach(Member::turnChanged);
        return current;
    }

    /** Notes that a worker knows of this turn, holds no other job, and awaits none. */
    synchronized void isIdle(Member worker, Turn turn) {
        if (turn.busy.remove(worker) && turn.busy.isEmpty()) {
            turn.allIdle.run();
        }
    }

    /** Ends the current turn. Only for the worker that has begun it. */
    synchronized void end() {
        current = Optional.empty();
        members.forEach(Member::turnChanged);
    }

    /** Returns whether a wait has lately failed, so that the next one would stop the other jobs for nothing. */
    synchronized boolean isWaitFutile() {
        return members.stream().anyMatch(Member::hasWaitedInVain);
    }
}
