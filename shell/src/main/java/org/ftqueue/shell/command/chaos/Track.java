package org.ftqueue.shell.command.chaos;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.shell.command.chaos.ChaosPlan.Action;

/**
 * The commands that a plan has for the nodes, or for one program, with their times. Each wait ends with the plan at the latest, so a repair
 * that follows a wait is always part of the plan. Times are milliseconds from the plan's start.
 */
final class Track {
    /** Random times are multiples of this, so that the lines are easy to read. */
    private static final int GRAIN_MILLIS = 50;

    /** An outage takes at most one part in so many of the time. */
    private static final int PARTS_PER_OUTAGE = 5;

    private final Randomness random;
    private final long endMillis;
    private final List<Entry> entries = new ArrayList<>();
    private long nowMillis;

    record Entry(long atMillis, Action action) {}

    Track(Randomness random, long endMillis) {
        this.random = random;
        this.endMillis = endMillis;
    }

    List<Entry> entries() {
        return List.copyOf(entries);
    }

    /** Returns whether the plan has no time left for another fault. */
    boolean isOver() {
        return endMillis - nowMillis < PARTS_PER_OUTAGE * GRAIN_MILLIS;
    }

    void add(String line) {
        add(new Action(line));
    }

    void add(Action action) {
        entries.add(new Entry(nowMillis, action));
    }

    /** Lets a random time pass. */
    void sleep(int minMillis, int maxMillis) {
        nowMillis = Math.min(endMillis, nowMillis + millis(minMillis, maxMillis));
    }

    /** Lets a random time pass before the first fault, but at most a quarter of a short plan. */
    void lead(int minMillis, int maxMillis) {
        nowMillis = Math.min(rounded(endMillis / 4), millis(minMillis, maxMillis));
    }

    /** Adds faults during which the target cannot serve, their repairs, and then four times as long without a fault. */
    void outage(List<String> faults, List<String> repairs) {
        long millis = Math.min(millis(500, 2_000), rounded((endMillis - nowMillis) / PARTS_PER_OUTAGE));
        faults.forEach(this::add);
        nowMillis += millis;
        repairs.forEach(this::add);
        nowMillis += (PARTS_PER_OUTAGE - 1) * millis;
    }

    /** Plans the first fault, and then the others in random order, as long as there is time. So even a short plan has the first. */
    void round(Runnable first, List<Runnable> others) {
        List<Runnable> faults = shuffled(others);
        faults.add(0, first);
        for (Runnable fault : faults) {
            if (!isOver()) {
                fault.run();
            }
        }
    }

    /** Returns a random number, which may be either bound. */
    int between(int min, int max) {
        return min + random.below(max - min + 1);
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.below(choices.size()));
    }

    /** Returns a new list that can be changed. */
    <T> List<T> shuffled(List<T> elements) {
        List<T> shuffled = new ArrayList<>();
        elements.forEach(element -> shuffled.add(random.below(shuffled.size() + 1), element));
        return shuffled;
    }

    private long millis(int min, int max) {
        return rounded(between(min, max));
    }

    private static long rounded(long millis) {
        return millis - millis % GRAIN_MILLIS;
    }
}
