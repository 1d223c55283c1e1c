package org.ftqueue.shell.command.schedule;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand.Query.ListSchedules;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.ScheduleInfo.Run;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.internal.wire.queue.ScheduleOps;
import org.ftqueue.shell.command.queue.ItemColumns;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Fitting;
import org.ftqueue.shell.render.Table;
import picocli.CommandLine.Command;

@Command(
        name = "list",
        description = {
            "List schedules with their next due times and their last results.",
            "Times are in the zone of each schedule. JSON has the next three. A paused schedule has none.",
            "Plain output has six columns, separated by tabs: name, when, queue, next, last, result."
        },
        footer = {"", "Examples:", "  ftq schedule list", "  ftq schedule list -o json"})
final class ScheduleList extends ReadingCommand {
    private static final int LONGEST_FLAGS = 200;

    /** Programs find only times in the column {@code next}, and the pause in a column of its own. */
    private static Table<ScheduleInfo> table(boolean forPeople) {
        return new Table<ScheduleInfo>()
                .column(Column.everywhere("name"), info -> info.definition().name())
                .column(
                        Column.everywhere("when").rank(1),
                        info -> info.definition().timetable())
                .column(Column.everywhere("queue"), info -> info.definition().queue())
                .column(
                        Column.everywhere("next"),
                        info -> forPeople && info.paused()
                                ? Optional.of("paused")
                                : next(info).stream().findFirst())
                .column(Column.everywhere("last").rank(2), info -> info.last().map(run -> inZone(info, run.due())))
                .column(Column.everywhere("result"), info -> info.last().map(ScheduleList::result))
                .column(Column.onlyData("cron"), info -> cron(info).map(Timetable.Cron::expression))
                .column(Column.onlyData("zone"), info -> cron(info).map(Timetable.Cron::zone))
                .column(Column.onlyData("everyMillis"), ScheduleList::everyMillis)
                .column(Column.onlyData("item"), info -> info.definition().item())
                .column(Column.onlyData("creator"), info -> unlessEmpty(info.creator()))
                .column(Column.onlyData("pushes"), ScheduleInfo::pushes)
                .column(Column.onlyData("failures"), ScheduleInfo::failures)
                .column(Column.onlyData("lastItemId"), info -> info.last().flatMap(Run::item))
                .column(Column.onlyData("lastFailure"), info -> info.last().flatMap(run -> unlessEmpty(run.failure())))
                .column(Column.onlyJson("nextTimes"), info -> new Cell.Names(next(info)))
                .column(
                        Column.onlyData("unique"),
                        info -> options(info).unique().isPresent())
                .column(
                        Column.onlyData("ttlMillis"),
                        info -> Optional.of(options(info).ttlMillis()).filter(millis -> millis > 0))
                .column(Column.onlyData("group"), info -> options(info).group())
                .column(
                        Column.onlyData("attributes"),
                        info -> ItemColumns.attributes(options(info).attributes()))
                .column(Column.onlyData("paused"), ScheduleInfo::paused);
    }

    @Override
    protected ExitCode run(Invocation shell) {
        Operations operations = new Operations(shell);
        List<ScheduleInfo> all = new ArrayList<>();
        Optional<ListSchedules> next = Optional.of(ListSchedules.FIRST);
        Operations.Done done;
        do {
            ListSchedules query = next.orElseThrow();
            done = operations.read(query, false);
            ScheduleInfo.Page page =
                    ScheduleOps.LIST_SCHEDULES.decodeReply(done.applied().reply());
            all.addAll(page.schedules());
            next = page.next();
        } while (next.isPresent());
        ExitCode code = shell.print(table(shell.output().forPeople()).of("schedules", all, done.position()));
        if (shell.output().forPeople()) {
            all.forEach(info -> unlessEmpty(flags(options(info)))
                    .ifPresent(flags -> shell.output().remark(info.definition().name() + " pushes with " + flags)));
            all.forEach(info -> info.last()
                    .flatMap(run -> unlessEmpty(run.failure()))
                    .ifPresent(why -> shell.output().remark(info.definition().name() + " failed: " + why)));
        }
        return code;
    }

    private static PushOptions options(ScheduleInfo info) {
        return info.definition().options();
    }

    /** Returns the options as they are typed, or their beginning. The table has no space for them. */
    private static String flags(PushOptions options) {
        List<String> words = new ArrayList<>();
        options.unique().ifPresent(key -> words.add("--unique"));
        if (options.ttlMillis() > 0) {
            words.addAll(List.of("--ttl", Durations.format(Duration.ofMillis(options.ttlMillis()))));
        }
        options.group().ifPresent(group -> words.addAll(List.of("--group", group.toString())));
        options.attributes().values().forEach((name, value) -> words.addAll(List.of("--attr", name + "=" + value)));
        return Fitting.cut(ShellWord.line(words), LONGEST_FLAGS);
    }

    private static String result(Run run) {
        return run.item().map(id -> "pushed " + id).orElse("failed");
    }

    private static Optional<String> unlessEmpty(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private static Optional<Timetable.Cron> cron(ScheduleInfo info) {
        return info.definition().timetable() instanceof Timetable.Cron cron ? Optional.of(cron) : Optional.empty();
    }

    private static Optional<Long> everyMillis(ScheduleInfo info) {
        return info.definition().timetable() instanceof Timetable.Every every
                ? Optional.of(every.millis())
                : Optional.empty();
    }

    private static List<String> next(ScheduleInfo info) {
        return info.next().stream().map(time -> inZone(info, time)).toList();
    }

    private static String inZone(ScheduleInfo info, Instant time) {
        return inZone(info.definition().timetable(), time.toEpochMilli());
    }

    /** Returns a time as in RFC 3339, with the offset of the timetable's zone; in UTC if this JDK does not know that zone. */
    static String inZone(Timetable timetable, long millis) {
        ZoneId zone;
        try {
            zone = timetable instanceof Timetable.Cron cron ? ZoneId.of(cron.zone()) : ZoneOffset.UTC;
        } catch (DateTimeException unknown) {
            zone = ZoneOffset.UTC;
        }
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                Instant.ofEpochMilli(millis).atZone(zone));
    }
}
