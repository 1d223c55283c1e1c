package org.ftqueue.it.bench;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The CPU time of some JVMs on Linux, and the part of it that their compilers have used, in clock ticks. */
public record CompilerTime(long allTicks, long compilerTicks) {
    /** The places of user time among the fields after the name. System time follows each. */
    private static final int OWN = 11;

    private static final int OF_CHILDREN = 13;

    /** Reads the times of these running processes, with those of their ended children. */
    public static CompilerTime of(List<Long> pids) throws IOException {
        long all = 0;
        long compilers = 0;
        for (long pid : pids) {
            Path process = Path.of("/proc", Long.toString(pid));
            String stat = Files.readString(process.resolve("stat"));
            all += ticks(stat, OWN) + ticks(stat, OF_CHILDREN);
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(process.resolve("task"))) {
                for (Path thread : threads) {
                    compilers += ticksIfCompiler(thread);
                }
            }
        }
        return new CompilerTime(all, compilers);
    }

    /** Returns the compilers' share of the CPU time since an earlier reading, up to 1. */
    double shareSince(CompilerTime earlier) {
        return (double) (compilerTicks - earlier.compilerTicks) / Math.max(1, allTicks - earlier.allTicks);
    }

    private static long ticksIfCompiler(Path thread) {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            // Linux cuts the name "C2 CompilerThread0".
            return stat.contains(" CompilerThre)") ? ticks(stat, OWN) : 0;
        } catch (IOException ended) {
            return 0;
        }
    }

    private static long ticks(String stat, int field) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return Long.parseLong(fields[field]) + Long.parseLong(fields[field + 1]);
    }
}
