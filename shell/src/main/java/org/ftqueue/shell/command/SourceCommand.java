package org.ftqueue.shell.command;

import java.io.IOException;
import java.nio.file.Path;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.Invocation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code source}: runs a script inside the shell or another script. */
@Command(
        name = "source",
        description = {
            "Run the commands in a file, as 'ftq -f FILE' does.",
            "They share this shell's cluster and chat login. 'quit' ends only the file."
        },
        footer = {"", "Examples:", "  source setup.ftq", "  source setup.ftq --from-line 12"})
@SuppressWarnings("NullAway.Init") // Picocli sets the fields.
final class SourceCommand extends NestingCommand implements Trait.RunsScript {
    @Parameters(paramLabel = "FILE", description = "The script, relative to the working directory.")
    private Path file;

    @Option(names = "--from-line", paramLabel = "N", description = "Skip the lines before line N.")
    private long fromLine = 1;

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        return ExitCode.ofNode(root().context().runFile(root(), file, fromLine));
    }
}
