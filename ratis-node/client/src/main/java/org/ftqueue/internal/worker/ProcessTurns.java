package org.ftqueue.internal.worker;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.ftqueue.client.WorkItem;
import org.ftqueue.internal.queue.ExpiredLeases;

/**
 * The workers whose jobs run in one process, and the one worker whose suspects may stop their takes. Each worker takes part through its
 * {@link LoneRuns}. Thread-safe; it calls nothing that blocks.
 */
public final class ProcessTurns {
    /** For the handlers that run in this JVM. */
    static final ProcessTurns OF_THIS_JVM = ofAWorkersProcess();

    /** A worker. Any thread calls it. */
    interface Member {
        /** Says that a turn has begun or ended, or that the {@link #otherJobs} of its own turn have changed. */
        void turnChanged();

        /** Returns the most jobs of a suspect that has lately waited in vain for other jobs to end, or 0. */
        int limitMissed();

        int slots();
    }

    /** The time from when the suspects of one take stop all takes of the process, until they go on. */
    static final class Turn {
        /** Whether one job is to be alone. Then finished jobs count too, until they are settled. */
        final boolean isForOne;

        private final Member owner;

        /** The workers that may still get jobs. */
        private final Set<Member> unheard;

        private final Map<Member, Integer> otherJobs = new HashMap<>();

        private Turn(Member owner, boolean isForOne, Set<Member> unheard) {
            this.isForOne = isForOne;
            this.owner = owner;
            this.unheard = unheard;
        }
    }

    private final Function<WorkItem, ExpiredLeases> crashes;
    private final Set<Member> members = new LinkedHashSet<>();
    private Optional<Turn> current = Optional.empty();

    private ProcessTurns(Function<WorkItem, ExpiredLeases> crashes) {
        this.crashes = crashes;
    }

    /** Returns the turns of a process whose end shows as an expired lease. */
    static ProcessTurns ofAWorkersProcess() {
        return new ProcessTurns(item -> item.run().expiredLeases());
    }

    /** Returns the turns of a process that the worker outlives. A crash uses up an attempt there only alone, so no suspect has company. */
    static ProcessTurns ofAnApplication(ToIntFunction<WorkItem> crashes) {
        return new ProcessTurns(item -> {
            int count = crashes.applyAsInt(item);
            return ExpiredLeases.of(count, count >= RunRules.SUSPICIOUS_CRASHES);
        });
    }

    /** Returns turns that no job needs. */
    public static ProcessTurns none() {
        return new ProcessTurns(item -> ExpiredLeases.NONE);
    }

    /** Returns how often a job may have ended the process. */
    ExpiredLeases crashes(WorkItem item) {
        return crashes.apply(item);
    }

    synchronized void join(Member worker) {
        members.add(worker);
    }

    synchronized void leave(Member worker) {
        members.remove(worker);
        current.ifPresent(turn -> report(worker, turn, 0));
    }

    /** Returns the slots of all workers. */
    synchronized int slots() {
        return members.stream().mapToInt(Member::slots).sum();
    }

    synchronized Optional<Turn> current() {
        return current;
    }

    /** Begins a turn and returns true, unless another worker has one. */
    synchronized boolean begin(Member owner, boolean isForOne) {
        if (current.isPresent()) {
            return false;
        }
        current = Optional.of(new Turn(owner, isForOne, new HashSet<>(members)));
        members.forEach(Member::turnChanged);
        return true;
    }

    /** Notes that a worker knows of this turn, awaits no job, and has so many beside the turn's suspects. */
    synchronized void report(Member worker, Turn turn, int jobs) {
        turn.unheard.remove(worker);
        if (!Integer.valueOf(jobs).equals(turn.otherJobs.put(worker, jobs)) && !worker.equals(turn.owner)) {
            turn.owner.turnChanged();
        }
    }

    /** Returns the sum of the reports, which can only fall; empty until each worker has reported. */
    synchronized OptionalInt otherJobs(Turn turn) {
        return turn.unheard.isEmpty()
                ? OptionalInt.of(
                        turn.otherJobs.values().stream().mapToInt(jobs -> jobs).sum())
                : OptionalInt.empty();
    }

    /** Ends the current turn. Only for the worker that has begun it. */
    synchronized void end() {
        current = Optional.empty();
        members.forEach(Member::turnChanged);
    }

    /** Returns whether a wait has lately failed, so that the next one would stop the other jobs for nothing. */
    synchronized boolean isWaitFutile(int mostJobs) {
        return members.stream().anyMatch(worker -> mostJobs <= worker.limitMissed());
    }
}
