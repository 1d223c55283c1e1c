package org.ftqueue.shell.command.queue;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.QueuePages;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "list",
        description = {
            "List queues in order of their ids.",
            "Ready jobs ('size' in JSON and CSV) can be taken now. Workers hold leased jobs, delayed jobs",
            "become ready later, dead jobs are in the dead-letter queue.",
            "'Waiting' counts the consumers that wait at the answering node, usually the leader.",
            "Rates are averages over the last 10 to 20 seconds.",
            "JSON and CSV have the outcomes of 'ftq queue show'; a table has failures and drops, if any.",
            "Plain output has three columns, separated by tabs: id, label, ready."
        },
        footer = {"", "Examples:", "  ftq queue list", "  ftq queue list 'job*'", "  ftq queue list -o json"})
final class QueueList extends ReadingCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "GLOB",
            defaultValue = "*",
            description = "Pattern for labels: * matches any text, ? one character, and a backslash escapes the next "
                    + "character (default: *).")
    private String glob;

    @Mixin
    private QueueCommands.ReadOptions read;

    @Override
    protected ExitCode run(Invocation shell) {
        Operations operations = new Operations(shell);
        List<QueueDetails> queues = new ArrayList<>();
        QueuePages pages = new QueuePages(glob);
        Operations.Done done;
        do {
            done = operations.read(new Query.DescribeAll(Invocation.checked(pages::query)), read.stale());
            queues.addAll(pages.advance(
                    ManagementOps.DESCRIBE_ALL.decodeReply(done.applied().reply())));
        } while (pages.hasMore());

        // Pages are each linearizable, not all of them together: the position is that of the last one.
        return shell.print(QueueColumns.ofList(queues).of("queues", queues, done.position()));
    }
}
