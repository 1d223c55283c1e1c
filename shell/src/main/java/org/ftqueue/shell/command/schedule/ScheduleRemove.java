package org.ftqueue.shell.command.schedule;

import org.ftqueue.api.QueueCommand.RemoveSchedule;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "remove",
        description = {"Remove a schedule.", "The jobs that it has pushed stay in their queue."},
        footer = {"", "Examples:", "  ftq schedule remove report", "  ftq schedule remove cleanup -o json"})
final class ScheduleRemove extends ShellCommand implements Trait.Removes {
    @Parameters(index = "0", paramLabel = "SCHEDULE", description = "Name of the schedule.")
    private String name = "";

    @Override
    protected ExitCode run(Invocation shell) {
        RemoveSchedule remove = Invocation.checked(() -> new RemoveSchedule(name));
        Operations operations = new Operations(shell);
        Operations.Done done = operations.change(remove);
        if (shell.output().forPeople()) {
            shell.output().remark("removed schedule '" + name + "'");
        }
        return operations.print(done, Field.onlyData("name", name));
    }
}
