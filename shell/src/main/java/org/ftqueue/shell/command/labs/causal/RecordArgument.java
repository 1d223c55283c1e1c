package org.ftqueue.shell.command.labs.causal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.lab.causal.record.RecordedRun;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import picocli.CommandLine.Parameters;

/** {@code DIR}: where data centres have written down what happened; the current run if none is given. */
final class RecordArgument {
    @Parameters(
            paramLabel = "DIR",
            arity = "0..1",
            description = "Directory of the run, as given by --dir when it started (default: the current run).")
    private Path directory;

    RecordedRun read(Invocation shell) throws IOException {
        RunOption.refuseConnect(shell);
        if (directory != null && shell.options().directory().isPresent()) {
            throw Failure.usage("DIR and --dir are given; use only one of them");
        }
        Path root = directory == null ? RunOption.local(shell).root() : directory;
        if (!Files.isDirectory(root)) {
            throw Failure.configuration(root + ": there is no such directory");
        }
        return RecordedRun.read(root);
    }
}
