package org.ftqueue.shell.command.schedule;

import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Subcommands;
import picocli.CommandLine.Command;

/** {@code ftq schedule}: items that the cluster pushes at given times. */
@Command(
        name = "schedule",
        description = {
            "Push a job periodically, by a cron expression or at an interval.",
            "The cluster pushes it once for each due time, even when nodes fail."
        },
        footer = {
            "",
            "To begin:",
            "  ftq schedule add report --cron '0 9 * * MON-FRI' --zone Europe/Berlin jobs daily",
            "  ftq schedule list"
        })
@Subcommands({
    ScheduleAdd.class,
    ScheduleList.class,
    SchedulePause.class,
    ScheduleResume.class,
    ScheduleRun.class,
    ScheduleRemove.class
})
public final class ScheduleCommands extends CommandGroup {}
