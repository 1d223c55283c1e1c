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
        name = "pause",
        description = {
            "Stop the deliveries of a queue, until 'ftq queue resume'.",
            "The queue still accepts pushes. Workers finish the jobs that they hold, and then wait.",
            "Delays and times to live keep running. For one tenant, use 'ftq group pause'."
        },
        footer = {"", "Examples:", "  ftq queue pause jobs"})
final class QueuePause extends ShellCommand implements DashedWords {
    @Mixin
    private QueueArgument argument = new QueueArgument();

    @Override
    protected ExitCode run(Invocation shell) {
        var pause = new QueueCommand.Pause(argument.queue());
        Operations operations = new Operations(shell);
        var done = operations.change(pause);
        boolean changed = done.number() > 0;
        if (shell.output().forPeople()) {
            shell.output().remark("queue " + argument.display() + (changed ? " is paused" : " was paused already"));
        }
        return operations.print(done, Field.onlyData("paused", true), Field.onlyData("changed", changed));
    }
}
