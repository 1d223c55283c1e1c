package org.ftqueue.shell.command.work;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The processes of one run. On Linux these are the members of its session, the processes that inherited its {@link #MARK}, and the
 * descendants of both: a child may start a process group or session, clear its environment, or outlive its parent. Elsewhere they are
 * the descendants of the program. For one thread.
 */
final class ProcessTree {
    /** The variable whose value tells the runs of all workers apart. */
    static final String MARK = "FTQ_RUN";

    private static final long POLL_MILLIS = 20;
    private static final Path PROC = Path.of("/proc");

    /** Empty without a {@code /proc}, or with that of another pid namespace, whose numbers mean other processes. */
    private static final Optional<Status> SELF = Status.of(PROC.resolve("self"))
            .filter(self -> self.pid() == ProcessHandle.current().pid());

    private final ProcessHandle program;
    private final String markEntry;

    /** Remembered, since a descendant is none any more when its parent has ended. A handle never signals a reused pid. */
    private final Set<ProcessHandle> known = new HashSet<>();

    /** Another process has the pid of the program. So the program's session has ended, and one with that number is not of this run. */
    private boolean pidReused;

    /** The fields of {@code /proc/PID/stat} that matter here; see proc(5). */
    private record Status(long pid, boolean zombie, long parent, long session, long startTicks) {
        private static final int PARENT = 1;
        private static final int SESSION = 3;
        private static final int START = 19;

        static Optional<Status> of(Path directory) {
            String line = read(directory.resolve("stat"));
            // The name before it is in brackets, and may hold any character.
            String[] fields = line.substring(line.lastIndexOf(')') + 1).strip().split(" ", -1);
            return fields.length <= START
                    ? Optional.empty()
                    : Optional.of(new Status(
                            Long.parseLong(line.substring(0, line.indexOf(' '))),
                            fields[0].equals("Z"),
                            Long.parseLong(fields[PARENT]),
                            Long.parseLong(fields[SESSION]),
                            Long.parseLong(fields[START])));
        }
    }

    /** @param mark the program's value of {@link #MARK} */
    ProcessTree(ProcessHandle program, String mark) {
        this.program = program;
        this.markEntry = "\0" + MARK + "=" + mark + "\0";
        known.add(program);
    }

    /**
     * Sends SIGTERM to all of them, and SIGKILL to those that are left after the grace period or an interrupt. Returns when none runs,
     * or after a second grace period: a process of another user, or one that waits for a device, cannot be killed.
     */
    void end(Duration grace) {
        find();
        known.forEach(ProcessHandle::destroy);
        if (!awaitEnd(grace, process -> {})) {
            awaitEnd(grace, ProcessHandle::destroyForcibly);
        }
    }

    private boolean awaitEnd(Duration most, Consumer<ProcessHandle> eachTime) {
        long deadline = System.nanoTime() + most.toNanos();
        while (known.stream().anyMatch(ProcessTree::runs) || find()) {
            known.forEach(eachTime);
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException impatient) {
                return false;
            }
            find();
        }
        return true;
    }

    private static boolean runs(ProcessHandle process) {
        return process.isAlive()
                && (SELF.isEmpty()
                        || Status.of(PROC.resolve(Long.toString(process.pid())))
                                .filter(status -> !status.zombie())
                                .isPresent());
    }

    /** Adds the processes that were started since the last call; returns whether there were any. */
    private boolean find() {
        known.removeIf(process -> !process.isAlive());
        List<ProcessHandle> found = SELF.isPresent()
                ? inProc(SELF.get())
                : known.stream().flatMap(ProcessHandle::descendants).toList();
        return known.addAll(found);
    }

    private List<ProcessHandle> inProc(Status self) {
        pidReused |= !program.isAlive() && ProcessHandle.of(program.pid()).isPresent();
        Map<Long, List<Long>> children = new HashMap<>();
        List<Long> pending =
                new ArrayList<>(known.stream().map(ProcessHandle::pid).toList());
        try (DirectoryStream<Path> all = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (Path directory : all) {
                Status.of(directory)
                        .filter(status -> status.startTicks() >= self.startTicks())
                        .ifPresent(status -> {
                            children.computeIfAbsent(status.parent(), parent -> new ArrayList<>())
                                    .add(status.pid());
                            if ((status.session() == program.pid() && !pidReused) || isMarked(directory)) {
                                pending.add(status.pid());
                            }
                        });
            }
        } catch (IOException noListing) {
            return program.descendants().toList();
        }
        Set<Long> members = new HashSet<>();
        while (!pending.isEmpty()) {
            Long pid = pending.remove(pending.size() - 1);
            if (members.add(pid)) {
                pending.addAll(children.getOrDefault(pid, List.of()));
            }
        }
        return members.stream().map(ProcessHandle::of).flatMap(Optional::stream).toList();
    }

    private boolean isMarked(Path directory) {
        return ("\0" + read(directory.resolve("environ"))).contains(markEntry);
    }

    /** Returns nothing for a process that has ended, or is another user's. */
    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException goneOrForeign) {
            return "";
        }
    }
}
