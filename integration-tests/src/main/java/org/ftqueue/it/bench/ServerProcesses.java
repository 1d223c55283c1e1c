package org.ftqueue.it.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** What the kernel counts of servers, whatever system they belong to. */
final class ServerProcesses {
    private static final long KIBIBYTE = 1024;
    private static final int SECTOR_BYTES = 512;
    private static final int NAME = 2;
    private static final int SECTORS_WRITTEN = 9;

    private ServerProcesses() {}

    /**
     * Bytes that reached the disks of this machine, also what nobody forced to them. What the kernel counts for a process is no
     * measure: it takes a page of 2 MiB for written when 4 KiB of it were.
     */
    static long writtenBytes() throws IOException, InterruptedException {
        new ProcessBuilder("sync").start().waitFor();
        try (Stream<String> devices = Files.lines(Path.of("/proc/diskstats"))) {
            return devices.map(line -> line.strip().split("\\s+"))
                    .filter(device -> Files.exists(Path.of("/sys/block", device[NAME], "device")))
                    .mapToLong(device -> Long.parseLong(device[SECTORS_WRITTEN]) * SECTOR_BYTES)
                    .sum();
        }
    }

    /** Memory that the process has now, in bytes. */
    static long residentBytes(long pid) throws IOException {
        return statusBytes(pid, "VmRSS:");
    }

    /** The most memory that the process has had, in bytes; 0 if it is gone. */
    static long peakResidentBytes(long pid) throws IOException {
        try {
            return statusBytes(pid, "VmHWM:");
        } catch (NoSuchFileException gone) {
            return 0;
        }
    }

    private static long statusBytes(long pid, String name) throws IOException {
        try (Stream<String> figures = Files.lines(Path.of("/proc", Long.toString(pid), "status"))) {
            return figures.filter(line -> line.startsWith(name))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * KIBIBYTE)
                    .sum();
        }
    }
}
