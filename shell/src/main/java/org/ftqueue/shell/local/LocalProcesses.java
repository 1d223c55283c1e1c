package org.ftqueue.shell.local;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;

/**
 * Processes of this machine that belong together and share a directory: the nodes of a cluster, for example.
 *
 * @param <I> what identifies one of them
 */
public abstract class LocalProcesses<I> {
    /** For an answer of one of them, which is not far. The first connection with TLS takes a while on a busy machine. */
    protected static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    /** Several JVMs start at once, perhaps on a small machine that has other things to do. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration BETWEEN_PROBES = Duration.ofMillis(50);

    private final TargetKind kind;
    private final String noun;
    private final Path root;

    /** @param noun what one of them is called, such as "node" */
    protected LocalProcesses(TargetKind kind, String noun, Path root) {
        this.kind = kind;
        this.noun = noun;
        this.root = root;
    }

    /** The path by which processes are recognised, without symbolic links. It need not exist. */
    public static Path resolved(Path directory) throws IOException {
        return Files.exists(directory) ? directory.toRealPath() : directory.toAbsolutePath();
    }

    /** The same for a directory that is made if there is none. */
    public static Path created(Path directory) throws IOException {
        Files.createDirectories(directory);
        return directory.toRealPath();
    }

    public final String noun() {
        return noun;
    }

    public final Path root() {
        return root;
    }

    /** Of all, in their order. */
    public abstract List<I> ids();

    public abstract LocalProcess process(I id);

    /** As messages have it. */
    public String name(I id) {
        return noun + " " + id;
    }

    /** Returns the {@link #name} of each. */
    public final List<String> names(Collection<I> some) {
        return some.stream().map(this::name).toList();
    }

    /** Returns the arguments of {@code ftq} that run one of them. */
    protected abstract List<String> arguments(I id);

    /** Returns whether an environment variable would override their configuration file. They do not inherit such a variable. */
    protected boolean isSetting(String variable) {
        return ClusterConfigFile.isVariable(variable);
    }

    /** Those whose processes exist. */
    public final List<I> running() {
        return ids().stream()
                .filter(id -> process(id).state() != LocalProcess.State.DEAD)
                .toList();
    }

    /** The last lines of what one of them has logged. */
    public final List<String> logTail(I id, int lines) throws IOException {
        return LogTail.of(process(id).log(), lines);
    }

    /** Starts those that have no process, and returns them. */
    public final Map<I, Process> startDead(List<I> ids, Environment environment) throws IOException {
        return startDead(ids, List.of(), environment);
    }

    /** Does the same, with more arguments for each. */
    protected final Map<I, Process> startDead(List<I> ids, List<String> more, Environment environment)
            throws IOException {
        try (FileChannel channel = FileChannel.open(lockFile(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            if (lock == null) {
                throw busy();
            }
            Map<I, Process> started = new LinkedHashMap<>();
            for (I id : ids) {
                if (process(id).state() == LocalProcess.State.DEAD) {
                    List<String> all =
                            Stream.concat(arguments(id).stream(), more.stream()).toList();
                    started.put(id, process(id).start(all, this::isSetting, environment));
                }
            }
            return started;
        }
    }

    /** Returns the file that a command locks while it starts them, or changes their faults. */
    final Path lockFile() {
        return root.resolve("lock");
    }

    /** Returns the error for a start while another command starts some of them. */
    protected final Failure busy() {
        return Failure.configuration("another '" + kind.localCommand() + "' is starting " + noun + "s in " + root);
    }

    /** Stops one of them if it runs, and starts it again. Does not wait until it answers. */
    public final Process restart(I id, Environment environment) throws IOException, InterruptedException {
        stop(List.of(id));
        Process started = startDead(List.of(id), environment).get(id);
        if (started == null) {
            throw new Failure(ExitCode.REJECTED, name(id) + " was started by another command at the same time");
        }
        return started;
    }

    /** Looks for what is awaited; when time is up, it may be content with less. */
    protected interface Look<V> {
        Optional<V> at(boolean late) throws IOException;
    }

    /**
     * Looks again and again until what is awaited is there.
     *
     * @param missing what to say if it does not come in time
     * @param more    and what to say of it then
     * @throws Failure if it does not come in time, or one of the processes ends
     */
    protected final <V> V await(Map<I, Process> started, Look<V> look, String missing, Supplier<String> more)
            throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            for (Map.Entry<I, Process> one : started.entrySet()) {
                if (!one.getValue().isAlive()) {
                    throw ended(one.getKey(), one.getValue());
                }
            }
            boolean late = System.nanoTime() > deadlineNanos;
            Optional<V> found = look.at(late);
            if (found.isPresent()) {
                return found.get();
            }
            if (late) {
                throw new Failure(
                        ExitCode.UNAVAILABLE, missing + " after " + PATIENCE.toSeconds() + " s; " + more.get());
            }
            TimeUnit.NANOSECONDS.sleep(BETWEEN_PROBES.toNanos());
        }
    }

    /** Returns the error for a started process that has exited. */
    Failure ended(I id, Process process) throws IOException {
        return process(id).ended(name(id), process);
    }

    /** For {@link #await}. */
    protected final String whereLogsAre() {
        return "the logs are in " + root;
    }

    /** Ends all processes, and returns those that were running. */
    public final List<I> stop() throws IOException, InterruptedException {
        return stop(ids());
    }

    /** Ends processes: first with SIGTERM, and those that are left after a while with SIGKILL. Returns those that were running. */
    public final List<I> stop(List<I> some) throws IOException, InterruptedException {
        List<LocalProcess> stopped =
                LocalProcess.stop(some.stream().map(this::process).toList());
        return some.stream().filter(id -> stopped.contains(process(id))).toList();
    }
}
