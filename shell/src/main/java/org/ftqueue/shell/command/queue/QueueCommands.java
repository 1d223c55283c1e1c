package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.command.queue.load.QueueImport;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ftq queue}: labelled queues of items. */
@Command(name = "queue", description = "Create, use and manage FIFO queues, each named by a label.")
@Subcommands({
    QueueCommands.Create.class,
    QueueCommands.Id.class,
    QueueList.class,
    QueueShow.class,
    QueueItems.class,
    QueueFailures.class,
    QueueStatus.class,
    QueueWait.class,
    QueuePush.class,
    QueuePop.class,
    QueueTake.class,
    QueueAck.class,
    QueueRelease.class,
    QueueExtend.class,
    QueueCheckpoint.class,
    QueueProgress.class,
    QueueReject.class,
    QueueRetry.class,
    QueueCancel.class,
    QueueDelete.class,
    QueuePause.class,
    QueueResume.class,
    QueueSkipLost.class,
    QueueForgetKey.class,
    QueueMove.class,
    QueueExport.class,
    QueueImport.class,
    QueueCommands.Top.class,
    QueueCommands.Size.class,
    QueuePurge.class,
    QueueCommands.Destroy.class,
    QueueSet.class,
    QueueLimitsCommand.class
})
public final class QueueCommands extends CommandGroup {

    /** The queues that labels or {@code --id} name, at least one. */
    static List<QueueRef> queues(List<String> labels, Integer id) {
        if (!labels.isEmpty() && id != null) {
            throw Failure.usage(
                    "a label ('" + labels.get(0) + "') and --id " + id + " are given; use only one of them");
        }
        if (id != null) {
            return List.of(QueueRef.of(id));
        }
        if (labels.isEmpty()) {
            throw Failure.usage("which queue? Give its label or --id N; 'ftq queue list' shows both");
        }
        List<QueueRef> queues = new ArrayList<>();
        for (String label : labels) {
            queues.add(QueueRef.of(Invocation.checked(() -> Label.of(label))));
        }
        return queues;
    }

    /** {@code --stale}, on commands that read. */
    static final class ReadOptions {
        @Option(
                names = "--stale",
                description = "Read one node's local state, which may be stale, and report its log position.")
        private boolean stale;

        boolean stale() {
            return stale;
        }
    }

    /** A label that need not name a queue yet. */
    static final class LabelArgument {
        @Parameters(paramLabel = "LABEL", description = "Label of the queue: 1 to 255 bytes of text.")
        private Label label;

        Label label() {
            return label;
        }
    }

    @Command(
            name = "create",
            description = "Create a queue, unless it exists. Prints its id.",
            footer = {"", "Examples:", "  ftq queue create jobs", "  ftq queue create 7      the label 7, as qCreate 7"
            })
    static final class Create extends ShellCommand implements DashedWords {
        @Mixin
        private LabelArgument argument;

        @Override
        protected ExitCode run(Invocation shell) {
            Label label = argument.label();
            Operations operations = new Operations(shell);
            var done = operations.change(new QueueCommand.Create(label));
            return operations.print(done, Field.everywhere("id", done.number()), Field.notPlain("label", label));
        }
    }

    @Command(
            name = "id",
            description = "Print the id of a queue; exit code 1 if there is none.",
            footer = {"", "Examples:", "  ftq queue id jobs", "  ftq queue id jobs || ftq queue create jobs"})
    static final class Id extends ReadingCommand implements DashedWords {
        @Mixin
        private LabelArgument argument;

        @Mixin
        private ReadOptions read;

        @Override
        protected ExitCode run(Invocation shell) {
            Label label = argument.label();
            var done = new Operations(shell).read(new Query.Id(label), read.stale());
            if (done.number() < 0) {
                throw new Failure(
                        ExitCode.REJECTED,
                        "no queue has the label '" + label + "'; 'ftq queue create " + ShellWord.operands(label)
                                + "' makes one");
            }
            return shell.print(
                    Result.one(Field.everywhere("id", done.number()), Field.onlyData("label", label), done.position()));
        }
    }

    @Command(
            name = "top",
            description = "Print the head of a queue without removing it (peek); exit code 3 if no job is ready.",
            footer = {"", "Examples:", "  ftq queue top jobs", "  ftq queue top jobs --stale"})
    static final class Top extends ReadingCommand implements DashedWords {
        @Mixin
        private QueueArgument argument;

        @Mixin
        private ReadOptions read;

        @Override
        protected ExitCode run(Invocation shell) {
            Operations operations = new Operations(shell);
            QueueRef queue = argument.queue();
            var done = ItemCounts.explaining(
                    List.of(queue), operations, () -> operations.read(new Query.Top(queue, false), read.stale()));
            return shell.print(Result.one(Field.everywhere("item", done.items().get(0)), done.position()));
        }
    }

    @Command(
            name = "size",
            description = "Print how many jobs of a queue are ready. Leased and delayed jobs are not counted.",
            footer = {"", "Examples:", "  ftq queue size jobs", "  ftq queue size jobs --stale"})
    static final class Size extends ReadingCommand implements DashedWords {
        @Mixin
        private QueueArgument argument;

        @Mixin
        private ReadOptions read;

        @Override
        protected ExitCode run(Invocation shell) {
            Operations operations = new Operations(shell);
            var done = operations.read(new Query.Size(argument.queue()), read.stale());
            if (shell.output().forPeople()) {
                ItemCounts.of(List.of(argument.queue()), operations)
                        .flatMap(ItemCounts::notReady)
                        .ifPresent(counts -> shell.output().remark("not counted: " + counts));
            }
            return shell.print(Result.one(Field.everywhere("size", done.number()), done.position()));
        }
    }

    @Command(
            name = "destroy",
            description = {
                "Delete a queue. Prints the number of jobs deleted with it.",
                "Its workers exit. If any are waiting, the command needs --force."
            },
            footer = {"", "Examples:", "  ftq queue destroy jobs", "  ftq queue destroy jobs --force"})
    static final class Destroy extends ShellCommand implements DashedWords, Trait.Removes {
        @Mixin
        private QueueArgument argument;

        @Option(
                names = "--force",
                description =
                        "Delete the queue even if it has jobs, kept jobs, workers or a schedule. The schedule stays.")
        private boolean force;

        @Override
        protected ExitCode run(Invocation shell) {
            Operations operations = new Operations(shell);
            // A repeated request only asks for its outcome.
            if (!force && shell.options().requestId().isEmpty()) {
                WaitingWorkers.requireNone(argument, operations);
            }
            var done = destroy(new QueueCommand.Destroy(argument.queue(), !force), operations);
            return operations.print(done, Field.everywhere("destroyedItems", done.number()));
        }

        private static Operations.Done destroy(QueueCommand.Destroy destroy, Operations operations) {
            try {
                return operations.change(destroy);
            } catch (Failure failure) {
                if (failure.isRejected(Reason.QUEUE_NOT_EMPTY)) {
                    throw new Failure(failure.code(), failure.getMessage() + "; --force destroys it anyway");
                }
                throw failure;
            }
        }
    }
}
