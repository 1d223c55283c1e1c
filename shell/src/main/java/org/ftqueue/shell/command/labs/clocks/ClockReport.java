package org.ftqueue.shell.command.labs.clocks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.lab.clock.log.Series;
import org.ftqueue.lab.clock.report.Reports;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "report",
        description = {
            "Regenerate the report of a run, an experiment or a sweep from its logs.",
            "DIR is the output directory of 'ftq clocks run', 'experiment' or 'sweep'. A truncated log is",
            "reported as far as it goes, even if it ends in the middle of a line."
        },
        footer = {"", "Examples:", "  ftq clocks report clocks-1", "  ftq clocks report clocks-1 -o json"})
final class ClockReport extends ShellCommand {
    @Parameters(index = "0", paramLabel = "DIR", description = "The directory that was given as --out.")
    private Path directory;

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw Failure.configuration(directory + ": no such directory; 'ftq clocks run' makes one");
        }
        List<Series> made = read();
        if (made.isEmpty() && !Files.exists(directory.resolve(Reports.SWEEP))) {
            throw Failure.configuration(
                    directory + " holds no run: there is no run.yaml, no NAME/run-1/run.yaml and no sweep.csv in it");
        }
        if (made.size() == 1 && made.get(0).name().isEmpty()) {
            shell.print(ClockTables.machines(made.get(0).runs().get(0), directory));
            made.get(0).runs().get(0).missing().forEach(line -> shell.output().remark("ftq: " + line));
        } else if (!made.isEmpty()) {
            shell.print(ClockTables.runs(made, directory));
        }
        ClockCommands.report(directory, shell);
        return ExitCode.APPLIED;
    }

    private List<Series> read() throws IOException {
        try {
            return Series.read(directory);
        } catch (IllegalArgumentException e) {
            throw Failure.configuration(e.getMessage());
        }
    }
}
