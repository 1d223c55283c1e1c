package org.ftqueue.it.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Tells a slow cluster from a busy machine. All figures are CPU times in Linux's ticks.
 *
 * @param all  of all processors, used or not
 * @param idle the unused part
 * @param own  of this process and all its descendants
 */
record ProcessorShare(long all, long idle, long own) {
    /** The kernel's own work for the run's disks and links counts as that of others, and stays below this. */
    private static final int BUSY_PERCENT = 25;

    /** With this much idle time, the run could have had more. */
    private static final int SPARE_PERCENT = 10;

    /** Returns the figures until now. */
    static ProcessorShare now() throws IOException {
        List<ProcessHandle> descendants = ProcessHandle.current().descendants().toList();
        List<String> processes = new ArrayList<>(List.of(Files.readString(Path.of("/proc/self/stat"))));
        for (ProcessHandle process : descendants) {
            try {
                processes.add(Files.readString(Path.of("/proc/" + process.pid() + "/stat")));
            } catch (IOException ended) {
                // Its time has passed to its parent.
            }
        }
        return parse(Files.readAllLines(Path.of("/proc/stat")).get(0), processes);
    }

    /** Reads the first line of {@code /proc/stat}, and the {@code stat} of each own process; proc(5) has their fields. */
    static ProcessorShare parse(String machine, List<String> processes) {
        long own = processes.stream()
                .mapToLong(process -> sum(process.substring(process.lastIndexOf(')') + 2), 11, 15))
                .sum();
        return new ProcessorShare(sum(machine, 1, 9), sum(machine, 4, 6), own);
    }

    private static long sum(String line, int from, int to) {
        return Arrays.stream(line.split(" +"), from, to)
                .mapToLong(Long::parseLong)
                .sum();
    }

    /** Returns whether the processors were full since then, and not by the run alone. */
    boolean isShortSince(ProcessorShare start) {
        return percent(idle - start.idle, start) < SPARE_PERCENT && othersPercent(start) >= BUSY_PERCENT;
    }

    /** Returns a line on who had the processors since then. */
    String since(ProcessorShare start) {
        return "the run had " + percent(own - start.own, start) + " % of the processors, and other work "
                + othersPercent(start) + " %";
    }

    private long othersPercent(ProcessorShare start) {
        return percent(Math.max(0, all - start.all - (idle - start.idle) - (own - start.own)), start);
    }

    private long percent(long ticks, ProcessorShare start) {
        return 100 * ticks / Math.max(1, all - start.all);
    }
}
