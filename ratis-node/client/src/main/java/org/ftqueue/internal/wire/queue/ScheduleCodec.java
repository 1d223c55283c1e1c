package org.ftqueue.internal.wire.queue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand.AddSchedule;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The bytes of schedules in commands and replies. Thread-safe. */
public final class ScheduleCodec {
    // The tags of a definition.
    private static final int CRON = 1;
    private static final int ZONE = 2;
    private static final int EVERY = 3;
    private static final int OPTIONS = 4;

    /** Only in a command. */
    private static final int FROM_FILE = 5;

    // The tags of a listed schedule.
    private static final int LAST_DUE = 1;
    private static final int LAST_ITEM = 2;
    private static final int LAST_FAILURE = 3;
    private static final int LISTED_FROM_FILE = 4;
    private static final int PAUSED = 5;

    /** Apart from the options, in which clients of 0.10.0 refuse an unknown tag. */
    private static final int LISTED_UNTIL_DONE = 6;

    private static final String FROM_FILE_FLAG = "from-file flag";

    private ScheduleCodec() {}

    static void write(WireWriter out, AddSchedule add) {
        write(out.flag(add.replace()), add.schedule());
        putMark(out, FROM_FILE, add.fromFile());
        Tags.end(out);
    }

    static AddSchedule readAdd(WireReader in, Level level) {
        boolean replace = in.flag("replace");
        int lastTag = level.isAtLeast(Level.SEVENTH) ? FROM_FILE : level.isAtLeast(Level.FOURTH) ? OPTIONS : EVERY;
        Head head = Head.read(in);
        Tags tags = Tags.ofCommand(in, lastTag);
        return new AddSchedule(definition(head, tags, level), replace, hasMark(tags, FROM_FILE, FROM_FILE_FLAG));
    }

    static String text(AddSchedule add, boolean payload) {
        return add.schedule()
                + (add.replace() ? ", replacing" : "")
                + (add.fromFile() ? ", from a file" : "")
                + (payload ? ": " + Item.text(add.schedule().item()) : "");
    }

    /** The caller ends the tags. */
    private static void write(WireWriter out, ScheduleDefinition schedule) {
        out.text8(schedule.name()).bytes8(schedule.queue().utf8()).bytes32(schedule.item());
        if (schedule.timetable() instanceof Timetable.Cron cron) {
            putText(out, CRON, cron.expression());
            putText(out, ZONE, cron.zone());
        } else {
            Tags.put(out, EVERY, ((Timetable.Every) schedule.timetable()).millis());
        }
        if (!schedule.options().equals(PushOptions.NONE)) {
            Tags.putNonEmpty(
                    out,
                    OPTIONS,
                    PushTable.writeOptions(new WireWriter(), schedule.options()).toByteArray());
        }
    }

    /** The fields of a definition before its tags. */
    private record Head(String name, Label queue, byte[] item) {
        static Head read(WireReader in) {
            return new Head(in.text8("name"), QueueFields.label(in), in.bytes32("item", Item.MAX_BYTES));
        }
    }

    private static ScheduleDefinition definition(Head head, Tags tags, Level level) {
        Optional<String> cron = getText(tags, CRON, "cron expression");
        Optional<String> zone = getText(tags, ZONE, "zone");
        OptionalLong every = tags.number(EVERY, "interval");
        if (cron.isPresent() != zone.isPresent() || cron.isPresent() == every.isPresent()) {
            throw new WireException("a schedule has either a cron expression and a zone, or an interval");
        }
        Timetable timetable =
                every.isPresent() ? new Timetable.Every(every.getAsLong()) : new Timetable.Cron(cron.get(), zone.get());
        Optional<PushOptions> options = tags.get(OPTIONS, "options", field -> PushTable.readOptions(field, level));
        if (options.equals(Optional.of(PushOptions.NONE))) {
            throw new WireException("the options of a schedule are empty; leave them out");
        }
        return new ScheduleDefinition(
                head.name(), timetable, head.queue(), head.item(), options.orElse(PushOptions.NONE));
    }

