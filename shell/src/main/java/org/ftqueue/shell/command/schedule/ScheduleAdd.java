package org.ftqueue.shell.command.schedule;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.AddSchedule;
import org.ftqueue.api.Reason;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.wire.queue.PushTable;
import org.ftqueue.schedule.DueTimes;
import org.ftqueue.schedule.Zones;
import org.ftqueue.shell.command.queue.RowOptions;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.view.ScheduleView;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "add",
        description = {
            "Add a schedule, which pushes one job to a queue at each due time.",
            "After an outage it pushes once, not once for each missed time.",
            "Adding the same schedule again changes nothing."
        },
        footer = {
            "",
            "Examples:",
            "  ftq schedule add report --cron '0 9 * * MON-FRI' --zone Europe/Berlin jobs daily",
            "  ftq schedule add cleanup --every 5m jobs clean",
            "  ftq schedule add cleanup --every 1h jobs clean --replace",
            "  ftq schedule add sync --every 1m jobs sync --unique --attr tenant=acme"
        })
final class ScheduleAdd extends ShellCommand implements DashedWords {
    @Parameters(index = "0", paramLabel = "SCHEDULE", description = "Name of the schedule, such as daily-report.")
    private String name = "";

    @Parameters(index = "1", paramLabel = "LABEL", description = "Label of the queue, which must exist.")
    private String label = "";

    @Parameters(index = "2", paramLabel = "JOB", description = "The job to push, of at most 16 KiB.")
    private String item = "";

    @Option(
            names = "--cron",
            paramLabel = "EXPRESSION",
            description = "Minute, hour, day, month and weekday, in quotes, as in a crontab; or @daily and the like.")
    private @Nullable String cron;

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            completionCandidates = ZoneNames.class,
            description = "Time zone of --cron, such as Europe/Berlin (default: UTC).")
    private @Nullable String zone;

    @Option(
            names = "--every",
            paramLabel = "DURATION",
            description = "Interval instead of --cron, from 1s to 366d. 5m is due at :00, :05 and so on.")
    private @Nullable Duration every;

    @Option(names = "--replace", description = "Replace the schedule of this name, if there is one.")
    private boolean replace;

    @Option(names = "--unique", description = "Skip a run while the job of an earlier run waits for its first attempt.")
    private boolean unique;

    @Option(
            names = "--until",
            paramLabel = "done|started",
            description = "With --unique, 'done' also skips a run while that job runs or retries (default: started).")
    private @Nullable String until;

    private final RowOptions given = new RowOptions(PushTable.rows().stream()
            .filter(row -> List.of("attributes", "ttlMillis", "group").contains(row.name()))
            .toList());

    @Override
    public void addOptions(CommandSpec command) {
        given.addTo(command);
    }

    private ScheduleDefinition withKey(ScheduleDefinition schedule) {
        if (until != null && !unique) {
            throw Failure.usage("--until goes with --unique");
        }
        if (until != null && PushTable.isUntilDone(until)) {
            return schedule.uniqueUntilDone();
        }
        return unique ? schedule.unique() : schedule;
    }

    /** The names of time zones, for completion. */
    static final class ZoneNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Zones.names().iterator();
        }
    }

    @Override
    protected ExitCode run(Invocation shell) {
        Timetable timetable = Invocation.checked(() -> DueTimes.portable(timetable()));
        DueTimes times = Invocation.checked(() -> DueTimes.of(timetable));
        ScheduleDefinition schedule = Invocation.checked(
                () -> new ScheduleDefinition(name, timetable, Label.of(label), Item.of(item), given.pushOptions()));
        AddSchedule add = Invocation.checked(() -> new AddSchedule(withKey(schedule), replace));
        Operations operations = new Operations(shell);
        Operations.Done done;
        try {
            done = operations.change(add);
        } catch (Failure failure) {
            throw failure.isRejected(Reason.SCHEDULE_EXISTS)
                    ? failure.because(String.valueOf(failure.getMessage())
                            .replace("other times,", "other times or options,")
                            .replace("replace it,", "add --replace,"))
                    : failure;
        }
        if (timetable instanceof Timetable.Cron stored
                && !stored.expression().equals(cron)
                && shell.output().forPeople()) {
            shell.output().remark("the expression is stored as '" + stored.expression() + "'");
        }
        boolean changed = done.number() > 0;
        if (!changed) {
            shell.output().remark("nothing changed: schedule '" + name + "' exists already");
        } else if (shell.output().forPeople()) {
            String due = "is next due at " + ScheduleView.inZone(timetable, times.next(System.currentTimeMillis()));
            boolean paused = replace && isPaused(operations);
            shell.output()
                    .remark("schedule '" + name + "' " + (paused ? "stays paused, until 'ftq schedule resume'" : due));
        }
        return operations.print(done, Field.onlyData("name", name), Field.onlyData("changed", changed));
    }

    /** The change is done, so a failed read must not fail the command. */
    private boolean isPaused(Operations operations) {
        try {
            return new ScheduleSearch(name)
                    .find(operations::glance)
                    .filter(ScheduleInfo::paused)
                    .isPresent();
        } catch (Failure unanswered) {
            return false;
        }
    }

    private Timetable timetable() {
        if (cron != null && every == null) {
            return Timetable.cron(cron, Objects.requireNonNullElse(zone, "UTC"));
        } else if (cron != null || every == null) {
            throw Failure.usage("give either --cron, such as --cron '0 9 * * MON-FRI', or --every, such as --every 5m");
        } else if (zone != null) {
            throw Failure.usage(
                    "--every has no time zone; leave out --zone, or use --cron '0 9 * * *' for a time of day");
        }
        return Timetable.every(every);
    }
}
