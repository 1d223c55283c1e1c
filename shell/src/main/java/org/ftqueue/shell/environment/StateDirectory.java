package org.ftqueue.shell.environment;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.shell.environment.KnownContexts.Known;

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

    private volatile Optional<Path> temporary = Optional.empty();

    public StateDirectory(Path path) {
        this.path = path;
        this.current = new KeptLine(path.resolve("current"));
        this.currentRun = new KeptLine(path.resolve("current-causal"));
        this.contexts = new KnownContexts(path, current);
    }

    static StateDirectory of(Map<String, String> variables) {
        String chosen = variables.getOrDefault("XDG_STATE_HOME", "");
        String home = variables.getOrDefault("HOME", System.getProperty("user.home"));
        Path base = chosen.isEmpty() ? Path.of(home, ".local", "state") : Path.of(chosen);
        StateDirectory state = new StateDirectory(base.resolve("ftqueue"));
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
     * The context that commands go to unless they, or a variable, name another cluster. It stays the same as long as this
     * process lives, whatever others start meanwhile.
     */
    public Optional<ClusterPlace> current() {
        if (temporary.isPresent()) {
            return temporary.map(ClusterPlace::of);
        }
        if (current.get()
                        .map(ClusterPlace::new)
                        .filter(ClusterPlace::isAddresses)
                        .isPresent()
                && !contexts.all().isEmpty()) {
            // The list has converted it, in this process or in another.
            current.reread();
        }
        Optional<ClusterPlace> place = current.get().map(ClusterPlace::new);
        if (place.filter(one -> one.directory().isEmpty() && one.context().isEmpty())
                .isPresent()) {
            throw damaged(current, "'ftq local start'");
        }
        return place;
    }

    /** What is current now stays current in this process. Otherwise that begins with the first question. */
    public void settle() {
        current.get();
        currentRun.get();
    }

    /** The directory of the current context or, while that has none, of the last that was current before. */
    public Optional<Path> currentDirectory() {
        return current()
                .flatMap(place -> place.directory()
                        .or(() -> lastDirectory)
                        .or(() -> contexts.before(place).stream()
                                .filter(any -> !ofTest)
                                .flatMap(known -> known.place().directory().stream())
                                .findFirst()));
    }

    public KnownContexts contexts() {
        return contexts;
    }

    /**
     * Keeps a copy of the context under this name, in place of an earlier one of the same cluster and identity. The current context
     * stays the same.
     *
     * @throws Failure if the name is not valid, or belongs to another cluster or identity
     */
    public void remember(String name, ContextFile context) {
        contexts.put(name, context);
    }

    /** Removes a context from the list, with its copy of a key. If it was the current one, none is afterwards. */
    public void forget(Known known) {
        replaceCurrent(known.place(), Optional.empty());
        contexts.forget(known);
    }

    /** Commands of this process and of later ones go there. */
    public void makeCurrent(Known known) {
        contexts.chosen(known);
        current.set(known.place().text());
        resolveForClients();
    }

    /**
     * As above, for the cluster in a directory.
     *
     * @param wish how to call it, if it has no name yet and no other context is called so
     */
    public Known makeCurrent(ClusterPlace directory, String wish) {
        Known known = contexts.add(directory, wish);
        makeCurrent(known);
        return known;
    }

    /** Commands of this shell go there, whatever the variables say. Other processes do not learn of it. */
    public void makeCurrentHere(ClusterPlace place) {
        lastDirectory = current.get().isPresent() ? currentDirectory() : Optional.empty();
        current.setHere(place.text());
        chosenHere = true;
    }

    private void resolveForClients() {
        ResolvedCluster.write(
                path.resolve("resolved"),
                current.stored().map(ClusterPlace::new).flatMap(ClusterPlace::directory));
    }

    /** Whether it is the current cluster of this process, and whether it is that of processes that begin now. */
    public boolean isCurrent(ClusterPlace place, boolean here) {
        return (here ? current.get() : current.stored()).equals(Optional.of(place.text()));
    }

    /** Where the one is the current cluster, the other one is afterwards; without another one, none is. */
    public void replaceCurrent(ClusterPlace before, Optional<ClusterPlace> after) {
        current.replace(before.text(), after.map(ClusterPlace::text));
        resolveForClients();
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
            throw damaged(currentRun, "'ftq causal local start'");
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

    private static Failure damaged(KeptLine line, String writer) {
        return Failure.configuration(
                line.file() + " does not name a directory; " + writer + " rewrites it, or remove it");
    }
}
