package org.ftqueue.shell.app;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.local.IsolatedPrograms;
import org.ftqueue.shell.local.Launcher;
import org.ftqueue.shell.local.LocalProcess;
import org.ftqueue.shell.local.ProcessTree;
import org.ftqueue.shell.local.Watchdog;
import org.jspecify.annotations.Nullable;

/**
 * The programs of one script or prompt. Faults print nothing, block until they hold, and throw a {@link Failure} for an unknown name.
 * Those that send a signal also throw one if the program does not run. Thread-safe.
 */
public final class Programs {
    /** The number of lines that are kept of each program. */
    public static final int KEPT_LINES = OutputTail.MAX_LINES;

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);

    private final Environment environment;
    private final Faults faults;
    private final Events events = new Events();

    /** Guarded by this, as the next two. In the order of their first starts. */
    private final Map<String, App> apps = new LinkedHashMap<>();

    private final List<Execution> runs = new ArrayList<>();
    private @Nullable Watchdog watchdog;

    /** The state of a program's processes. One that waits for its automatic restart counts as running. */
    public enum State {
        RUNNING,
        PAUSED,
        DEAD;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A program at one moment.
     *
     * @param code with which it has exited, if it is dead
     */
    public record Status(String name, State state, OptionalLong pid, OptionalInt code, boolean isolated) {}

    /**
     * A program that was stopped.
     *
     * @param killed whether it got SIGKILL, because it had not exited in time
     */
    public record Stopped(long pid, boolean killed) {}

    /** What a fault does to a program. */
    public enum Effect {
        DOWN,
        PAUSED,
        ISOLATED
    }

    /** Hears of the faults, on the thread that causes or repairs them. */
    public interface Faults {
        /** Is called before a fault begins; {@code text} is its command, such as {@code app kill worker}. */
        void before(Effect effect, String name, String text);

        /** Is called after a repair, also for a program that had no such fault. */
        void repaired(Effect effect, String name);
    }

    /** Creates an empty set. */
    public Programs(Environment environment, Faults faults) {
        this.environment = environment;
        this.faults = faults;
    }

    /** Adds a listener for all programs, also for those that start later. */
    public void listen(ProgramListener listener) {
        events.listeners.add(listener);
    }

    /** Removes a listener. */
    public void stopListening(ProgramListener listener) {
        events.listeners.remove(listener);
    }

    /** Returns the names of all programs, also of dead ones, in the order of their first starts. */
    public synchronized List<String> names() {
        return List.copyOf(apps.keySet());
    }

    /**
     * Starts a program in the background, and returns its pid. It replaces a dead one of the same name.
     *
     * @param isolation of the program's cluster
     */
    public long start(String name, Launch launch, IsolatedPrograms isolation) throws IOException, InterruptedException {
        long pid = add(name, launch, isolation);
        faults.repaired(Effect.DOWN, name);
        faults.repaired(Effect.ISOLATED, name);
        return pid;
    }

    private synchronized long add(String name, Launch launch, IsolatedPrograms isolation)
            throws IOException, InterruptedException {
        App before = apps.get(name);
        if (before != null) {
            if (before.state() != State.DEAD) {
                throw new Failure(
                        ExitCode.REJECTED,
                        name + " is already running; choose another name, or use 'app restart " + name + "'");
            }
            before.heal();
        }
        App app = new App(name, ProcessTree.newMark(), launch, isolation, watchdog(), events);
        apps.put(name, app);
        return app.start();
    }

    /**
     * Runs a program to its end, and returns its exit code; empty if the time is up. Nothing of it runs afterwards, whatever this throws.
     *
     * @throws Failure if a program in the background fails meanwhile
     */
    public OptionalInt run(Launch launch, Duration timeout, OutputStream out, OutputStream err)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        Execution run = begin(launch);
        try {
            run.read(run.process().getInputStream(), from -> from.transferTo(out));
            run.read(run.process().getErrorStream(), from -> from.transferTo(err));
            while (!run.process().waitFor(BETWEEN_LOOKS.toMillis(), TimeUnit.MILLISECONDS)) {
                requireNoFailure();
                if (Duration.ofNanos(System.nanoTime() - startNanos).compareTo(timeout) >= 0) {
                    return OptionalInt.empty();
                }
            }
            return OptionalInt.of(run.process().exitValue());
        } finally {
            finish(run);
            out.flush();
        }
    }

    private synchronized Execution begin(Launch launch) throws IOException {
        Execution run = new Execution(launch.builder(), ProcessTree.newMark(), watchdog());
        runs.add(run);
        return run;
    }

    private synchronized void finish(Execution run) {
        if (runs.remove(run)) {
            run.finish();
        }
    }

    private Watchdog watchdog() throws IOException {
        if (watchdog == null) {
            watchdog = Launcher.hasSessions(environment) ? Watchdog.ofApps() : Watchdog.none();
        }
        return watchdog;
    }

    /** Sends SIGKILL to a program and its children, and waits until they have exited. Returns the pid. */
    public long kill(String name) throws InterruptedException {
        return hit(Effect.DOWN, "kill", name).kill();
    }

    /** Sends SIGTERM to a program and its children, and SIGKILL to those that are left after 10 seconds. */
    public Stopped stop(String name) throws IOException, InterruptedException {
        return stop(name, LocalProcess.GRACE);
    }

    /** Does the same with another grace period. */
    public Stopped stop(String name, Duration grace) throws IOException, InterruptedException {
        return hit(Effect.DOWN, "stop", name).stop(grace);
    }

    /** Sends SIGSTOP to a program and its children. Returns the pid. */
    public long pause(String name) throws IOException, InterruptedException {
        return hit(Effect.PAUSED, "pause", name).pause();
    }

    /** Sends SIGCONT to a program and its children. Returns the pid. */
    public long resume(String name) throws IOException, InterruptedException {
        long pid = app(name).resume();
        faults.repaired(Effect.PAUSED, name);
        return pid;
    }

    /** Stops a program if it runs, and starts it again. An isolated program stays isolated. Returns the new pid. */
    public long restart(String name) throws IOException, InterruptedException {
        return restart(name, LocalProcess.GRACE);
    }

    /** Does the same with another grace period for the stop. */
    public long restart(String name, Duration grace) throws IOException, InterruptedException {
        long pid = hit(Effect.DOWN, "restart", name).restart(grace);
        faults.repaired(Effect.DOWN, name);
        return pid;
    }

    /** Cuts a running or dead program off from all nodes, until {@link #heal} or {@code local heal}. Returns its last pid. */
    public long isolate(String name) throws IOException, InterruptedException {
        return hit(Effect.ISOLATED, "isolate", name).isolate();
    }

    /** Ends the isolation of all programs. */
    public void heal() throws IOException, InterruptedException {
        for (String name : names()) {
            app(name).heal();
            faults.repaired(Effect.ISOLATED, name);
        }
    }

    /** Returns the state of a program's processes. */
    public State state(String name) {
        return app(name).state();
    }

    /** Returns the state of a program. Reads files. */
    public Status status(String name) throws IOException {
        return app(name).status();
    }

    /** Returns the last lines of a program's standard output and error, over all its starts. */
    public List<String> output(String name, int lines) {
        return app(name).output(lines);
    }

    /**
     * Chooses whether a program that exits by itself with an error is restarted after half a second, or fails the script. When this is
     * switched off, the restarts that are due happen at once.
     */
    public void restartFailed(boolean restart) throws InterruptedException {
        all().forEach(App::noticeExit);
        events.restarts = restart;
        for (App app : all()) {
            app.restartIfDue();
        }
    }

    /** Returns the message for each program that has ever failed without an automatic restart, by its name. */
    public Map<String, String> failures() {
        return new TreeMap<>(events.failed);
    }

    /** Returns the messages for the failures that were not taken yet. The shell reports them after each command. */
    public List<String> takeFailures() {
        List<String> taken = new ArrayList<>();
        for (String next = events.untold.poll(); next != null; next = events.untold.poll()) {
            taken.add(next);
        }
        return taken;
    }

    /** Throws a {@link Failure} if a program's failure was not taken yet. A command that waits calls this in each round. */
    public void requireNoFailure() {
        String failure = events.untold.peek();
        if (failure != null) {
            throw new Failure(ExitCode.REJECTED, failure);
        }
    }

    /** Removes the programs, which have ended, from the files of their nodes. Unlike {@link #heal}, this is no repair. */
    public void removeIsolation() throws IOException, InterruptedException {
        for (App app : all()) {
            app.heal();
        }
    }

    /** Kills all programs, and waits until they have exited. Their names and output stay until {@link #forget}. */
    public synchronized void end() {
        apps.values().forEach(App::end);
        List.copyOf(runs).forEach(this::finish);
        if (watchdog != null) {
            watchdog.closeAndWait();
            watchdog = null;
        }
    }

    /** Forgets the programs, which have ended. */
    public synchronized void forget() {
        apps.clear();
    }

    private App hit(Effect effect, String verb, String name) {
        App app = app(name);
        faults.before(effect, name, "app " + verb + " " + name);
        return app;
    }

    private synchronized List<App> all() {
        return List.copyOf(apps.values());
    }

    private synchronized App app(String name) {
        App app = apps.get(name);
        if (app == null) {
            throw Failure.usage("there is no program '" + name + "'; "
                    + (apps.isEmpty()
                            ? "'app start NAME -- PROGRAM' starts one, in the same script or prompt"
                            : "there are " + String.join(", ", apps.keySet())));
        }
        return app;
    }

    private static final class Events implements App.Owner {
        private final List<ProgramListener> listeners = new CopyOnWriteArrayList<>();
        private final Queue<String> untold = new ConcurrentLinkedQueue<>();
        private final Map<String, String> failed = new ConcurrentHashMap<>();
        private volatile boolean restarts;

        @Override
        public boolean restartsFailed() {
            return restarts;
        }

        @Override
        public void failed(String name, String why) {
            failed.putIfAbsent(name, why);
            untold.add(why);
        }

        @Override
        public void started(String name, long pid) {
            listeners.forEach(listener -> listener.started(name, pid));
        }

        @Override
        public void printed(String name, String line) {
            listeners.forEach(listener -> listener.printed(name, line));
        }

        @Override
        public void exited(String name, int code, Cause cause) {
            listeners.forEach(listener -> listener.exited(name, code, cause));
        }
    }
}
