package org.ftqueue.shell.command.doctor;

import java.io.IOException;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "doctor",
        description = {
            "Look for what is wrong with this machine and the cluster, and say what to do.",
            "Without a cluster it looks at the machine only. Changes nothing, but for a small file with which",
            "it times the disk and which it deletes.",
            "A table has only what is not well, unless --all is given; the other formats have every check.",
            "Exit code 0: all is well, or warnings only; 1: something failed.",
            "Plain output has four columns, separated by tabs: check, subject, verdict, finding."
        },
        footer = {
            "",
            "Examples:",
            "  ftq doctor",
            "  ftq doctor --all                                 also what is well",
            "  ftq doctor --config conf/raft-3.yaml --id n1     before a node is started",
            "  ftq doctor --connect 127.0.0.1:7201 -o json"
        })
public final class DoctorCommand extends ShellCommand {
    @Mixin
    private SubjectOptions subject;

    @Option(names = "--all", description = "List the checks that found nothing, too.")
    private boolean all;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        Report report = Doctor.examine(subject.of(shell), shell.deadline());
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
