package org.ftqueue.shell.app;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.shell.app.ProgramListener.Cause;
import org.ftqueue.shell.app.Programs.State;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.local.IsolatedPrograms;
import org.ftqueue.shell.local.Watchdog;
import org.jspecify.annotations.Nullable;

/**
 * One named program over all its starts. It has exited when its first process has; the processes that are left then are killed.
 * Thread-safe: a fault and the handling of an exit exclude each other, so each exit has one cause.
 */
final class App {
    /** Keeps a program that fails at once from taking a whole CPU. */
    private static final Duration BEFORE_RESTART = Duration.ofMillis(500);

    private final String name;
    private final String mark;
    private final Launch launch;
    private final IsolatedPrograms isolation;
    private final Watchdog watchdog;
    private final Owner owner;
    private final OutputTail output;

    private @Nullable Execution running;
    private boolean paused;
    private boolean restartDue;
    private long lastPid;
    private OptionalInt lastCode = OptionalInt.empty();

    /** The shell's side. Its methods take no lock that is held during a call of an {@link App}. */
    interface Owner extends ProgramListener {
        /** Returns whether a program that fails is restarted. */
        boolean restartsFailed();

        /** Fails the script. */
        void failed(String name, String why);
    }

    /** Creates a program that does not run yet. All its processes inherit the {@code mark}. */
    App(String name, String mark, Launch launch, IsolatedPrograms isolation, Watchdog watchdog, Owner owner) {
        this.name = name;
        this.mark = mark;
        this.launch = launch;
        this.isolation = isolation;
        this.watchdog = watchdog;
        this.owner = owner;
        this.output = new OutputTail(line -> owner.printed(name, line));
    }

    /** Starts the program, which must not run. Returns its pid. */
    synchronized long start() throws IOException, InterruptedException {
        restartDue = false;
        Execution started = new Execution(launch.builder().redirectErrorStream(true), mark, watchdog);
        running = started;
        lastPid = started.process().pid();
        owner.started(name, lastPid);
        started.read(started.process().getInputStream(), output::read);
        DaemonThreads.start("program-exit", () -> watch(started));
        if (isolation.has(mark)) {
            // Until the nodes know the new pid, they recognise the program by its mark.
            isolation.add(mark, lastPid);
        }
        return lastPid;
    }

    private void watch(Execution execution) {
        try {
            execution.process().waitFor();
            noticeExit();
            if (isRestartDue()) {
                Thread.sleep(BEFORE_RESTART.toMillis());
                restartIfDue();
            }
        } catch (InterruptedException never) {
            Thread.currentThread().interrupt();
        }
    }

    /** Handles the exit of a program that has ended by itself, unless that was done. */
    synchronized void noticeExit() {
        Execution ended = running;
        if (ended == null || ended.process().isAlive()) {
            return;
        }
        int code = ended.process().exitValue();
        restartDue = code != 0 && owner.restartsFailed();
        Cause cause = code == 0 ? Cause.FINISHED : restartDue ? Cause.FAILED_AND_RESTARTS : Cause.FAILED;
        finish(ended, cause);
        if (cause == Cause.FAILED) {
            owner.failed(
                    name,
                    "the program '" + name + "' has exited by itself with code " + code
                            + launch.advice().map("; "::concat).orElse(""));
        }
    }

    private void finish(Execution execution, Cause cause) {
        int killed = execution.finish();
        if (killed > 0 && cause != Cause.COMMAND) {
            output.add("ftq: the program has exited, so its remaining processes were killed: " + killed);
        }
        running = null;
        paused = false;
        int code = execution.process().isAlive() ? -1 : execution.process().exitValue();
        lastCode = OptionalInt.of(code);
        owner.exited(name, code, cause);
    }

    private synchronized boolean isRestartDue() {
        return restartDue;
    }

    /** Starts the program now, if it has failed and waits for its restart. */
    synchronized void restartIfDue() throws InterruptedException {
        try {
            if (restartDue) {
                start();
            }
        } catch (IOException | Failure e) {
            owner.failed(name, "the program '" + name + "' could not be restarted: " + e.getMessage());
        }
    }

    /** Returns the execution for a fault. A due restart comes first, so that a fault does not depend on the moment of a failure. */
    private Execution target() throws InterruptedException {
        noticeExit();
        restartIfDue();
        if (running == null) {
            throw new Failure(ExitCode.REJECTED, name + " is not running; 'app restart " + name + "' starts it");
        }
        return running;
    }

    synchronized long kill() throws InterruptedException {
        finish(target(), Cause.COMMAND);
        return lastPid;
    }

    synchronized Programs.Stopped stop(Duration grace) throws IOException, InterruptedException {
        Execution execution = target();
        boolean inTime = execution.tree().terminate(grace, paused);
        finish(execution, Cause.COMMAND);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return new Programs.Stopped(lastPid, !inTime);
    }

    synchronized long pause() throws IOException, InterruptedException {
        Execution execution = target();
        paused = true;
        execution.tree().pause();
        return lastPid;
    }

    synchronized long resume() throws IOException, InterruptedException {
        target().tree().resume();
        paused = false;
        return lastPid;
    }

    synchronized long restart(Duration grace) throws IOException, InterruptedException {
        noticeExit();
        if (running != null) {
            stop(grace);
        }
        return start();
    }

    synchronized long isolate() throws IOException, InterruptedException {
        isolation.add(mark, lastPid);
        return lastPid;
    }

    synchronized void heal() throws IOException, InterruptedException {
        isolation.remove(mark::equals);
    }

    /** Kills the program for good, if it runs. */
    synchronized void end() {
        noticeExit();
        restartDue = false;
        if (running != null) {
            finish(running, Cause.COMMAND);
        }
    }

    synchronized State state() {
        noticeExit();
        if (running == null) {
            return restartDue ? State.RUNNING : State.DEAD;
        }
        return paused ? State.PAUSED : State.RUNNING;
    }

    synchronized Programs.Status status() throws IOException {
        State state = state();
        return new Programs.Status(
                name,
                state,
                running == null ? OptionalLong.empty() : OptionalLong.of(lastPid),
                state == State.DEAD ? lastCode : OptionalInt.empty(),
                isolation.has(mark));
    }

    List<String> output(int lines) {
        return output.last(lines);
    }
}
