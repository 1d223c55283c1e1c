package org.ftqueue.it.jobs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.Dice;

/** A program, the fault of each of its first runs, and what an operator does after them. */
record JobCase(long seed, ProgramModel program, List<Fault> faults, Sequel sequel) {
    enum Cause {
        EXCEPTION,
        STOP,
        /** A stop whose grace period is over. */
        STOP_NOW,
        KILL,
        /** The run goes on, and finds out at its next request. */
        LOST_LEASE,
        /** The lease is lost, and the next run starts. This one waits for its end, unless it is in a transaction. */
        OVERTAKEN,
        /** The connection breaks in place of the node's next answer. */
        LOST_ANSWER,
        /** The database commits, and reports an error. */
        LOST_COMMIT_ANSWER,
        /** The run goes on, and finds out at its next request. */
        CANCEL,
        /** The run goes on when its worker has interrupted it. */
        NOTICED_CANCEL;

        boolean cancels() {
            return this == CANCEL || this == NOTICED_CANCEL;
        }
    }

    enum Sequel {
        RETRY,
        RETRY_FROM_START,
        CANCEL,
        DEAD_LETTER,
        DELETE,
        /** The job is finished, and comes back with a backup from before its first run. Its faults then strike again. */
        RESTORE_UNSTARTED,
        /** The job is finished, and comes back with a backup from after its faults. */
        RESTORE_STARTED
    }

    record Fault(Cause cause, String point) {
        @Override
        public String toString() {
            return cause + " at " + point;
        }
    }

    /** Returns cases that end one program at each of its points, in random order: by every cause, or by a random one. */
    static List<JobCase> of(long seed, boolean everyCause, boolean withOnce) {
        Dice dice = new Dice(seed);
        ProgramModel program =
                new ProgramModel(withOnce ? ProgramGenerator.program(dice) : ProgramGenerator.programWithoutOnce(dice));
        List<JobCase> cases = new ArrayList<>();
        for (ProgramModel.Point point : program.points()) {
            for (Fault first : everyCause ? faultsAt(point) : List.of(anyFaultAt(point, dice))) {
                List<Fault> faults = dice.percent(40)
                        ? List.of(first, anyFaultAt(any(program.points(), dice), dice))
                        : List.of(first);
                cases.add(new JobCase(seed, program, faults, dice.oneOf(Sequel.values())));
            }
        }
        Collections.shuffle(cases, dice.fork());
        return cases;
    }

    /** Prefers the faults after which only the database knows of a commit. */
    private static Fault anyFaultAt(ProgramModel.Point point, Dice dice) {
        Cause preferred = point.place() == ProgramModel.Place.BEFORE_COMMIT ? Cause.LOST_COMMIT_ANSWER : Cause.KILL;
        return dice.percent(20) ? new Fault(preferred, point.name()) : any(faultsAt(point), dice);
    }

    private static List<Fault> faultsAt(ProgramModel.Point point) {
        return Stream.of(Cause.values())
                .filter(cause -> cause != Cause.LOST_COMMIT_ANSWER || point.place() == ProgramModel.Place.BEFORE_COMMIT)
                .map(cause -> new Fault(cause, point.name()))
                .toList();
    }

    private static <T> T any(List<T> choices, Dice dice) {
        return choices.get(dice.below(choices.size()));
    }

    @Override
    public String toString() {
        return "seed " + seed + ": " + faults + ", then " + sequel + "\n" + program;
    }
}
