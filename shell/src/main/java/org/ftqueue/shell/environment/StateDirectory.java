package org.ftqueue.shell.environment;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.internal.env.UserState;

/** Where the shell keeps what outlives a command: {@code ${XDG_STATE_HOME:-~/.local/state}/ftqueue}. */
public final class StateDirectory {
    /** Gives a program that {@code ftq work} runs the directory of its shell's temporary cluster. */
    public static final String TEMPORARY_VARIABLE = "FTQ_TEMPORARY_DIR";

    /** Is set for a program of {@code app start} or {@code run}. An {@code ftq} in it is a part of the test. */
    public static final String APP_VARIABLE = "FTQ_APP";

    private final Path path;
    private final KeptLine current;
    private final KeptLine currentRun;
    private final KnownContexts contexts;
    private volatile boolean chosenHere;
    private volatile boolean ofTest;

    /** The last cluster of this machine that was current in this shell before it chose a context without a directory. */
    private volatile Optional<Path> lastDirectory = Optional.empty();

    /** The directory of the current context when it became current here. Another process may give its name to another cluster. */
    private final Map<String, Optional<Path>> pinned = new ConcurrentHashMap<>();

    private volatile Optional<Path> temporary = Optional.empty();

    public StateDirectory(Path path) {
        this.path = path;
        this.current = new KeptLine(path.resolve("current"));
        this.currentRun = new KeptLine(path.resolve("current-causal"));
        this.contexts = new KnownContexts(path, current);
    }

    static StateDirectory of(Map<String, String> variables) {
        StateDirectory state = new StateDirectory(UserState.directory(variables));
        if (variables.containsKey(APP_VARIABLE)) {
            state.beginTest();
        }
        String temporary = variables.getOrDefault(TEMPORARY_VARIABLE, "");
        if (!temporary.isEmpty()) {
            state.useTemporary(Path.of(temporary));
        }
        return state;
    }

    public Path path() {
        return path;
    }

    /** Hides the user's current cluster and run, so that a test has only what it starts or names. */
    void beginTest() {
        ofTest = true;
        current.ignoreFile();
        currentRun.ignoreFile();
    }

    /** Throws a {@link Failure} in a test. Call it when nothing names a cluster, before a default directory is used. */
    public void requireNoTest() {
        if (ofTest) {
            throw Failure.usage(
                    "a test does not use your current cluster or FTQ_CONNECT; begin the script with 'local start"
                            + " --temporary', or give 'ftq test' a cluster with --context, --dir or --connect");
        }
    }

    /** Returns this default directory for a command that names no other. Throws as {@link #requireNoTest}. */
    public Path unlessTest(Path usual) {
        requireNoTest();
        return usual;
    }

    /** Where {@code ftq local start} puts a cluster if nothing else is said. */
    public Path defaultCluster() {
        return path.resolve("local");
    }

    /** Where {@code ftq sequencer local start} puts a group if nothing else is said. */
    public Path defaultGroup() {
        return path.resolve("sequencer");
    }

    /** Where {@code ftq causal local start} puts a run if nothing else is said. */
    public Path defaultRun() {
        return path.resolve("causal");
    }

    /**
     * Returns the name of the context that commands go to unless they, a variable or a {@linkplain #temporary temporary cluster} name
     * another one. It stays the same as long as this process lives, whatever others start meanwhile.
     */
    public Optional<String> current() {
        if (current.get().filter(ContextFile.NAME.asMatchPredicate().negate()).isPresent()) {
            contexts.convertOlderState();
            current.reread();
            if (current.get()
                    .filter(ContextFile.NAME.asMatchPredicate().negate())
                    .isPresent()) {
                throw damaged(current, "a context", "'ftq local start'");
            }
        }
        return current.get();
    }

    /** What is current now stays current in this process. Otherwise that begins with the first question. */
    public void settle() {
        currentRun.get();
        try {
            current().ifPresent(this::directoryOfCurrent);
        } catch (Failure unusable) {
            // A command that needs the current context reports it.
        }
    }

    /** Returns the directory that the current context, which has this name, had when it became current in this process. */
    Optional<Path> directoryOfCurrent(String name) {
        return pinned.computeIfAbsent(name, contexts::directoryOf);
    }

    private void pin(String name) {
        pinned.clear();
        pinned.put(name, contexts.directoryOf(name));
    }

    /** The directory of the current context or, while that has none, of the last that was current before. */
    public Optional<Path> currentDirectory() {
        return temporary.or(() -> current()
                .flatMap(name -> directoryOfCurrent(name)
                        .or(() -> lastDirectory)
                        .or(() -> contexts.before(name).stream()
                                .filter(any -> !ofTest)
                                .flatMap(other -> contexts.directoryOf(other).stream())
                                .findFirst())));
    }

    public KnownContexts contexts() {
        return contexts;
    }

    /** Commands of this process and of later ones go there. */
    public void makeCurrent(String name) {
        contexts.chosen(name);
        current.set(name);
        pin(name);
    }

    /** Commands of this shell go there, whatever the variables say. Other processes do not learn of it. */
    public void makeCurrentHere(String name) {
        lastDirectory = current.get().isPresent() ? currentDirectory() : Optional.empty();
        current.setHere(name);
        pin(name);
        chosenHere = true;
    }

    /** Whether it is the current context of this process, and whether it is that of processes that begin now. */
    public boolean isCurrent(String name, boolean here) {
        return (here ? current.get() : current.stored()).equals(Optional.of(name));
    }

    /** Where the one is the current context, the other one is afterwards. */
    public void replaceCurrent(String before, String after) {
        current.replace(before, Optional.of(after));
    }

    /** Whether the current cluster was chosen in this process, which counts more than the variables. */
    boolean chosenHere() {
        return chosenHere || temporary.isPresent();
    }

    /** The directory of the run of data centres that was started last; a cluster may be current beside it. */
    public Optional<Path> currentRun() {
        try {
            return temporary.or(() -> currentRun.get().map(Path::of));
        } catch (InvalidPathException notAPath) {
            throw damaged(currentRun, "a directory", "'ftq causal local start'");
        }
    }

    public void setCurrentRun(Path run) {
        if (temporary.isEmpty()) {
            currentRun.set(run.toString());
        }
    }

    /** Makes this directory the current cluster and run for the rest of this shell. Other shells do not learn of it. */
    public void useTemporary(Path directory) {
        temporary = Optional.of(directory);
    }

    /** Returns the directory of this shell's temporary cluster, group or run. */
    public Optional<Path> temporary() {
        return temporary;
    }

    private static Failure damaged(KeptLine line, String what, String writer) {
        return Failure.configuration(
                line.file() + " does not name " + what + "; " + writer + " rewrites it, or remove it");
    }
}
