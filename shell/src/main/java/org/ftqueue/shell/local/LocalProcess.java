package org.ftqueue.shell.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.SearchPath;

/**
 * The process of one node or member on this machine. A pid is believed only if that process was started for this
 * directory and id, so a pid that the system gave to somebody else is never signalled.
 *
 * @param words words of its command line that no process of another directory or id has
 */
public record LocalProcess(Path pidFile, Path log, List<String> words) {
    /** Between asking a process to end and ending it. */
    public static final Duration GRACE = Duration.ofSeconds(10);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

    private static final char ENDED = 'Z';
    private static final char GONE = 'X';

    public LocalProcess {
        words = List.copyOf(words);
    }

    /** What the system says of it. */
    public enum State {
        RUNNING,
        PAUSED,
        DEAD;

        @Override
        public String toString() {
            return name().toLowerCase(java.util.Locale.ROOT);
        }
    }

    /** What can be sent to it. */
    public enum Signal {
        TERM,
        KILL,
        STOP,
        CONT;

        /** Sends it to these processes, and returns whether all have got it. After SIGSTOP, waits until they stand still. */
        boolean sendTo(List<Long> pids) throws IOException, InterruptedException {
            // The shell's own kill: the program of that name is not installed everywhere, and Java knows two signals.
            List<String> command = new ArrayList<>(List.of("sh", "-c", "kill -s \"$0\" \"$@\"", name()));
            pids.forEach(pid -> command.add(pid.toString()));
            int code = ChildProcesses.builder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
            if (this == STOP && (code == 0 || pids.size() > 1)) {
                for (long pid : pids) {
                    awaitStopped(pid);
                }
            }
            return code == 0;
        }
    }

    /** The pid, if the process exists; one that was killed exists as long as one of its threads waits for a disk. */
    public OptionalLong pid() {
        try {
            long pid = Long.parseLong(Files.readString(pidFile).strip());
            return isOurs(pid) || isEnding(pid) ? OptionalLong.of(pid) : OptionalLong.empty();
        } catch (IOException | NumberFormatException none) {
            return OptionalLong.empty();
        }
    }

    public State state() {
        OptionalLong pid = pid();
        if (pid.isEmpty()) {
            return State.DEAD;
        }
        return isStopped(pid.getAsLong()) ? State.PAUSED : State.RUNNING;
    }

