package org.ftqueue.shell.command.queue;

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
        description = {"Resume the deliveries of a paused queue."},
        footer = {"", "Examples:", "  ftq queue resume jobs", "  ftq queue resume --id 1"})
final class QueueResume extends ShellCommand implements DashedWords {
    @Mixin
    private QueueArgument argument = new QueueArgument();

    @Override
    protected ExitCode run(Invocation shell) {
        var resume = new QueueCommand.Resume(argument.queue());
        Operations operations = new Operations(shell);
        var done = operations.change(resume);
        boolean changed = done.number() > 0;
        if (shell.output().forPeople()) {
            shell.output().remark("queue " + argument.display() + (changed ? " delivers again" : " was not paused"));
        }
        return operations.print(done, Field.onlyData("paused", false), Field.onlyData("changed", changed));
    }
}
