package org.ftqueue.harness;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Adds up the CPU time of all processes that this JVM starts, and counts the JVMs among them. A JVM that lives only between two
 * readings is not counted, but its CPU time is. It sees other processes only on Linux: {@link ProcessHandle#descendants} reads every
 * process of the machine in each call, which would slow the tests down. Thread-safe.
 */
final class ProcessMeter {
    private static final int MILLIS_PER_TICK = 10;

    private final long self = ProcessHandle.current().pid();
    private final Map<Long, Stat> descendants = new HashMap<>();
    private final Set<Long> strangers = new HashSet<>();
    private final Set<Long> jvms = new HashSet<>();
    /** The last CPU time of processes that outlived their parents, such as the nodes of {@code ftq local start}. */
    private final Map<Long, Long> orphanTicks = new HashMap<>();

    /** Totals since the start of this JVM. */
    record Reading(long ownMillis, long childMillis, int jvms) {}

    /** Fields of {@code /proc/PID/stat}; see proc(5). */
    private record Stat(boolean java, long parent, long ownTicks, long exitedChildTicks) {
        static Optional<Stat> of(long pid) {
            try {
                String line = Files.readString(Path.of("/proc/" + pid + "/stat"));
                String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ", 16);
                return Optional.of(new Stat(
                        line.contains("(java)"),
                        Long.parseLong(fields[1]),
                        Long.parseLong(fields[11]) + Long.parseLong(fields[12]),
                        Long.parseLong(fields[13]) + Long.parseLong(fields[14])));
            } catch (IOException | IndexOutOfBoundsException exited) {
                return Optional.empty();
            }
        }
    }

    synchronized Reading read() {
        sample();
        long ticks = Stat.of(self).map(Stat::exitedChildTicks).orElse(0L)
                + orphanTicks.values().stream().mapToLong(Long::longValue).sum()
                + descendants.values().stream()
                        .filter(stat -> isOurs(stat.parent()))
                        .mapToLong(stat -> stat.ownTicks() + stat.exitedChildTicks())
                        .sum();
        Duration own = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
        return new Reading(own.toMillis(), ticks * MILLIS_PER_TICK, jvms.size());
    }

    /** Looks for new processes, parents first. */
    synchronized void sample() {
        Set<Long> alive = new TreeSet<>();
        for (String name : Objects.requireNonNullElse(new File("/proc").list(), new String[0])) {
            if (Character.isDigit(name.charAt(0))) {
                alive.add(Long.valueOf(name));
            }
        }
        strangers.retainAll(alive);
        descendants.keySet().retainAll(alive);
        alive.removeAll(strangers);
        alive.forEach(pid -> Stat.of(pid).ifPresent(stat -> note(pid, stat)));
    }

    private void note(long pid, Stat stat) {
        if (!isOurs(stat.parent())) {
            if (!descendants.containsKey(pid)) {
                strangers.add(pid);
                return;
            }
            orphanTicks.put(pid, stat.ownTicks() + stat.exitedChildTicks());
        }
        descendants.put(pid, stat);
        if (stat.java()) {
            jvms.add(pid);
        }
    }

    private boolean isOurs(long pid) {
        return pid == self || descendants.containsKey(pid);
    }
}
