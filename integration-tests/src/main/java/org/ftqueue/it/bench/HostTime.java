package org.ftqueue.it.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/** Clock ticks of all CPUs on Linux: all, those that this machine wanted, and those of them that its host gave to others. */
record HostTime(long allTicks, long wantedTicks, long withheldTicks) {
    static HostTime now() throws IOException {
        // user, nice, system, idle, iowait, irq, softirq, steal
        long[] ticks = Stream.of(
                        Files.readAllLines(Path.of("/proc/stat")).get(0).split(" +"))
                .skip(1)
                .limit(8)
                .mapToLong(Long::parseLong)
                .toArray();
        long all = Arrays.stream(ticks).sum();
        return new HostTime(all, all - ticks[3] - ticks[4], ticks[7]);
    }

    double percentBusySince(HostTime earlier) {
        return 100.0 * (wantedTicks - earlier.wantedTicks) / Math.max(1, allTicks - earlier.allTicks);
    }

    double percentWithheldSince(HostTime earlier) {
        return 100.0 * (withheldTicks - earlier.withheldTicks) / Math.max(1, wantedTicks - earlier.wantedTicks);
    }
}
