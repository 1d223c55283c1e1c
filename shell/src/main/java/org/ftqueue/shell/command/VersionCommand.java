package org.ftqueue.shell.command;

import org.ftqueue.shell.command.support.Versions;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import picocli.CommandLine.Command;

@Command(
        name = "version",
        description = {
            "Print the version of FTQueue.",
            "JSON and CSV also show the Ratis and Java versions and the operating system.",
            "'ftq --version' is the same."
        },
        footer = {"", "Examples:", "  ftq version", "  ftq version -o json"})
final class VersionCommand extends ReadingCommand {
    @Override
    protected ExitCode run(Invocation shell) {
        return shell.print(Versions.result(shell.environment()));
    }
}