    /**
     * Returns when the process exists, which says nothing about what it does.
     *
     * @param arguments of {@code ftq}
     */
    Process start(List<String> arguments, Predicate<String> isSetting, Environment environment) throws IOException {
        Path home = environment
                .home()
                .orElseThrow(() -> Failure.configuration("processes are started by the distribution's bin/ftq only"));
        List<String> command = new ArrayList<>();
        if (SearchPath.has("setsid", environment)) {
            // A session of its own: Ctrl-C in the terminal is for the command, not for what it started.
            command.add("setsid");
        }
        command.add(home.resolve("bin").resolve("ftq").toString());
        command.addAll(arguments);
        Files.createDirectories(pidFile.getParent());
        ProcessBuilder builder = ChildProcesses.builder(command)
                .redirectInput(Path.of("/dev/null").toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().put("FTQ_PROFILE", "local");
        // What is meant for another cluster must not reach this one: its file alone says where its data and ports are.
        builder.environment().keySet().removeIf(isSetting);
        if (TemporaryDirectory.holds(pidFile)) {
            Lifeline.attach(builder);
        }
        Process process = builder.start();
        Files.writeString(pidFile, process.pid() + "\n");
        return process;
    }

    /**
     * The end of its log, for a failure that tells why it ended.
     *
     * @param name of the node or member
     */
    Failure ended(String name, Process process) throws IOException {
        String last = LogTail.of(log, 1).stream()
                .findFirst()
                .map(line -> line.replaceFirst("^ftq: ", ""))
                .orElse("its log is empty");
        return Failure.configuration(name + " exited with code " + process.exitValue() + ": " + last + "; see " + log);
    }

    /**
     * Ends those that run: politely, and after the grace period without asking. Returns them.
     *
     * @throws Failure if some run on, because they are those of another user or a thread of theirs waits for a disk
     */
    static List<LocalProcess> stop(List<LocalProcess> processes) throws IOException, InterruptedException {
        List<LocalProcess> running = processes.stream()
                .filter(process -> process.state() != State.DEAD)
                .toList();
        List<LocalProcess> ending = new ArrayList<>();
        for (LocalProcess process : running) {
            if (process.send(Signal.TERM)) {
                ending.add(process);
            }
            // A paused process hears nothing.
            process.send(Signal.CONT);
        }
        long deadlineNanos = System.nanoTime() + GRACE.toNanos();
        for (LocalProcess process : ending) {
            if (!process.awaitDead(deadlineNanos)) {
                process.send(Signal.KILL);
                process.awaitDead(System.nanoTime() + GRACE.toNanos());
            }
        }
        List<LocalProcess> left =
                running.stream().filter(process -> !ending.contains(process)).toList();
        if (!left.isEmpty()) {
            throw notAllowed(left);
        }
        List<LocalProcess> waiting =
                ending.stream().filter(process -> process.state() != State.DEAD).toList();
        if (!waiting.isEmpty()) {
            throw new Failure(
                    ExitCode.UNAVAILABLE,
                    waiting.stream().map(LocalProcess::named).collect(Collectors.joining(", "))
                            + " was killed but has not exited yet: a disk that it writes to does not answer");
        }
        return running;
    }

    /** What to say when {@link #send} was not allowed. */
    public static Failure notAllowed(List<LocalProcess> processes) {
        String them = processes.stream().map(LocalProcess::owned).collect(Collectors.joining(", "));
        return new Failure(ExitCode.REJECTED, "not allowed: " + them + "; run this as that user, or as the superuser");
    }

    /** {@code n1 (pid 4711) is a process of root}. */
    private String owned() {
        OptionalLong pid = pid();
        String owner = pid.stream()
                .boxed()
                .flatMap(number -> ProcessHandle.of(number).stream())
                .flatMap(handle -> handle.info().user().stream())
                .findFirst()
                .orElse("another user");
        return named() + " is a process of " + owner;
    }

    /** {@code n1 (pid 4711)}. */
    private String named() {
        return pidFile.getParent().getFileName() + " (pid " + pid().orElse(-1) + ")";
    }

    /** Returns false if this user may not do that. Does nothing if there is no process. */
    public boolean send(Signal signal) throws IOException, InterruptedException {
        OptionalLong pid = pid();
        if (pid.isEmpty()) {
            return true;
        }
        // It also fails if the process has ended meanwhile.
        return signal.sendTo(List.of(pid.getAsLong())) || !pid().equals(pid);
    }

    /** On a busy machine, a process answers further requests until one of its threads has taken the signal. */
    private static void awaitStopped(long pid) throws InterruptedException {
        Path proc = Path.of("/proc", Long.toString(pid));
        long deadlineNanos = System.nanoTime() + GRACE.toNanos();
        while ("RS".indexOf(threadState(proc)) >= 0 && System.nanoTime() < deadlineNanos) {
            TimeUnit.MILLISECONDS.sleep(1);
        }
    }

    /** Returns whether it was gone in time. */
    public boolean awaitDead(long deadlineNanos) throws InterruptedException {
        while (state() != State.DEAD) {
            if (System.nanoTime() > deadlineNanos) {
                return false;
            }
            TimeUnit.NANOSECONDS.sleep(BETWEEN_LOOKS.toNanos());
        }
        return true;
    }

    private boolean isOurs(long pid) {
        List<String> line = commandLine(pid);
        return line.containsAll(words) || (line.equals(List.of("")) && isLivingChild(pid));
    }

    /** A process that was just started has no command line during each {@code exec}. */
    private static boolean isLivingChild(long pid) {
        return threadState(Path.of("/proc", Long.toString(pid))) != ENDED
                && ProcessHandle.of(pid)
                        .flatMap(ProcessHandle::parent)
                        .filter(ProcessHandle.current()::equals)
                        .isPresent();
    }

    /** Empty for a process that is gone, dying or somebody else's. */
    private static List<String> commandLine(long pid) {
        Path proc = Path.of("/proc", Long.toString(pid), "cmdline");
        try {
            return List.of(new String(Files.readAllBytes(proc), StandardCharsets.UTF_8).split("\0"));
        } catch (IOException noProc) {
            return ProcessHandle.of(pid)
                    .flatMap(handle -> handle.info().arguments())
                    .map(List::of)
                    .orElse(List.of());
        }
    }

    private static boolean isStopped(long pid) {
        return "Tt".indexOf(threadState(Path.of("/proc", Long.toString(pid)))) >= 0;
    }

    /** Killed, and its command line is gone already, but a thread of it cannot end before the system lets it. */
    private static boolean isEnding(long pid) {
        Path proc = Path.of("/proc", Long.toString(pid));
        if (threadState(proc) != ENDED) {
            return false;
        }
        try (Stream<Path> threads = Files.list(proc.resolve("task"))) {
            return threads.map(LocalProcess::threadState).anyMatch(state -> state != ENDED && state != GONE);
        } catch (IOException | UncheckedIOException gone) {
            return false;
        }
    }

    private static char threadState(Path thread) {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            // It stands behind the name, which is in parentheses and may contain anything.
            return stat.charAt(stat.lastIndexOf(')') + 2);
        } catch (IOException | IndexOutOfBoundsException gone) {
            return GONE;
        }
    }
}
