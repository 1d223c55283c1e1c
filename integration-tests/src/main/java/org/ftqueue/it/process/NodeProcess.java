package org.ftqueue.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** One node, as a process of its own or an {@link EmbeddedNode}. Not thread-safe; every method returns when its effect is there. */
final class NodeProcess {
    private static final int SIGNAL_SECONDS = 10;
    private static final int END_SECONDS = 60;
    private static final int LINES_OF_LOG_IN_MESSAGES = 15;

    private final Launcher launcher;
    private final Path log;
    private final List<String> unexpectedExits = new ArrayList<>();
    private Process process;
    private volatile State state = State.DOWN;

    /** Empty after SIGTERM. */
    private volatile Optional<NodeStart> start = Optional.empty();

    /** What the harness did to it last. */
    enum State {
        DOWN,
        RUNNING,
        PAUSED,
        ENDED
    }

    /** Starts one run of a node, with further arguments. */
    interface Launcher {
        Process launch(List<String> arguments) throws IOException;
    }

    /** @param log standard output and standard error of every run are appended to it */
    NodeProcess(List<String> command, Path log) {
        this(arguments -> launch(command, arguments, log), log);
    }

    NodeProcess(Launcher launcher, Path log) {
        this.launcher = launcher;
        this.log = log;
    }

    private static Process launch(List<String> command, List<String> arguments, Path log) throws IOException {
        List<String> line = new ArrayList<>(command);
        line.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        // What the person who runs the tests has set must not change what is tested.
        builder.environment()
                .keySet()
                .removeIf(name ->
                        name.startsWith("FTQ_") || name.startsWith("JAVA_TOOL") || name.endsWith("JAVA_OPTIONS"));
        long logged = log.toFile().length();
        if (!RestartPriority.ON || logged == 0 || !command.contains("node")) {
            return builder.start();
        }
        builder.command().addAll(0, RestartPriority.RAISE);
        Process process = builder.start();
        RestartPriority.lowerWhen(new NodeStart(process, log, logged)::isUp, process);
        return process;
    }

    synchronized void start(String... furtherArguments) {
        expect(State.DOWN);
        try {
            long logged = log.toFile().length();
            process = launcher.launch(List.of(furtherArguments));
            start = Optional.of(new NodeStart(process, log, logged));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        state = State.RUNNING;
    }

    /** SIGTERM: the node ends in its own order. */
    synchronized void terminate() {
        beginTermination();
        join();
        if (process.exitValue() != 0) {
            unexpectedExits.add("exited with code " + process.exitValue() + " after SIGTERM:\n" + endOfLog());
        }
        state = State.DOWN;
    }

    /** Sends SIGTERM and returns at once; {@link #awaitEnd} must follow. */
    synchronized void beginTermination() {
        expect(State.RUNNING);
        exitByItself().ifPresent(unexpectedExits::add);
        start = Optional.empty();
        process.destroy();
    }

    /** SIGKILL: the node has no chance to write or say anything. */
    synchronized void kill() {
        requireProcess();
        destroy();
    }

    /** @throws IllegalStateException if the node runs in this JVM */
    private void requireProcess() {
        if (process instanceof EmbeddedNode) {
            throw new IllegalStateException(
                    "a node in the test's JVM has no signals, id or output of its own; use a cluster of processes");
        }
    }

    private void destroy() {
        if (process != null) {
            exitByItself().ifPresent(unexpectedExits::add);
            process.destroyForcibly();
            join();
        }
        state = State.DOWN;
    }

    /** Waits until the process has ended by itself. Its exit code. */
    int awaitEnd() {
        try {
            if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
                // What its threads do goes to its log, and that is kept.
                signal("QUIT");
                throw new IllegalStateException(
                        "process " + process.pid() + " does not end; the end of " + log + ":\n" + endOfLog());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a node was to end", e);
        }
        synchronized (this) {
            state = State.DOWN;
        }
        return process.exitValue();
    }

    /** SIGSTOP. */
    synchronized void pause() {
        expect(State.RUNNING);
        signal("STOP");
        // On a busy machine, the other threads go on until the one that gets the signal has a processor.
        Awaitility.await("the pause of process " + process.pid())
                .atMost(SIGNAL_SECONDS, TimeUnit.SECONDS)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .pollInSameThread()
                .until(this::hasStopped);
        state = State.PAUSED;
    }

    /** Also true if the process has ended, or if the system cannot tell. */
    private boolean hasStopped() {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            return "TtZ".indexOf(stat.charAt(stat.lastIndexOf(')') + 2)) >= 0;
        } catch (IOException noSuchFile) {
            return true;
        }
    }

    /** SIGCONT. */
    synchronized void resume() {
        expect(State.PAUSED);
        signal("CONT");
        state = State.RUNNING;
    }

    /** SIGKILL, and it is not started again. */
    synchronized void end() {
        destroy();
        state = State.ENDED;
    }

    synchronized State state() {
        return state;
    }

    /** Returns whether it has finished starting, and is not paused, stopping or gone. Does not wait for the other methods. */
    boolean isUp() {
        return state == State.RUNNING && start.filter(NodeStart::isUp).isPresent();
    }

    /** See {@link NodeStart#finish}. */
    void finishStart() {
        start.ifPresent(NodeStart::finish);
    }

    synchronized boolean hasExited() {
        return !process.isAlive();
    }

    long pid() {
        requireProcess();
        return process.pid();
    }

    /** @throws IllegalStateException if the process ended although nobody killed it */
    synchronized void assertNotDead() {
        if (state != State.DOWN && !process.isAlive()) {
            throw new IllegalStateException("node process " + process.pid() + " ended by itself with code "
                    + process.exitValue() + "; the end of " + log + ":\n" + endOfLog());
        }
    }

    /** Describes each exit that the test did not ask for, including those that a later signal would hide. */
    synchronized List<String> unexpectedExits() {
        return Stream.concat(unexpectedExits.stream(), exitByItself().stream()).toList();
    }

    private Optional<String> exitByItself() {
        return (state == State.RUNNING || state == State.PAUSED) && !process.isAlive()
                ? Optional.of("exited by itself with code " + process.exitValue() + ":\n" + endOfLog())
                : Optional.empty();
    }

    /** @throws IllegalStateException if it is in another state */
    synchronized void expect(State expected) {
        if (state != expected) {
            throw new IllegalStateException("the node is " + state + ", not " + expected);
        }
    }

    private void signal(String name) {
        requireProcess();
        try {
            Process kill = new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start();
            if (!kill.waitFor(SIGNAL_SECONDS, TimeUnit.SECONDS) || kill.exitValue() != 0) {
                throw new IllegalStateException("cannot send SIG" + name + " to process " + process.pid());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while sending SIG" + name, e);
        }
    }

    private void join() {
        try {
            if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException("process " + process.pid() + " does not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a node was being killed", e);
        }
    }

    private String endOfLog() {
        try {
            List<String> lines = Files.readAllLines(log);
            return String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_OF_LOG_IN_MESSAGES), lines.size()));
        } catch (IOException e) {
            return "(cannot be read: " + e.getMessage() + ")";
        }
    }
}
