package org.ftqueue.simulation;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.ftqueue.Dice;
import org.ftqueue.EventQueue;

/** The time, the randomness and the findings of one run. */
final class World {
    final Dice dice;
    final Conditions conditions;

    /** The first violation of each check. */
    final Map<Check, String> violations = new EnumMap<>(Check.class);

    /** The situations that the run has reached. */
    final Set<String> reached = new TreeSet<>();

    private final EventQueue events = new EventQueue();
    private boolean faulty;
    private Runnable observer = () -> {};
    private long observedSecond;

    /** Ends a run that cannot go on. */
    static final class Stop extends RuntimeException {
        private static final long serialVersionUID = 1;
        final Check check;

        Stop(Check check, String why) {
            super(why);
            this.check = check;
        }
    }

    World(Dice dice, Conditions conditions) {
        this.dice = dice;
        this.conditions = conditions;
    }

    long nanos() {
        return events.nowNanos();
    }

    long millis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos());
    }

    void afterNanos(long nanos, Runnable task) {
        events.after(nanos, task);
    }

    void afterMillis(long millis, Runnable task) {
        afterNanos(TimeUnit.MILLISECONDS.toNanos(millis), task);
    }

    /** Runs a task within a millisecond, as after a short way through the network. */
    void soon(Runnable task) {
        afterNanos(dice.below(1_000_000), task);
    }

    /** Repeats a task until the condition is false for the first time. */
    void every(long millis, BooleanSupplier condition, Runnable task) {
        afterMillis(millis, () -> {
            if (condition.getAsBoolean()) {
                task.run();
                every(millis, condition, task);
            }
        });
    }

    /** Runs events until the condition holds, and returns false if the time is over first. Must not be called by an event. */
    boolean await(long millis, BooleanSupplier condition) {
        long endMillis = millis() + millis;
        while (!condition.getAsBoolean()) {
            if (millis() >= endMillis || !events.next()) {
                return false;
            }
            if (millis() / 1_000 > observedSecond) {
                observedSecond = millis() / 1_000;
                observer.run();
            }
        }
        return true;
    }

    /** Runs the events of so much time. */
    void pass(long millis) {
        await(millis, () -> false);
    }

    /** Sets an observer. It is no event, since that could end a wait at another moment. */
    void observeEachSecond(Runnable task) {
        observer = task;
    }

    void setFaulty(boolean on) {
        faulty = on;
    }

    /** Draws whether a fault happens now. */
    boolean strikes(Conditions.Fault fault, int percent) {
        boolean strikes = faulty && conditions.faults().contains(fault) && dice.percent(percent);
        if (strikes) {
            reached.add(fault.name());
        }
        return strikes;
    }

    void violated(Check check, String what) {
        violations.putIfAbsent(check, "at " + millis() + " ms: " + what);
    }
}
