package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.Item;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.OwnWorker;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "checkpoint",
        customSynopsis = {
            "ftq queue checkpoint [OPTIONS] LABEL LEASE NAME VALUE",
            "       ftq queue checkpoint [OPTIONS] --id N LEASE NAME VALUE"
        },
        description = {
            "Store a named JSON value with a leased job, so that its next attempt can resume there.",
            "It replaces an earlier value of that name, and does not extend the lease.",
            "Exit code 1 if the lease was lost or the job was cancelled; then nothing is stored.",
            "A job's checkpoints have at most 60 KiB. More makes it a dead letter, also with exit code 1."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue checkpoint imports 3-1042-1 row 5000",
            "  ftq queue checkpoint imports 3-1042-1 file '\"b.csv\"'",
            "  ftq queue checkpoint imports 3-1042-1 row 6000 --push mail 'rows to 6000'"
        })
final class QueueCheckpoint extends ShellCommand implements DashedWords {
    @Parameters(
            arity = "0..*",
            paramLabel = "LABEL LEASE NAME VALUE",
            hideParamSyntax = true,
            description = "The queue, a lease from 'ftq queue take' or FTQ_LEASE, a name, and one JSON value.")
    private List<String> words = List.of();

    @Option(names = "--id", paramLabel = "N", description = "Id of the queue, instead of its label.")
    private @Nullable Integer id;

    @Option(
            names = "--push",
            arity = "2",
            paramLabel = "LABEL JOB",
            hideParamSyntax = true,
            description = "Push a job in one transaction with the checkpoint: both are stored, or neither. Repeatable.")
    private List<String> pushes = List.of();

    @Override
    protected ExitCode run(Invocation shell) {
        LeaseWords given = new LeaseWords(words, id);
        List<String> operands = given.operands();
        if (operands.size() != 3) {
            throw Failure.usage("give one lease, name and value: 'ftq queue checkpoint LABEL LEASE NAME VALUE'");
        }
        Lease lease = LeaseWords.lease(operands.get(0));
        String name = operands.get(1);
        List<QueueCommand> steps = Invocation.checked(this::pushCommands);
        Optional<String> tooLarge = Optional.empty();
        try {
            steps.add(0, JobCommand.Checkpoint.of(lease, name, operands.get(2)));
        } catch (Checkpoints.TooLargeException refused) {
            tooLarge = Optional.of(String.valueOf(refused.getMessage()));
        } catch (IllegalArgumentException wrong) {
            throw Failure.usage(String.valueOf(wrong.getMessage()));
        }
        Optional<OwnWorker> worker =
                OwnWorker.holding(lease, shell.environment().variables());
        if (worker.isPresent()) {
            worker.get().checkpoint(name, operands.get(2), pushes);
            return ExitCode.APPLIED;
        }
        Operations operations = new Operations(shell);
        given.checkQueue(List.of(lease), operations);
        if (tooLarge.isPresent()) {
            throw deadLetter(lease, tooLarge.get(), operations::change);
        }
        return operations.print(
                store(lease, steps, operations),
                Field.notPlain("name", name),
                Field.notPlain("pushed", steps.size() - 1));
    }

    private List<QueueCommand> pushCommands() {
        List<QueueCommand> commands = new ArrayList<>();
        for (int i = 0; i < pushes.size(); i += 2) {
            commands.add(
                    new QueueCommand.Push(QueueRef.of(Label.of(pushes.get(i))), List.of(Item.of(pushes.get(i + 1)))));
        }
        return commands;
    }

    private static Operations.Done store(Lease lease, List<QueueCommand> steps, Operations operations) {
        QueueCommand command =
                steps.size() == 1 ? steps.get(0) : Invocation.checked(() -> new QueueCommand.Transaction(steps));
        try {
            return operations.change(command);
        } catch (Failure failure) {
            if (failure.isRejected(Reason.TOO_LARGE)) {
                throw deadLetter(lease, String.valueOf(failure.getMessage()), operations::changeAnew);
            }
            throw failure;
        }
    }

    /** Each further delivery would fail at the same checkpoint. */
    private static Failure deadLetter(Lease lease, String reason, Consumer<QueueCommand> send) {
        send.accept(new QueueCommand.GiveBack(lease, QueueCommand.GiveBack.How.REJECT, 0, reason));
        return new Failure(ExitCode.REJECTED, reason + "; the item is now a dead letter");
    }
}
