package org.ftqueue.shell.command.doctor;

import java.io.IOException;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "doctor",
        description = {
            "Diagnose problems with this machine and the cluster, and suggest fixes.",
            "Without a cluster, it checks only the machine. It changes nothing, except that it writes and",
            "deletes a small file to measure disk latency.",
            "If commands go to a local sequencer group, it checks that all of its members take part.",
            "A table lists only problems, unless --all is given; the other formats list every check.",
            "Exit code 0: no problems, or only warnings; 1: a check failed.",
            "Plain output has four columns, separated by tabs: check, subject, verdict, finding."
        },
        footer = {
            "",
            "Examples:",
            "  ftq doctor",
            "  ftq doctor --all                                 include checks that passed",
            "  ftq doctor --config conf/raft-3.yaml --id n1     before a node is started",
            "  ftq doctor --connect 127.0.0.1:7201 -o json"
        })
public final class DoctorCommand extends ReadingCommand {
    @Mixin
    private SubjectOptions subject;

    @Option(names = "--all", description = "Also list the checks that passed.")
    private boolean all;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        Report report = Doctor.examine(subject.of(shell), subject.currentGroup(shell), shell.deadline());
        if (shell.output().forPeople()) {
            tell(report, shell);
        } else {
            shell.print(report.result());
        }
        return report.verdict() == Verdict.FAILED ? ExitCode.REJECTED : ExitCode.APPLIED;
    }

    private void tell(Report report, Invocation shell) {
        Output output = shell.output();
        report.remedies().stream().map(output.suggestions()::completed).forEach(output::tell);
        Report well = report.well();
        int count = well.findings().size();
        String rest = count == report.findings().size()
                ? "All is well: " + count + " checks"
                : count + " other checks are well";
        output.tell(rest + (all ? "." : "; --all lists them."));
        if (all) {
            output.tell("");
            output.print(well.result());
        }
    }
}
