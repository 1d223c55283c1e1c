package org.ftqueue.shell.command.group;

import org.ftqueue.api.QueueCommand;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "unset",
        description = {
            "Remove all overrides of one group of a fair queue.",
            "The group then has the queue's limits for groups, and priority 3. Its jobs and a pause stay."
        },
        footer = {"", "Examples:", "  ftq group unset imports acme", "  ftq group unset imports acme -o json"})
final class GroupUnset extends ShellCommand implements DashedWords {
    @Mixin
    private GroupArgument argument = new GroupArgument();

    @Override
    protected ExitCode run(Invocation shell) {
        QueueCommand command = new QueueCommand.UnsetGroup(argument.queue(), argument.group());
        Operations operations = new Operations(shell);
        Operations.Done done = operations.change(command);
        boolean changed = done.number() > 0;
        if (!changed) {
            shell.output().remark(argument.display() + " had no overrides");
        } else if (shell.output().forPeople()) {
            shell.output().remark("removed the overrides of " + argument.display());
        }
        return operations.print(done, Field.onlyData("group", argument.group()), Field.onlyData("changed", changed));
    }
}
