package org.ftqueue.shell.command.labs.sequencer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.ftqueue.lab.spacetime.SpaceTime;
import org.ftqueue.lab.spacetime.SpaceTimeHtml;
import org.ftqueue.lab.spacetime.SpaceTimeSvg;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ftq sequencer diagram}: records a short run and draws it. */
@Command(
        name = "diagram",
        description = {
            "Record a short run with a lost datagram, and draw it as a space-time diagram.",
            "Starts its own three members on loopback, pushes three items, and drops one datagram.",
            "The diagram shows the turns, the gap, the negative acknowledgement and the repair.",
            "To watch a member of a running group instead, start it with --trace.",
            "Prints the name of the file."
        },
        footer = {"", "Examples:", "  ftq sequencer diagram", "  ftq sequencer diagram --out run.svg"})
final class SequencerDiagram extends ShellCommand {
    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "The file to write: a picture if its name ends with .svg, otherwise an HTML page"
                    + " (default: sequencer.html).")
    private Path out = Path.of("sequencer.html");

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        Failure.refuseDirectory(out);
        Path directory = out.toAbsolutePath().getParent();
        if (directory != null && !Files.isDirectory(directory)) {
            throw Failure.configuration("there is no directory " + directory + " to write to");
        }
        LossExperiment.Run run = LossExperiment.run(shell.deadline());
        SpaceTime diagram = RunPicture.of(run);
        boolean picture = out.toString().toLowerCase(Locale.ROOT).endsWith(".svg");
        Files.writeString(
                out, picture ? SpaceTimeSvg.of(diagram) : SpaceTimeHtml.of(diagram, RunPicture.explanation(run)));
        return shell.print(Result.one(Field.everywhere("file", out)));
    }
}
