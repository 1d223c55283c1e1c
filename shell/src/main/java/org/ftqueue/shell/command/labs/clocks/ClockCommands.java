package org.ftqueue.shell.command.labs.clocks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.lab.clock.report.Reports;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Progress;
import org.ftqueue.shell.render.Visible;
import picocli.CommandLine.Command;

/** {@code ftq clocks}: machines of different speeds with Lamport clocks. */
@Command(
        name = "clocks",
        description = {
            "Simulate machines that run at different speeds and keep Lamport clocks.",
            "Run them as processes in real time, or in virtual time. Compare runs, and find the speed at which a",
            "slow machine can no longer keep up with its incoming messages."
        })
@Subcommands({ClockRun.class, ClockExperiment.class, ClockSweep.class, ClockReport.class, ClockMachineCommand.class})
public final class ClockCommands extends CommandGroup {

    /** A bar on a terminal, and elsewhere a line for each tenth. */
    static Progress progress(String task, long steps, Invocation shell) {
        return shell.environment().terminal().error()
                ? Progress.bar(task, steps, shell.environment().err())
                : Progress.tenths(task, steps, shell.environment().err());
    }

    /**
     * Writes the report of what is in a directory, and tells people how the groups of an experiment differ. Records that are
     * damaged are the directory's fault.
     */
    static void report(Path directory, Invocation shell) throws IOException {
        try {
            List<String> differences = Reports.write(directory);
            if (shell.output().forPeople()) {
                differences.forEach(paragraph -> tell(paragraph, shell.output()));
            }
        } catch (IllegalArgumentException e) {
            throw Failure.configuration(e.getMessage());
        }
    }

    /** Lines end between words where the terminal does. */
    private static void tell(String paragraph, Output output) {
        int columns = output.columns().orElse(Integer.MAX_VALUE);
        output.tell("");
        StringBuilder line = new StringBuilder();
        for (String word : Visible.line(paragraph).split(" ")) {
            if (line.length() > 0 && line.length() + 1 + word.length() > columns) {
                output.tell(line.toString());
                line.setLength(0);
            }
            line.append(line.length() > 0 ? " " : "").append(word);
        }
        output.tell(line.toString());
    }
}
