package org.ftqueue.shell.command.schedule;

import org.ftqueue.api.QueueCommand.ResumeSchedule;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "resume",
        description = {
            "Let a paused schedule push again, from its next due time.",
            "It does not catch up; 'ftq schedule run' pushes its job now."
        },
        footer = {"", "Examples:", "  ftq schedule resume report", "  ftq schedule resume cleanup -o json"})
final class ScheduleResume extends ShellCommand {
    @Parameters(index = "0", paramLabel = "SCHEDULE", description = "Name of the schedule.")
    private String name = "";

    @Override
    protected ExitCode run(Invocation shell) {
        ResumeSchedule resume = Invocation.checked(() -> new ResumeSchedule(name));
        Operations operations = new Operations(shell);
        Operations.Done done = operations.change(resume);
        boolean changed = done.number() > 0;
        if (shell.output().forPeople()) {
            shell.output()
                    .remark("schedule '" + name
                            + (changed ? "' pushes again from its next due time" : "' was not paused"));
        }
        return operations.print(
                done,
                Field.onlyData("name", name),
                Field.onlyData("paused", false),
                Field.onlyData("changed", changed));
    }
}
