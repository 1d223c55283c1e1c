package org.ftqueue.it.check.progress;

import java.util.List;

/**
 * A time in which the run lacked CPU time, because other work filled the machine. It excuses slowness, and nothing else.
 *
 * @param from nanoseconds on the clock of the history; so is {@code to}
 */
public record CpuShortage(long from, long to) {
    /** Part of each verdict that is undecided because of a shortage. */
    public static final String EXCUSE = "the run lacked CPU time";

    /** Returns the nanoseconds between two moments that these shortages cover. They must not overlap each other. */
    public static long nanosWithin(List<CpuShortage> shortages, long from, long to) {
        return shortages.stream()
                .mapToLong(each -> Math.max(0, Math.min(to, each.to) - Math.max(from, each.from)))
                .sum();
    }

    /** Returns the two times, with a space between them. */
    @Override
    public String toString() {
        return from + " " + to;
    }

    /** Reads a line of {@link #toString}, or throws {@link IllegalArgumentException}. */
    public static CpuShortage parse(String line) {
        if (!line.matches("\\d{1,18} \\d{1,18}")) {
            throw new IllegalArgumentException("'" + line + "' is no shortage of CPU time");
        }
        String[] times = line.split(" ", -1);
        return new CpuShortage(Long.parseLong(times[0]), Long.parseLong(times[1]));
    }
}
