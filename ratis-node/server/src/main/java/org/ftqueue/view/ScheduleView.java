package org.ftqueue.view;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.ScheduleInfo.Run;
import org.ftqueue.api.Timetable;

/** A schedule in {@code ftq schedule list} and in the console. Times are in the zone of the schedule. */
public final class ScheduleView {
    private ScheduleView() {}

    /** Returns the fields of a schedule. */
    public static View<ScheduleInfo> create() {
        return new View<ScheduleInfo>()
                .field("name", info -> info.definition().name())
                .field("when", info -> info.definition().timetable())
                .field("queue", info -> info.definition().queue())
                .field("next", info -> next(info).stream().findFirst())
                .field("last", info -> info.last().map(run -> inZone(info, run.due())))
                .field(
                        "result",
                        info -> info.last()
                                .map(run -> run.item().map(id -> "pushed " + id).orElse("failed")))
                .field("cron", info -> cron(info).map(Timetable.Cron::expression))
                .field("zone", info -> cron(info).map(Timetable.Cron::zone))
                .field("everyMillis", ScheduleView::everyMillis)
                .field("item", info -> info.definition().item())
                .field("creator", info -> View.unlessEmpty(info.creator()))
                .field("pushes", ScheduleInfo::pushes)
                .field("failures", ScheduleInfo::failures)
                .field("lastItemId", info -> info.last().flatMap(Run::item))
                .field("lastFailure", info -> info.last().map(Run::failure).flatMap(View::unlessEmpty))
                .field("nextTimes", ScheduleView::next)
                .include(info -> info.definition().options(), options())
                .field("paused", ScheduleInfo::paused)
                .field("untilDone", info -> info.definition().options().untilDone());
    }

    private static View<PushOptions> options() {
        return new View<PushOptions>()
                .field("unique", options -> options.unique().isPresent())
                .field("ttlMillis", options -> Optional.of(options.ttlMillis()).filter(millis -> millis > 0))
                .field("group", PushOptions::group)
                .field("attributes", options -> options.attributes().values());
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
    public static String inZone(Timetable timetable, long millis) {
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
