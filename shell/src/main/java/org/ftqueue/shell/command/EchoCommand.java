package org.ftqueue.shell.command;

import java.util.List;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** {@code echo}: a line of text among the results of a script. */
@Command(
        name = "echo",
        description = "Print a line of text on standard output.",
        footer = {"", "Examples:", "  echo 'Jobs left:'; queue size jobs"})
final class EchoCommand extends ReadingCommand {
    @Parameters(arity = "0..*", paramLabel = "TEXT", description = "Words to print, separated by spaces.")
    private List<String> words = List.of();

    /** Makes words such as {@code ---} text. */
    @Override
    public void addOptions(CommandSpec command) {
        command.parser().unmatchedOptionsArePositionalParams(true).stopAtPositional(true);
    }

    @Override
    protected ExitCode run(Invocation shell) {
        shell.output().tell(String.join(" ", words));
        return ExitCode.APPLIED;
    }
}
