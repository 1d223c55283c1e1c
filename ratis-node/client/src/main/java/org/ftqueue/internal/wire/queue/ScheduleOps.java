package org.ftqueue.internal.wire.queue;

import static org.ftqueue.internal.cluster.Level.EIGHTH;
import static org.ftqueue.internal.cluster.Level.THIRD;
import static org.ftqueue.internal.wire.queue.Growth.Kind.CLEARS;
import static org.ftqueue.internal.wire.queue.Growth.Kind.KEEPS;
import static org.ftqueue.internal.wire.queue.Growth.always;

import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.ScheduleInfo;

/** The operations that add, remove, pause and list schedules. Thread-safe. */
public final class ScheduleOps {
    static final Rows ROWS = new Rows();

    public static final Op<QueueCommand.AddSchedule, Long> ADD_SCHEDULE = ROWS.add(new Op<>(
            new Op.Id(0x20, "add-schedule", THIRD),
            QueueCommand.AddSchedule.class,
            ScheduleCodec::write,
            ScheduleCodec::readAdd,
            Rows.NUMBER,
            add -> Growth.addsRecord(add.schedule().queue(), add.schedule().item()),
            ScheduleCodec::text));

    public static final Op<QueueCommand.RemoveSchedule, Void> REMOVE_SCHEDULE = ROWS.command(
            new Op.Id(0x21, "remove-schedule", THIRD),
            QueueCommand.RemoveSchedule.class,
            (out, remove) -> out.text8(remove.name()),
            in -> new QueueCommand.RemoveSchedule(in.text8("name")),
            Rows.NOTHING,
            always(CLEARS, 0),
            (remove, payload) -> "'" + remove.name() + "'");

    public static final Op<QueueCommand.PauseSchedule, Long> PAUSE_SCHEDULE = ROWS.command(
            new Op.Id(0x54, "pause-schedule", EIGHTH),
            QueueCommand.PauseSchedule.class,
            (out, pause) -> out.text8(pause.name()),
            in -> new QueueCommand.PauseSchedule(in.text8("name")),
            Rows.NUMBER,
            always(KEEPS, 0),
            (pause, payload) -> "'" + pause.name() + "'");

    public static final Op<QueueCommand.ResumeSchedule, Long> RESUME_SCHEDULE = ROWS.command(
            new Op.Id(0x55, "resume-schedule", EIGHTH),
            QueueCommand.ResumeSchedule.class,
            (out, resume) -> out.text8(resume.name()),
            in -> new QueueCommand.ResumeSchedule(in.text8("name")),
            Rows.NUMBER,
            always(KEEPS, 0),
            (resume, payload) -> "'" + resume.name() + "'");

    public static final Op<Query.ListSchedules, ScheduleInfo.Page> LIST_SCHEDULES = ROWS.query(
            new Op.Id(0x4d, "schedules", THIRD),
            Query.ListSchedules.class,
            (out, list) -> out.text8(list.after()),
            in -> new Query.ListSchedules(in.text8("after")),
            ScheduleCodec::decodePage);

    private ScheduleOps() {}
}
