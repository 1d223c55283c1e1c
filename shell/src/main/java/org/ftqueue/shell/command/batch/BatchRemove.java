package org.ftqueue.shell.command.batch;

import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.shell.command.queue.RowOptions;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "remove",
        description = {
            "Remove a batch, and drop its follow-up unless that was pushed.",
            "The members stay in their queues. A dropped follow-up is a failed member of its parent batch."
        },
        footer = {
            "",
            "Examples:",
            "  ftq batch remove import-7",
            "  ftq batch remove import-7 -o json",
            "  ftq batch remove --then reports --yes"
        })
final class BatchRemove extends ShellCommand implements Trait.Removes {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "BATCH",
            description = "Name of the batch: 1 to 255 bytes of text.")
    private @Nullable String batch;

    @Option(
            names = "--then",
            paramLabel = "LABEL",
            description =
                    "Remove all batches whose follow-ups go to this queue, and print their number. Needs read on it.")
    private @Nullable Label queue;

    @Option(names = "--blocked", description = "With --then: remove only the blocked batches.")
    private boolean blocked;

    @Override
    protected ExitCode run(Invocation shell) {
        if (blocked && queue == null) {
            throw Failure.usage("--blocked needs --then LABEL; 'ftq batch list' shows the queues");
        } else if (batch != null && queue == null) {
            return removeOne(shell, RowOptions.key("the name of a batch", batch));
        } else if (batch != null || queue == null) {
            throw Failure.usage("give either the name of a batch or --then LABEL; 'ftq batch list' shows both");
        }
        return removeAll(shell, queue);
    }

    private ExitCode removeAll(Invocation shell, Label queue) {
        if (shell.options().requestId().isPresent()) {
            throw Failure.usage("--then sends one request for each batch; run it again without --request-id");
        }
        shell.confirm("remove all " + (blocked ? "blocked " : "") + "batches of the queue '" + queue
                + "', with their follow-ups");
        long removed = new BulkRemoval(shell, queue, blocked).run();
        return shell.print(Result.one(Field.everywhere("removed", removed)));
    }

    private static ExitCode removeOne(Invocation shell, Label name) {
        Operations operations = new Operations(shell);
        Operations.Done done = operations.change(new QueueCommand.RemoveBatch(name));
        if (shell.output().forPeople()) {
            shell.output().remark("removed batch '" + name + "'");
        }
        return operations.print(done, Field.onlyData("name", name));
    }
}
