package org.ftqueue.shell.command.queue;

import java.util.List;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "pop",
        description = {
            "Remove jobs from the head of a queue and print them, one per line; exit code 3 if there are none.",
            "Delivery is at-most-once; use 'ftq queue take' to have jobs redelivered after a crash.",
            "With --count, fewer jobs are returned if the queue has no more, or if they would exceed 1 MiB.",
            "With several queues, pops from the first that has a job."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue pop jobs",
            "  ftq queue pop jobs --count 100",
            "  ftq queue pop jobs --wait 30s      wait for a job that is not there yet",
            "  ftq queue pop urgent jobs --wait"
        })
final class QueuePop extends ShellCommand implements DashedWords, Trait.Removes {
    @Mixin
    private QueueNames names;

    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "1",
            description = "Maximum number of jobs (default: 1).")
    private int count;

    @Mixin
    private WaitOption wait;

    @Override
    protected ExitCode run(Invocation shell) {
        List<QueueRef> queues = names.queues();
        boolean one = queues.size() == 1;
        QueueCommand pop = Invocation.checked(() ->
                one ? new QueueCommand.Pop(queues.get(0), count, false) : new QueueCommand.Take(queues, count, 0));
        Operations operations = new Operations(shell);
        var done = ItemCounts.explaining(
                queues,
                operations,
                () -> wait.take(pop, operations, shell.options().requestId().isPresent()));
        List<byte[]> items = one
                ? done.items()
                : Replies.leasedItems(done.applied()).stream()
                        .map(LeasedItem::item)
                        .toList();
        return operations.print(
                done,
                Result.values(
                        "items",
                        Column.everywhere("item"),
                        items.stream().map(Cell::of).toList(),
                        done.position(),
                        done.requestId()));
    }
}
