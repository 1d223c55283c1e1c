package org.ftqueue.shell.command.queue;

import java.util.OptionalInt;
import java.util.OptionalLong;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "limits",
        description = {
            "Show the cluster's queue limits, or change some of them.",
            "Plain output has three columns, separated by tabs, in the order of the options below.",
            "Plain output, JSON and CSV show 'none' as " + QueueLimits.NONE + "."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue limits",
            "  ftq queue limits --max-items 1000000",
            "  ftq queue limits --max-bytes none"
        })
final class QueueLimitsCommand extends ReadingCommand {
    @Option(names = "--max-queues", paramLabel = "N", description = "Maximum number of queues.")
    private Integer maxQueues;

    @Option(
            names = "--max-items",
            paramLabel = "N",
            converter = NumberOrNone.OfCluster.class,
            description = "Maximum number of jobs per queue, or none.")
    private Long maxItems;

    @Option(
            names = "--max-bytes",
            paramLabel = "SIZE",
            converter = NumberOrNone.BytesOfCluster.class,
            description = "Maximum bytes of jobs per queue, such as 10GiB, or none.")
    private Long maxBytes;

    @Override
    public boolean onlyReads() {
        return maxQueues == null && maxItems == null && maxBytes == null;
    }

    @Override
    protected ExitCode run(Invocation shell) {
        Operations operations = new Operations(shell);
        boolean complete = maxQueues != null && maxItems != null && maxBytes != null;
        if (onlyReads()) {
            var done = operations.read(new QueueCommand.Query.Limits(), false);
            return print(operations, Replies.limits(done.applied()), done);
        }
        if (complete) {
            QueueLimits limits = Invocation.checked(() -> new QueueLimits(maxQueues, maxItems, maxBytes));
            return print(operations, limits, operations.change(new QueueCommand.SetLimits(limits)));
        }
        var single = Invocation.checked(() -> new QueueCommand.ChangeLimits(
                maxQueues == null ? OptionalInt.empty() : OptionalInt.of(maxQueues),
                maxItems == null ? OptionalLong.empty() : OptionalLong.of(maxItems),
                maxBytes == null ? OptionalLong.empty() : OptionalLong.of(maxBytes)));
        var done = operations.change(single);
        return print(operations, Replies.limits(done.applied()), done);
    }

    private static ExitCode print(Operations operations, QueueLimits limits, Operations.Done done) {
        return operations.print(
                done,
                Field.everywhere("maxQueues", limits.maxQueues()),
                Field.everywhere("maxItemsPerQueue", new Cell.Limit(limits.maxItemsPerQueue())),
                Field.everywhere("maxBytesPerQueue", new Cell.Limit(limits.maxBytesPerQueue())));
    }
}
