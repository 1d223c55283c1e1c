package org.ftqueue.shell.invocation;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.app.Programs;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.environment.NodeName;
import org.ftqueue.shell.environment.ShutdownHook;
import org.ftqueue.shell.load.Load;
import org.ftqueue.shell.local.TemporaryDirectory;
import org.ftqueue.shell.render.ErrorLines;
import org.jspecify.annotations.Nullable;

/**
 * What the commands of one script or prompt share, and what ends with it, also at a signal: the temporary cluster, the load, the
 * programs, and the node of the last fault. A script that {@code source} includes is part of the shell. Thread-safe.
 */
public final class ShellState {
    /** How long a signal lets the interrupted command report, before the cluster is removed under it. */
    private static final Duration TIME_TO_END = Duration.ofSeconds(3);

    private final Environment environment;
    private final ChaosSeeds seeds;
    private final Thread owner = Thread.currentThread();
    private final Thread hook = new Thread(this::onSignal, "end-of-shell");
    private final CountDownLatch ended = new CountDownLatch(1);
    private final ShellPrograms programs;
    private volatile boolean signalled;
    private boolean hooked;
    private @Nullable TemporaryDirectory temporary;
    private @Nullable Load load;
    private boolean loadOfPrompt;
    private @Nullable Victim last;
    private Fault.@Nullable Listener faults;

    /**
     * A node, member or data centre that was killed, paused or isolated.
     *
     * @param directory of its local cluster, group or run
     */
    public record Victim(Path directory, String id) {}

    /** Creates the state of the shell that the calling thread runs, and ends with {@link #end}. */
    public ShellState(Environment environment) {
        this(environment, new ChaosSeeds(OptionalLong.empty()));
    }

    /** Does the same for a test, whose runner chooses and reports the seeds. */
    public ShellState(Environment environment, ChaosSeeds seeds) {
        this.environment = environment;
        this.seeds = seeds;
        this.programs = new ShellPrograms(this, environment);
    }

    /** Returns the seeds of this shell's {@code chaos} commands. */
    public ChaosSeeds seeds() {
        return seeds;
    }

    /** Returns the programs that {@code app start} has started. */
    public Programs programs() {
        return programs.programs();
    }

    /**
     * Returns the working directory of this shell's programs. Call it before each start: from then on, they end with the shell.
     *
     * @param parent where temporary files belong
     * @param atPrompt whether a person starts the program, whose failure then does not change the shell's exit code
     */
    public synchronized Path programDirectory(Path parent, boolean atPrompt) throws IOException, InterruptedException {
        endAtSignal();
        return programs.directory(parent, atPrompt);
    }

    /**
     * Creates the directory of a temporary cluster, to which all later commands go. An earlier temporary cluster is removed, with
     * the programs and their files.
     *
     * @param parent where temporary files belong
     */
    public synchronized Path startTemporary(Path parent) throws IOException, InterruptedException {
        requireNoLoad();
        endAtSignal();
        TemporaryDirectory earlier = temporary;
        temporary = TemporaryDirectory.create(parent, "temporary");
        environment.state().useTemporary(temporary.root());
        if (earlier != null) {
            programs.reset();
            earlier.remove(false);
        }
        return temporary.root();
    }

    /** Throws a {@link Failure} if a load has yet to be checked. */
    public synchronized void requireNoLoad() {
        if (load != null) {
            throw Failure.usage("a load is running; end it with 'load check' first");
        }
    }

    /**
     * Takes over a load that has started.
     *
     * @param atPrompt whether a person has started it, who may leave without a check
     */
    public synchronized void keep(Load started, boolean atPrompt) {
        load = started;
        loadOfPrompt = atPrompt;
        endAtSignal();
    }

    /** Returns the load that has yet to be checked. Throws a {@link Failure} if there is none. */
    public synchronized Load load() {
        if (load == null) {
            throw Failure.usage("no load is running; 'load start' starts one, in the same script or prompt");
        }
        return load;
    }

