package org.ftqueue.api;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * An item that the cluster pushes once for each due time.
 *
 * @param name  unique in the cluster
 * @param queue looked up at each due time, so it may be destroyed and created again
 * @param item  not copied, and must not be changed
 * @param options of each push: attributes, a time to live, a group and a unique key
 */
public record ScheduleDefinition(String name, Timetable timetable, Label queue, byte[] item, PushOptions options) {
    /** Most schedules of a cluster. */
    public static final int MAX_SCHEDULES = 1_000;

    /** Most characters of a name. */
    public static final int MAX_NAME_LENGTH = 100;

    /** Most bytes of the item. It stays in the heap of every node. */
    public static final int MAX_ITEM_BYTES = 16 << 10;

    /** The attribute of each pushed item that has the name of its schedule. */
    public static final String NAME_ATTRIBUTE = "schedule";

    /** The attribute of each pushed item that has its due time, such as {@code 2027-01-15T08:00:00Z}. */
    public static final String DUE_ATTRIBUTE = "scheduled_for";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]{1," + MAX_NAME_LENGTH + "}");

    public ScheduleDefinition {
        checkName(name);
        Objects.requireNonNull(timetable, "timetable");
        Objects.requireNonNull(queue, "queue");
        if (item.length > MAX_ITEM_BYTES) {
            throw new IllegalArgumentException(
                    "the item of a schedule has at most " + MAX_ITEM_BYTES + " bytes, not " + item.length);
        }
        ScheduleOptions.check(options, item.length);
    }

    /** A schedule whose pushes have no options. */
    public ScheduleDefinition(String name, Timetable timetable, Label queue, byte[] item) {
        this(name, timetable, queue, item, PushOptions.NONE);
    }

    /** Returns it with the unique key {@code schedule:NAME}: a run is skipped while the previous one waits for its first attempt. */
    public ScheduleDefinition unique() {
        return new ScheduleDefinition(name, timetable, queue, item, options.uniqueBy(ownKey()));
    }

    /** As {@link #unique}, but a run is skipped until the previous one has left its queue. */
    public ScheduleDefinition uniqueUntilDone() {
        return new ScheduleDefinition(name, timetable, queue, item, options.uniqueUntilDone(ownKey()));
    }

    private Label ownKey() {
        return Label.of("schedule:" + name);
    }

    /** Returns the push of one run: the item with its options, and with the attributes that name the schedule and this due time. */
    public QueueCommand.Push pushFor(Instant due) {
        PushOptions ofRun = options.withAttribute(NAME_ATTRIBUTE, name).withAttribute(DUE_ATTRIBUTE, due.toString());
        return new QueueCommand.Push(QueueRef.of(queue), List.of(item), ofRun);
    }

    /** Throws {@link IllegalArgumentException} unless a schedule can have this name. */
    public static void checkName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("the name of a schedule has 1 to " + MAX_NAME_LENGTH
                    + " characters out of A-Z, a-z, 0-9, '_', '.' and '-', such as daily-report");
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ScheduleDefinition that
                && name.equals(that.name)
                && timetable.equals(that.timetable)
                && queue.equals(that.queue)
                && Arrays.equals(item, that.item)
                && options.equals(that.options);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, timetable, queue, Arrays.hashCode(item), options);
    }

    /** Leaves out the item, which may be secret. */
    @Override
    public String toString() {
        return "'" + name + "' to '" + queue + "': " + timetable;
    }
}
