package org.ftqueue.shell.command.schedule;

import org.ftqueue.api.QueueCommand.PauseSchedule;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "pause",
        description = {
            "Stop the pushes of a schedule, until 'ftq schedule resume'.",
            "The pause outlasts --replace, 'ftq definitions apply', and workers that declare the schedule again.",
            "The jobs that it has pushed stay in their queue."
        },
        footer = {"", "Examples:", "  ftq schedule pause report", "  ftq schedule pause cleanup -o json"})
final class SchedulePause extends ShellCommand {
    @Parameters(index = "0", paramLabel = "SCHEDULE", description = "Name of the schedule.")
    private String name = "";

    @Override
    protected ExitCode run(Invocation shell) {
        PauseSchedule pause = Invocation.checked(() -> new PauseSchedule(name));
        Operations operations = new Operations(shell);
        Operations.Done done = operations.change(pause);
        boolean changed = done.number() > 0;
        if (shell.output().forPeople()) {
            shell.output().remark("schedule '" + name + (changed ? "' is paused" : "' was paused already"));
        }
        return operations.print(
                done, Field.onlyData("name", name), Field.onlyData("paused", true), Field.onlyData("changed", changed));
    }
}
