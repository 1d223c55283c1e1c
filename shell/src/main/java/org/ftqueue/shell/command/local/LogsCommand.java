package org.ftqueue.shell.command.local;

import java.io.IOException;
import java.util.List;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import picocli.CommandLine.Option;

/** The end of the log of one process of this machine. */
public abstract class LogsCommand extends ReadingCommand {
    @Option(
            names = "-n",
            paramLabel = "LINES",
            defaultValue = "50",
            description = "Number of lines to show (default: 50).")
    private int lines;

    protected abstract List<String> tail(Invocation shell, int count) throws IOException;

    @Override
    protected final ExitCode run(Invocation shell) throws IOException {
        if (lines < 1) {
            throw Failure.usage("-n " + lines + ": at least one line");
        }
        tail(shell, lines).forEach(shell.output()::tell);
        return ExitCode.APPLIED;
    }
}
