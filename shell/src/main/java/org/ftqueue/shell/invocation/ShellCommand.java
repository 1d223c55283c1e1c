package org.ftqueue.shell.invocation;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.ftqueue.shell.environment.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command: its fields are its words, {@link #run} does the work. Failures are thrown, never printed here. */
public abstract class ShellCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** The root of the tree of commands, which knows the line that is being run. */
    public interface Root {
        Invocation invocation();

        /** Returns the absolute path of the file that the line stands in; empty for any other line. */
        Optional<Path> script();
    }

    /** Adds the options that no field declares. Called once, before parsing. */
    public void addOptions(CommandSpec command) {}

    /**
     * Returns a refusal that says how to write either meaning, if the parsed line is probably not what was meant. A check of a script
     * calls it too, so it reads no file and no cluster.
     *
     * @param examined the words of the line before {@code --}
     */
    public Optional<String> likelyMistake(List<String> examined) {
        return Optional.empty();
    }

    /** Returns the declaration of this command, with its place in the tree. */
    protected final CommandSpec spec() {
        return spec;
    }

    /** Returns the absolute path of the file that this command stands in; empty if it stands in none. */
    protected final Optional<Path> script() {
        return ((Root) spec.root().userObject()).script();
    }

    /** Returns what the process tells its caller. */
    protected abstract ExitCode run(Invocation shell) throws Exception;

    @Override
    public final Integer call() throws Exception {
        return run(((Root) spec.root().userObject()).invocation()).code();
    }
}