    /** Returns the reply to a listing. */
    public static byte[] page(ScheduleInfo.Page page) {
        WireWriter out = new WireWriter().flag(page.more()).u16(page.schedules().size());
        for (ScheduleInfo info : page.schedules()) {
            write(out, lasting(info.definition(), false));
            Tags.end(out);
            out.text8(info.creator())
                    .u64(info.pushes())
                    .u64(info.failures())
                    .u8(info.next().size());
            info.next().forEach(time -> out.u64(time.toEpochMilli()));
            info.last().ifPresent(run -> write(out, run));
            putMark(out, LISTED_FROM_FILE, info.fromFile());
            putMark(out, PAUSED, info.paused());
            putMark(out, LISTED_UNTIL_DONE, info.definition().options().untilDone());
            Tags.end(out);
        }
        return out.toByteArray();
    }

    private static void write(WireWriter out, ScheduleInfo.Run run) {
        Tags.put(out, LAST_DUE, run.due().toEpochMilli());
        run.item()
                .ifPresent(id -> Tags.putNonEmpty(
                        out, LAST_ITEM, ItemCodec.id(new WireWriter(16), id).toByteArray()));
        putText(out, LAST_FAILURE, run.failure());
    }

    /**
     * Decodes the reply to a listing.
     *
     * @throws WireException if the bytes are no such reply
     */
    public static ScheduleInfo.Page decodePage(byte[] reply) {
        return new WireReader(reply).whole("page of schedules", in -> {
            boolean more = in.flag("more");
            return new ScheduleInfo.Page(in.list(in.u16("schedule count"), ScheduleCodec::info), more);
        });
    }

    private static ScheduleInfo info(WireReader in) {
        ScheduleDefinition definition = definition(Head.read(in), Tags.ofReply(in, OPTIONS), Level.FOURTH);
        String creator = in.text8("creator");
        long pushes = in.count64("pushes");
        long failures = in.count64("failures");
        List<Instant> next = in.list(in.u8("number of times"), ScheduleCodec::time);
        Tags tags = Tags.ofReply(in, LISTED_UNTIL_DONE);
        Optional<ItemId> item = tags.get(LAST_ITEM, "item id", ItemCodec::id);
        String failure = getText(tags, LAST_FAILURE, "failure").orElse("");
        Optional<ScheduleInfo.Run> last = tags.get(LAST_DUE, "due time", ScheduleCodec::time)
                .map(due -> new ScheduleInfo.Run(due, item, failure));
        return new ScheduleInfo(
                lasting(definition, hasMark(tags, LISTED_UNTIL_DONE, "until-done flag")),
                creator,
                pushes,
                failures,
                next,
                last,
                hasMark(tags, LISTED_FROM_FILE, FROM_FILE_FLAG),
                hasMark(tags, PAUSED, "paused flag"));
    }

    private static ScheduleDefinition lasting(ScheduleDefinition schedule, boolean untilDone) {
        PushOptions options = schedule.options();
        return new ScheduleDefinition(
                schedule.name(),
                schedule.timetable(),
                schedule.queue(),
                schedule.item(),
                options.unique()
                        .map(untilDone ? options::uniqueUntilDone : options::uniqueBy)
                        .orElse(options));
    }

    private static void putMark(WireWriter out, int tag, boolean set) {
        if (set) {
            Tags.put(out, tag, OptionRow.Kind.SWITCH, true);
        }
    }

    private static boolean hasMark(Tags tags, int tag, String field) {
        Optional<Boolean> mark = tags.get(tag, field, in -> in.flag(field));
        if (!mark.orElse(true)) {
            throw new WireException("the " + field + " is 0; leave it out");
        }
        return mark.isPresent();
    }

    private static Instant time(WireReader in) {
        return Instant.ofEpochMilli(in.count64("time of day"));
    }

    private static void putText(WireWriter out, int tag, String text) {
        Tags.putNonEmpty(out, tag, text.getBytes(StandardCharsets.UTF_8));
    }

    private static Optional<String> getText(Tags tags, int tag, String field) {
        return tags.get(tag, field, in -> in.restAsText(field));
    }
}
