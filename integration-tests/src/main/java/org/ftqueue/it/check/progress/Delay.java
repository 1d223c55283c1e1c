package org.ftqueue.it.check.progress;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.ftqueue.it.check.Verdict;

/**
 * A time for which the cluster owed something: an answer, or a true {@code /readyz}.
 *
 * @param from  nanoseconds on the clock of the history
 * @param nanos how long it lasted
 * @param what  a clause that says what was the case
 */
public record Delay(long from, long nanos, String what) {
    /** The longest delay that the guarantee allows. */
    public static final Duration BOUND = Duration.ofSeconds(10);

    private static final int MOST_REASONS = 5;

    /**
     * Judges the delays beyond {@link #BOUND}, and names the longest. One that exceeds it even without the shortages is a violation;
     * any other leaves the verdict undecided.
     */
    public static Verdict verdict(List<Delay> delays, List<CpuShortage> shortages) {
        List<String> violations = beyondBound(delays, shortages);
        List<String> late = beyondBound(delays, List.of());
        return violations.isEmpty() && !late.isEmpty()
                ? new Verdict.Undecided(CpuShortage.EXCUSE + ": " + late.get(0))
                : Verdict.of(violations);
    }

    private static List<String> beyondBound(List<Delay> delays, List<CpuShortage> excused) {
        return longestFirst(delays)
                .filter(delay -> delay.nanos - CpuShortage.nanosWithin(excused, delay.from, delay.from + delay.nanos)
                        > BOUND.toNanos())
                .limit(MOST_REASONS)
                .map(Delay::toString)
                .toList();
    }

    /** Returns the delays in descending order of length. */
    public static Stream<Delay> longestFirst(List<Delay> delays) {
        return delays.stream().sorted(Comparator.comparingLong(Delay::nanos).reversed());
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "for %.1f s from second %.1f, %s", nanos / 1e9, from / 1e9, what);
    }
}
