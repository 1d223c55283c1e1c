package org.ftqueue.shell.command.labs.causal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.lab.causal.record.RecordedRun;
import org.ftqueue.lab.causal.record.RunDiagram;
import org.ftqueue.lab.spacetime.ShiViz;
import org.ftqueue.lab.spacetime.SpaceTime;
import org.ftqueue.lab.spacetime.SpaceTimeHtml;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "diagram",
        description = {
            "Draw a recorded run as a space-time diagram in a self-contained HTML file.",
            "Each data centre and client has a timeline; arrows are writes, and bars are stalls.",
            "The run may still be in progress. Prints the name of the file."
        },
        footer = {
            "",
            "Examples:",
            "  ftq causal diagram",
            "  ftq causal diagram /tmp/run --out run.html --shiviz run.log"
        })
final class CausalDiagram extends ShellCommand {
    private static final String DEFAULT_FILE = "causal.html";
    /** Measured on runs of 5,000 to 20,000 short writes, each four events. */
    private static final long BYTES_PER_EVENT = 4 << 10;

    @Mixin
    private RecordArgument record;

    @Option(names = "--out", paramLabel = "FILE", description = "The file to write (default: " + DEFAULT_FILE + ").")
    private Path out;

    @Option(names = "--shiviz", paramLabel = "FILE", description = "Also write the run to this file as a ShiViz log.")
    private Path shiviz;

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        RecordedRun run = record.read(shell);
        Path file = out == null ? Path.of(DEFAULT_FILE) : out;
        SpaceTime diagram = RunDiagram.of(run, "Run '" + run.run() + "'");
        requireMemory(diagram.events().size(), Runtime.getRuntime().maxMemory());
        write(file, SpaceTimeHtml.of(diagram));
        if (shiviz != null) {
            StringBuilder text = new StringBuilder();
            ShiViz.write(diagram, text);
            write(shiviz, text.toString());
        }
        return shell.print(Result.one(Field.everywhere("file", file)));
    }

    /** At once, rather than after a minute of looking for room. */
    static void requireMemory(int events, long heapBytes) {
        long most = heapBytes / BYTES_PER_EVENT;
        if (events > most) {
            throw Failure.configuration("the run has " + events + " events, and a diagram of at most " + most
                    + " fits the " + (heapBytes >> 20)
                    + " MiB of memory that a command has; FTQ_CLI_OPTS=-Xmx2g gives it more");
        }
    }

    /** Puts a text into a file, whose directory must be there. */
    static void write(Path file, String text) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (!Files.isDirectory(directory)) {
            throw Failure.configuration("there is no directory " + directory + " to write to");
        }
        Failure.refuseDirectory(file);
        Files.writeString(file, text);
    }
}
