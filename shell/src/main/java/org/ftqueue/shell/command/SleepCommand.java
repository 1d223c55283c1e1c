package org.ftqueue.shell.command;

import java.time.Duration;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code sleep}: a pause in a script. */
@Command(
        name = "sleep",
        description = "Wait before the next command of a script.",
        footer = {"", "Examples:", "  sleep 2", "  ftq -e 'local kill leader; sleep 500ms; status'"})
final class SleepCommand extends ShellCommand {
    @Parameters(paramLabel = "DURATION", description = "Seconds, or a duration such as 500ms.")
    private Duration pause = Duration.ZERO;

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        Thread.sleep(pause.toMillis());
        return ExitCode.APPLIED;
    }
}
