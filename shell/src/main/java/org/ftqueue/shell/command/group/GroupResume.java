package org.ftqueue.shell.command.group;

import org.ftqueue.api.GroupCommand.ResumeGroup;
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
        name = "resume",
        description = {"Let a paused group of a fair queue deliver again."},
        footer = {"", "Examples:", "  ftq group resume imports acme", "  ftq group resume imports acme -o json"})
final class GroupResume extends ShellCommand implements DashedWords {

    @Mixin
    private GroupArgument argument = new GroupArgument();

    @Override
    protected ExitCode run(Invocation shell) {
        QueueCommand command = new ResumeGroup(argument.queue(), argument.group());
        Operations operations = new Operations(shell);
        Operations.Done done = operations.change(command);
        boolean changed = done.number() > 0;
        if (!changed || shell.output().forPeople()) {
            shell.output().remark(argument.display() + (changed ? " delivers again" : " was not paused"));
        }
        return operations.print(
                done,
                Field.onlyData("group", argument.group()),
                Field.onlyData("paused", false),
                Field.onlyData("changed", changed));
    }
}
