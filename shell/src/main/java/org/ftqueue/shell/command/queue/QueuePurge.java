package org.ftqueue.shell.command.queue;

import java.util.Optional;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "purge",
        description = {
            "Delete all jobs of a queue, and keep the queue. Prints the number of deleted jobs.",
            "With --group, it deletes the ready, delayed and leased jobs that one group of a fair queue has",
            "when the command starts, in short steps. Dead letters stay."
        },
        footer = {"", "Examples:", "  ftq queue purge jobs", "  ftq queue purge imports --group acme"})
final class QueuePurge extends ShellCommand implements DashedWords, Trait.Removes {

    @Mixin
    private QueueArgument argument = new QueueArgument();

    @Mixin
    private GroupOption group = new GroupOption();

    @Override
    protected ExitCode run(Invocation shell) {
        QueueRef queue = argument.queue();
        Optional<Label> only = group.get();
        Operations operations = new Operations(shell);

        shell.confirm(
                "throw away all items" + group.display() + " of the queue " + argument.display(),
                () -> group.count(queue, operations)
                        .map(counts -> " (" + counts.all() + ")")
                        .orElse(""));
        if (only.isEmpty()) {
            var done = operations.change(new QueueCommand.Purge(queue));
            return operations.print(done, Field.everywhere("purged", done.number()));
        }
        GroupRequests requests = new GroupRequests(shell, "purged");
        long expected = group.count(queue, operations).map(ItemCounts::total).orElse(0L);
        ExitCode code = requests.run(Long.MAX_VALUE, expected, (count, end) -> new PurgeGroup(queue, only.get(), end));
        group.count(queue, operations)
                .filter(left -> !left.isEmpty())
                .ifPresent(left -> shell.output()
                        .remark("ftq: items" + group.display() + " have arrived during the purge, and stay: "
                                + left.all()));
        return code;
    }
}
