package org.ftqueue.shell.command.queue;

import org.ftqueue.api.QueueCommand;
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
        name = "skip-lost",
        description = {
            "Unblock a stalled queue by deleting the jobs of the chunk that no node has.",
            "All members first look for the chunk again. The command is refused while one of them is down",
            "or may still have a copy.",
            "Jobs of that chunk in other queues are deleted too.",
            "Prints how many jobs were deleted; 0 if the queue is not stalled."
        },
        footer = {"", "Examples:", "  ftq queue skip-lost jobs"})
final class QueueSkipLost extends ShellCommand implements DashedWords, Trait.Removes {
    @Mixin
    private QueueArgument argument = new QueueArgument();

    @Override
    protected ExitCode run(Invocation shell) {
        var skip = new QueueCommand.SkipLost(argument.queue());
        Operations operations = new Operations(shell);
        shell.confirm(
                "permanently delete the items of the chunk at which the queue " + argument.display() + " is stalled");
        var done = operations.change(skip);
        if (done.number() == 0 && shell.output().forPeople()) {
            shell.output().remark("queue " + argument.display() + " is not stalled");
        }
        return operations.print(done, Field.everywhere("deleted", done.number()));
    }
}
