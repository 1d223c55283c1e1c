package org.ftqueue.shell.invocation;

import java.util.concurrent.Callable;
import org.ftqueue.shell.environment.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A word that only leads to commands; alone it shows them. */
public abstract class CommandGroup implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Completes the declaration of a subcommand that several groups share. Called once for each subcommand, before parsing. */
    public void adopt(CommandSpec subcommand) {}

    @Override
    public final Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        return ExitCode.USAGE.code();
    }
}
