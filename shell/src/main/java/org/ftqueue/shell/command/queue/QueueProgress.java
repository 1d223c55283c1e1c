package org.ftqueue.shell.command.queue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Progress;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.OwnWorker;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Fitting;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "progress",
        customSynopsis = {
            "ftq queue progress [OPTIONS] LABEL LEASE DONE [TOTAL]",
            "       ftq queue progress [OPTIONS] --id N LEASE DONE [TOTAL]"
        },
        description = {
            "Report how far a leased job is, for 'ftq queue status --wait' and the console.",
            "A cluster that is short of space drops the report, with a warning and exit code 0.",
            "Exit code 1 if the lease was lost or the job was cancelled."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue progress imports 3-1042-1 5000 100000",
            "  ftq queue progress imports 3-1042-1 17 --text 'reading b.csv'"
        })
final class QueueProgress extends ShellCommand implements DashedWords {
    @Parameters(
            arity = "0..*",
            paramLabel = "LABEL LEASE DONE [TOTAL]",
            hideParamSyntax = true,
            description = "The queue, a lease from 'ftq queue take' or FTQ_LEASE, and whole numbers in any unit.")
    private List<String> words = List.of();

    @Option(names = "--id", paramLabel = "N", description = "Id of the queue, instead of its label.")
    private @Nullable Integer id;

    @Option(names = "--text", paramLabel = "TEXT", description = "Text to show beside the bar; cut to 256 bytes.")
    private String text = "";

    @Override
    protected ExitCode run(Invocation shell) {
        LeaseWords given = new LeaseWords(words, id);
        List<String> operands = given.operands();
        if (operands.size() < 2 || operands.size() > 3) {
            throw Failure.usage("give a lease and one or two numbers: 'ftq queue progress LABEL LEASE DONE [TOTAL]'");
        }
        Lease lease = LeaseWords.lease(operands.get(0));
        Progress progress = new Progress(
                count("DONE", operands.get(1)),
                operands.size() == 3 ? OptionalLong.of(count("TOTAL", operands.get(2))) : OptionalLong.empty(),
                text);
        Optional<OwnWorker> worker =
                OwnWorker.holding(lease, shell.environment().variables());
        if (worker.isPresent()) {
            worker.get().progress(progress);
            return ExitCode.APPLIED;
        }
        Operations operations = new Operations(shell);
        given.checkQueue(List.of(lease), operations);
        Operations.Done done = operations.change(JobCommand.Checkpoint.of(lease, progress));
        boolean stored = done.number() > 0;
        if (!stored) {
            shell.output().remark("ftq: the progress is not stored, since space is short; the lease is still valid");
        }
        return operations.print(done, Field.notPlain("stored", stored));
    }

    /** Allows the blanks that some versions of {@code wc} print. */
    private static long count(String name, String word) {
        if (!word.strip().matches("[0-9]{1,18}")) {
            throw Failure.usage(
                    name + " is '" + Fitting.cut(word, 40) + "'; give a whole number from 0, of up to 18 digits");
        }
        return Long.parseLong(word.strip());
    }
}