    /** Forgets the load, which has ended with a verdict. */
    public synchronized void loadChecked() {
        load = null;
    }

    /** Tells this listener of all later faults and repairs, in place of an earlier listener. */
    public synchronized void tellFaults(Fault.Listener listener) {
        faults = listener;
    }

    /** Tells the load and the listener that a fault is about to begin. */
    public synchronized void beforeFault(Fault fault) {
        if (load != null) {
            load.fault(fault.text());
        }
        if (faults != null) {
            faults.began(fault);
        }
    }

    /** Tells the listener that these subjects no longer have a fault of this kind. */
    public synchronized void repaired(Fault.Kind kind, List<String> subjects) {
        if (faults != null) {
            faults.repaired(kind, subjects);
        }
    }

    /** Makes this the node that {@code last} names. */
    public synchronized void hit(Victim victim) {
        last = victim;
    }

    /**
     * Returns the node that {@code last} names in the cluster, group or run of this directory.
     *
     * @throws Failure if this shell's last fault was elsewhere, or it has caused none
     */
    String lastIn(Path directory) {
        return last().filter(victim -> victim.directory().equals(directory))
                .orElseThrow(ShellState::noLast)
                .id();
    }

    /** Returns the id of a member or data centre: the word itself, unless it is {@code last}. Throws as {@link #lastIn}. */
    public String resolveLast(String word, Path directory) {
        return word.equals(NodeName.Role.LAST.toString()) ? lastIn(directory) : word;
    }

    synchronized Optional<Victim> last() {
        return Optional.ofNullable(last);
    }

    static Failure noLast() {
        return Failure.usage("'last' is the node that this script or prompt has last killed, paused or isolated, and"
                + " there is none in this cluster; name the node by its id");
    }

    private void endAtSignal() {
        if (ended.getCount() == 0) {
            throw Failure.interrupted();
        }
        if (!hooked) {
            ShutdownHook.add(hook);
            hooked = true;
        }
    }

    private void onSignal() {
        signalled = true;
        owner.interrupt();
        try {
            if (!ended.await(TIME_TO_END.toMillis(), TimeUnit.MILLISECONDS)) {
                end(ExitCode.INTERRUPTED.code());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Stops the load and the programs, and removes the temporary cluster. Blocks, and ignores interrupts.
     *
     * @param code with which the commands have ended
     * @return the exit code of the shell
     */
    public synchronized int end(int code) {
        if (ended.getCount() == 0 || (load == null && temporary == null && !hooked)) {
            return code;
        }
        try {
            return removeTemporary(programs.end(stopLoad(signalled ? ExitCode.INTERRUPTED.code() : code)));
        } finally {
            ended.countDown();
            ShutdownHook.remove(hook);
        }
    }

    private int stopLoad(int code) {
        if (load == null) {
            return code;
        }
        if (!load.abandon(temporary == null)) {
            report("the load's queue may be left; 'ftq queue destroy --force " + ShellWord.operands(load.label())
                    + "' removes it");
        }
        if (code != 0) {
            return code;
        }
        report(loadOfPrompt ? "the load was stopped without a check" : "the script has ended without 'load check'");
        return loadOfPrompt ? code : ExitCode.REJECTED.code();
    }

    private int removeTemporary(int code) {
        boolean interrupted = false;
        try {
            while (temporary != null) {
                try {
                    if (temporary.remove(code != 0 && code != ExitCode.INTERRUPTED.code())) {
                        report("the temporary cluster is removed; its logs are kept in " + temporary.root());
                    }
                    temporary = null;
                } catch (InterruptedException again) {
                    interrupted = true;
                }
            }
            return code;
        } catch (IOException | Failure left) {
            Failure failure = Failures.of(left);
            report("the temporary cluster could not be removed: " + failure.getMessage());
            return code == 0 ? failure.code().code() : code;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void report(String line) {
        new ErrorLines(environment.err()).failure(line);
    }
}
