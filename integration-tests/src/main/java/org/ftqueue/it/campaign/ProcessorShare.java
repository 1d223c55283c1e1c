package org.ftqueue.it.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Tells a slow cluster from a busy machine. All figures are CPU times in Linux's ticks.
 *
 * @param all  of all processors, used or not
 * @param idle the unused part
 * @param own  of this process and its children that have ended
 */
record ProcessorShare(long all, long idle, long own) {
    /** The kernel's own work for the run's disks and links counts as that of others, and stays below this. */
    private static final int BUSY_PERCENT = 25;

    /** Returns the figures until now. */
    static ProcessorShare now() throws IOException {
        return parse(Files.readAllLines(Path.of("/proc/stat")).get(0), Files.readString(Path.of("/proc/self/stat")));
    }

    /** Reads the first line of {@code /proc/stat}, and {@code /proc/self/stat}; proc(5) has their fields. */
    static ProcessorShare parse(String machine, String process) {
        String afterName = process.substring(process.lastIndexOf(')') + 2);
        return new ProcessorShare(sum(machine, 1, 9), sum(machine, 4, 6), sum(afterName, 11, 15));
    }

    private static long sum(String line, int from, int to) {
        return Arrays.stream(line.split(" +"), from, to)
                .mapToLong(Long::parseLong)
                .sum();
    }

    /** Returns a line on who had the processors since then. The run's nodes must have ended. */
    String since(ProcessorShare start) {
        long total = Math.max(1, all - start.all);
        long run = own - start.own;
        long othersPercent = 100 * Math.max(0, total - (idle - start.idle) - run) / total;
        return "the run had " + 100 * run / total + " % of the processors, and other work " + othersPercent + " %"
                + (othersPercent < BUSY_PERCENT ? "" : "; the bounds of 10 s are meant for an idle machine");
    }
}
