package org.ftqueue.shell.command.group;

import org.ftqueue.api.GroupCommand.PauseGroup;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.shell.command.queue.ItemCounts;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "pause",
        description = {
            "Stop the deliveries of one group of a fair queue, until 'ftq group resume'.",
            "The group still accepts pushes, and workers finish the jobs that they hold. Other groups go on.",
            "Delays and times to live keep running."
        },
        footer = {"", "Examples:", "  ftq group pause imports acme", "  ftq group pause imports acme -o json"})
final class GroupPause extends ShellCommand implements DashedWords {

    @Mixin
    private GroupArgument argument = new GroupArgument();

    @Override
    protected ExitCode run(Invocation shell) {
        QueueCommand command = new PauseGroup(argument.queue(), argument.group());
        Operations operations = new Operations(shell);
        Operations.Done done = operations.change(command);
        boolean changed = done.number() > 0;
        if (!changed || shell.output().forPeople()) {
            shell.output().remark(argument.display() + (changed ? " is paused" : " was paused already"));
        }
        if (ItemCounts.ofGroup(argument.queue(), argument.group(), operations)
                .filter(ItemCounts::isEmpty)
                .isPresent()) {
            shell.output()
                    .remark("ftq: that group has no items now; 'ftq group list' shows how the groups are spelled");
        }
        return operations.print(
                done,
                Field.onlyData("group", argument.group()),
                Field.onlyData("paused", true),
                Field.onlyData("changed", changed));
    }
}
