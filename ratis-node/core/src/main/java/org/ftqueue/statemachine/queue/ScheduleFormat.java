package org.ftqueue.statemachine.queue;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.QueueCommand.AddSchedule;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.schedule.Progress;
import org.ftqueue.schedule.StoredSchedule;
import org.ftqueue.statemachine.machine.SnapshotFormat;

/** Schedules in a snapshot. If there are any, their number is stored negated before the number of queues, and they follow it. */
final class ScheduleFormat {
    // The forms of the last result.
    private static final int NONE = 0;
    private static final int PUSHED = 1;
    private static final int FAILED = 2;

    /** Precedes the form of the last result, from level 8 on. */
    private static final int PAUSED = 3;

    private static final int MAX_FAILURE_BYTES = 4 << 10;

    private ScheduleFormat() {}

    /** Writes nothing if there are none. */
    static void write(DataOutputStream out, Collection<StoredSchedule> schedules) throws IOException {
        if (!schedules.isEmpty()) {
            out.writeInt(-schedules.size());
        }
        for (StoredSchedule schedule : schedules) {
            SnapshotFormat.writeBytes(
                    out, QueueOps.encode(new AddSchedule(schedule.definition(), false, schedule.fromFile())));
            SnapshotFormat.writeIdentity(out, Optional.of(schedule.creator()));
            out.writeLong(schedule.addedNanos());
            out.writeLong(schedule.progress().cursorMillis());
            out.writeInt(schedule.progress().done().size());
            for (Progress.Span span : schedule.progress().done()) {
                out.writeLong(span.fromMillis());
                out.writeLong(span.toMillis());
            }
            out.writeLong(schedule.pushes());
            out.writeLong(schedule.failures());
            if (schedule.paused()) {
                out.writeByte(PAUSED);
            }
            if (schedule.last().isPresent()) {
                write(out, schedule.last().get());
            } else {
                out.writeByte(NONE);
            }
        }
    }

    private static void write(DataOutputStream out, ScheduleInfo.Run run) throws IOException {
        out.writeByte(run.item().isPresent() ? PUSHED : FAILED);
        out.writeLong(run.due().toEpochMilli());
        if (run.item().isPresent()) {
            ItemId id = run.item().get();
            out.writeInt(id.queueId());
            out.writeLong(id.number());
            out.writeInt(id.era());
        } else {
            SnapshotFormat.writeBytes(out, run.failure().getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Passes on the schedules, if there are any, and returns the number of queues; {@code count} is the first int, already read. */
    static int readUpToQueues(int count, DataInputStream in, Consumer<StoredSchedule> schedules) throws IOException {
        if (count >= 0) {
            return count;
        } else if (count < -ScheduleDefinition.MAX_SCHEDULES) {
            throw new IOException("snapshot is damaged: " + count + " queues");
        }
        for (int left = -count; left > 0; left--) {
            schedules.accept(schedule(in));
        }
        return SnapshotFormat.readCount(in, "queues", Integer.MAX_VALUE);
    }

    private static StoredSchedule schedule(DataInputStream in) throws IOException {
        AddSchedule added = command(SnapshotFormat.readBytes(in, "schedule", Envelope.MAX_COMMAND_BYTES));
        Identity creator = SnapshotFormat.readIdentity(in)
                .orElseThrow(() -> new IOException("snapshot is damaged: a schedule has no creator"));
        long addedNanos = in.readLong();
        long cursorMillis = in.readLong();
        List<Progress.Span> done = new ArrayList<>();
        for (int left = SnapshotFormat.readCount(in, "spans of time", Progress.MAX_SPANS); left > 0; left--) {
            done.add(new Progress.Span(in.readLong(), in.readLong()));
        }
        long pushes = in.readLong();
        long failures = in.readLong();
        int form = in.readUnsignedByte();
        boolean paused = form == PAUSED;
        return new StoredSchedule(
                added.schedule(),
                creator,
                addedNanos,
                new Progress(cursorMillis, done),
                pushes,
                failures,
                run(paused ? in.readUnsignedByte() : form, in),
                added.fromFile(),
                paused);
    }

    private static AddSchedule command(byte[] command) throws IOException {
        try {
            if (QueueOps.decodeCommand(command) instanceof AddSchedule add) {
                return add;
            }
            throw new IOException("snapshot is damaged: a schedule has opcode " + command[0]);
        } catch (WireException e) {
            throw new IOException("snapshot is damaged: " + e.getMessage(), e);
        }
    }

    private static Optional<ScheduleInfo.Run> run(int form, DataInputStream in) throws IOException {
        return switch (form) {
            case NONE -> Optional.empty();
            case PUSHED ->
                Optional.of(new ScheduleInfo.Run(
                        Instant.ofEpochMilli(in.readLong()),
                        Optional.of(new ItemId(in.readInt(), in.readLong(), in.readInt())),
                        ""));
            case FAILED ->
                Optional.of(new ScheduleInfo.Run(
                        Instant.ofEpochMilli(in.readLong()),
                        Optional.empty(),
                        new String(
                                SnapshotFormat.readBytes(in, "failure", MAX_FAILURE_BYTES), StandardCharsets.UTF_8)));
            default -> throw new IOException("snapshot is damaged: the last result of a schedule has form " + form);
        };
    }
}
