package org.ftqueue.spring;

import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;

/**
 * As a bean, declares a recurring job. The cluster pushes it once for each due time, however many instances run. It replaces a different
 * schedule of that name. If you remove or rename the bean, the application removes its schedule about 3 minutes after the last instance
 * with that bean has ended, provided that it still has a worker or another schedule for the queue.
 *
 * @param queue is created if it does not exist
 * @param body as for {@link FtqTemplate#push(String, Object)}
 * @param options of each push: attributes, a time to live, a group and a unique key
 */
public record FtqSchedule(String name, Timetable timetable, String queue, Object body, PushOptions options) {
    /** A schedule whose pushes have no options. */
    public FtqSchedule(String name, Timetable timetable, String queue, Object body) {
        this(name, timetable, queue, body, PushOptions.NONE);
    }

    /** Returns it with a unique key: a run is skipped while the previous one waits for its first attempt. */
    public FtqSchedule unique() {
        return new FtqSchedule(
                name, timetable, queue, body, definition(new byte[0]).unique().options());
    }

    /** As {@link #unique}, but a run is skipped until the previous one has ended, also during its retries. */
    public FtqSchedule uniqueUntilDone() {
        return new FtqSchedule(
                name,
                timetable,
                queue,
                body,
                definition(new byte[0]).uniqueUntilDone().options());
    }

    /** Returns it {@link #unique}, and in a group of its own: a run waits until the previous one has ended. It must have no group. */
    public FtqSchedule withoutOverlap() {
        if (options.group().isPresent()) {
            throw new IllegalStateException("schedule '" + name + "' has a group; withoutOverlap needs one of its own");
        }
        return new FtqSchedule(name, timetable, queue, body, options.inGroup(ownGroup(name))).unique();
    }

    static Label ownGroup(String name) {
        return Label.of("schedule:" + name);
    }

    ScheduleDefinition definition(Bodies bodies) {
        return definition(bodies.write(body));
    }

    private ScheduleDefinition definition(byte[] item) {
        return new ScheduleDefinition(name, timetable, Label.of(queue), item, options);
    }
}
