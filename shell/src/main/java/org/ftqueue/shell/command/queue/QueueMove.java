package org.ftqueue.shell.command.queue;

import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "move",
        description = {
            "Move the items of one queue to the end of another, in their order. Prints how many were moved.",
            "Moves the items that are present when the command starts, in atomic batches of up to 10,000 items",
            "or 1 MiB. An item is always in exactly one of the two queues."
        },
        footer = {"", "Examples:", "  ftq queue move failed jobs", "  ftq queue move failed jobs --count 1"})
final class QueueMove extends ShellCommand implements DashedWords {
    @Parameters(index = "0", paramLabel = "FROM", description = "Label of the source queue.")
    private Label from;

    @Parameters(index = "1", paramLabel = "TO", description = "Label of the destination queue.")
    private Label to;

    @Option(
            names = "--count",
            paramLabel = "N",
            description = "Maximum number of items to move, starting at the head (default: all).")
    private Long count;

    @Override
    protected ExitCode run(Invocation shell) {
        if (count != null && count < 1) {
            throw Failure.usage("--count is " + count + "; at least 1 item can be moved");
        }
        Operations operations = new Operations(shell);
        // Asked again, it is one step of an earlier command.
        boolean once = shell.options().requestId().isPresent();
        long left = count != null
                ? count
                : once
                        ? QueueCommand.MAX_BATCH
                        : operations
                                .readNow(new QueueCommand.Query.Size(QueueRef.of(from)))
                                .number();
        long moved = 0;
        Operations.Done step;
        do {
            step = step((int) Math.max(1, Math.min(left, QueueCommand.MAX_BATCH)), moved, operations);
            moved += step.number();
            left -= step.number();
        } while (left > 0 && step.number() > 0 && !once);
        return operations.print(step, Field.everywhere("moved", moved));
    }

    private Operations.Done step(int items, long moved, Operations operations) {
        try {
            return operations.change(new QueueCommand.Move(QueueRef.of(from), QueueRef.of(to), items));
        } catch (Failure failure) {
            throw moved == 0
                    ? failure
                    : failure.because(failure.getMessage() + "; " + moved + " items had been moved before");
        }
    }
}
