package org.ftqueue.shell.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.ftqueue.env.SocketTable;
import org.ftqueue.shell.environment.StateDirectory;

/**
 * The processes of one run of a program. On Linux these are the members of its session, the processes that inherited its mark, and the
 * descendants of both: a child may start a process group or session, clear its environment, or outlive its parent. Elsewhere they are
 * the descendants of the program. Thread-safe.
 */
public final class ProcessTree {
    /** The variable whose value tells the runs of all workers apart. */
    public static final String RUN_MARK = "FTQ_RUN";

    /** The same for the programs of {@code app} and {@code run}. It is another variable, since such a program can be a worker. */
    public static final String APP_MARK = StateDirectory.APP_VARIABLE;

    /** Begins all marks of this process. The time tells it from a later process with the same pid. */
    public static final String MARKS = ProcessHandle.current().pid() + "-" + System.currentTimeMillis() + "-";

    private static final AtomicLong MARKED = new AtomicLong();

    private static final long POLL_MILLIS = 20;
    private static final String SOCKET = "socket:[";
    private static final Path PROC = Path.of("/proc");

    /** Empty without a {@code /proc}, or with that of another pid namespace, whose numbers mean other processes. */
    private static final Optional<Status> SELF = Status.of(PROC.resolve("self"))
            .filter(self -> self.pid() == ProcessHandle.current().pid());

    private final long programPid;
    private final Optional<ProcessHandle> program;
    private final String markEntry;

    /** Processes that are older than the one that has started the program need no look. */
    private final long sinceTicks;

    /** Remembered, since a descendant is none any more when its parent has ended. A handle never signals a reused pid. */
    private final Set<ProcessHandle> known = new LinkedHashSet<>();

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

    /** Creates the tree of a program that this process has started, with {@code mark} as the value of {@code variable}. */
    public ProcessTree(ProcessHandle program, String variable, String mark) {
        this(
                program.pid(),
                Optional.of(program),
                variable,
                mark,
                SELF.map(Status::startTicks).orElse(0L));
    }

    private ProcessTree(long pid, Optional<ProcessHandle> program, String variable, String mark, long sinceTicks) {
        this.programPid = pid;
        this.program = program;
        this.markEntry = "\0" + variable + "=" + mark + "\0";
        this.sinceTicks = sinceTicks;
        program.ifPresent(known::add);
    }

    /** Returns a mark that no other program has. */
    public static String newMark() {
        return MARKS + MARKED.incrementAndGet();
    }

    /** Returns whether {@link #socketsOfApp} works on this system. */
    static boolean seesSockets() {
        return SELF.isPresent() && !SocketTable.files().isEmpty();
    }

    /** Returns the inodes of the open sockets of a program that another {@code ftq} has started; none if that one has ended. */
    static Set<Long> socketsOfApp(long pid, String mark) {
        Optional<Status> shell = Status.of(PROC.resolve(mark.substring(0, mark.indexOf('-'))));
        Set<Long> sockets = new HashSet<>();
        if (shell.isPresent()) {
            boolean isChild = Status.of(PROC.resolve(Long.toString(pid)))
                    .filter(status -> status.parent() == shell.get().pid())
                    .isPresent();
            ProcessTree tree = new ProcessTree(
                    pid,
                    ProcessHandle.of(pid).filter(any -> isChild),
                    APP_MARK,
                    mark,
                    shell.get().startTicks());
            tree.find();
            tree.known.forEach(process -> addSockets(process, sockets));
        }
        return sockets;
    }

    private static void addSockets(ProcessHandle process, Set<Long> sockets) {
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(PROC.resolve(process.pid() + "/fd"))) {
            for (Path descriptor : descriptors) {
                String target = linkTarget(descriptor);
                if (target.startsWith(SOCKET)) {
                    sockets.add(Long.parseLong(target, SOCKET.length(), target.length() - 1, 10));
                }
            }
        } catch (IOException | DirectoryIteratorException ended) {
            // It has no sockets any more.
        }
    }

    private static String linkTarget(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closed) {
            return "";
        }
    }

    /**
     * Sends SIGTERM to all of them, and SIGKILL to those that are left after the grace period or an interrupt. Returns when none runs,
     * or after a second grace period: a process of another user, or one that waits for a device, cannot be killed.
     */
    public synchronized void end(Duration grace) {
        find();
        known.forEach(ProcessHandle::destroy);
        if (!awaitEnd(grace, process -> {})) {
            awaitEnd(grace, ProcessHandle::destroyForcibly);
        }
    }

    /**
     * Sends SIGTERM to all of them. Returns whether all have exited within the grace period. An interrupt ends the wait, and stays set.
     *
     * @param paused whether they need SIGCONT to handle the signal
     */
    public synchronized boolean terminate(Duration grace, boolean paused) throws IOException, InterruptedException {
        find();
        known.forEach(ProcessHandle::destroy);
        if (paused) {
            resume();
        }
        long deadline = System.nanoTime() + grace.toNanos();
        boolean ended = awaitEnd(grace, process -> {});
        if (!ended && System.nanoTime() - deadline < 0) {
            Thread.currentThread().interrupt();
        }
        return ended;
    }

    /** Sends SIGKILL to all of them, the program first, and waits as {@link #end} does, also after an interrupt. Returns how many ran. */
    public synchronized int kill() {
        find();
        int running = (int) known.stream().filter(ProcessTree::runs).count();
        boolean interrupted = Thread.interrupted();
        if (running > 0) {
            awaitEnd(LocalProcess.GRACE, ProcessHandle::destroyForcibly);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return running;
    }

    /** Sends SIGSTOP to all of them, also to those that are started meanwhile, and returns when they stand still. */
    public synchronized void pause() throws IOException, InterruptedException {
        find();
        do {
            LocalProcess.Signal.STOP.sendTo(pids());
        } while (find());
    }

    /** Sends SIGCONT to all of them. */
    public synchronized void resume() throws IOException, InterruptedException {
        find();
        LocalProcess.Signal.CONT.sendTo(pids());
    }

    private List<Long> pids() {
        return known.stream().map(ProcessHandle::pid).toList();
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
                ? inProc()
                : known.stream().flatMap(ProcessHandle::descendants).toList();
        return known.addAll(found);
    }

    private List<ProcessHandle> inProc() {
        pidReused |= program.filter(ProcessHandle::isAlive).isEmpty()
                && ProcessHandle.of(programPid).isPresent();
        Map<Long, List<Long>> children = new HashMap<>();
        List<Long> pending = new ArrayList<>(pids());
        try (DirectoryStream<Path> all = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (Path directory : all) {
                Status.of(directory)
                        .filter(status -> status.startTicks() >= sinceTicks)
                        .ifPresent(status -> {
                            children.computeIfAbsent(status.parent(), parent -> new ArrayList<>())
                                    .add(status.pid());
                            if ((status.session() == programPid && !pidReused) || isMarked(directory)) {
                                pending.add(status.pid());
                            }
                        });
            }
        } catch (IOException noListing) {
            return program.stream().flatMap(ProcessHandle::descendants).toList();
        }
        Set<Long> members = new TreeSet<>();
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
