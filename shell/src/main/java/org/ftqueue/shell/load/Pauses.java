package org.ftqueue.shell.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Measures the longest pause after each fault. A pause lasts while a producer waits and no push of any producer is confirmed, so a low
 * rate makes none. Times are those of {@link System#nanoTime}. Thread-safe.
 */
public final class Pauses {
    /** Later faults count as part of the last one. */
    private static final int MAX_FAULTS = 10_000;

    private final List<Period> periods = new ArrayList<>();
    private int inFlight;
    private boolean waiting;
    private long sinceNanos;

    /**
     * The longest pause from one fault to the next. A pause that goes on through a fault counts whole for the later one.
     *
     * @param fault such as {@code kill n2}; empty for the time before the first fault
     */
    public record Period(Optional<String> fault, Duration longest) {}

    Pauses() {
        periods.add(new Period(Optional.empty(), Duration.ZERO));
    }

    /** Notes that a producer has sent a push. */
    synchronized void sent(long nowNanos) {
        inFlight++;
        if (!waiting) {
            waiting = true;
            sinceNanos = nowNanos;
        }
    }

    /** Notes the end of a push. Only a confirmation ends a pause. */
    synchronized void ended(boolean confirmed, long nowNanos) {
        inFlight--;
        measure(nowNanos);
        if (confirmed) {
            waiting = inFlight > 0;
            sinceNanos = nowNanos;
        }
    }

    /** Begins the period of a fault. */
    synchronized void fault(String fault, long nowNanos) {
        measure(nowNanos);
        if (periods.size() <= MAX_FAULTS) {
            periods.add(new Period(Optional.of(fault), Duration.ZERO));
        }
    }

    /** Returns the periods in their order, at least one. */
    synchronized List<Period> periods() {
        return List.copyOf(periods);
    }

    private void measure(long nowNanos) {
        Period current = periods.get(periods.size() - 1);
        if (waiting && nowNanos - sinceNanos > current.longest().toNanos()) {
            periods.set(periods.size() - 1, new Period(current.fault(), Duration.ofNanos(nowNanos - sinceNanos)));
        }
    }
}
