package org.ftqueue.internal.wire;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.RejectionDetail.Obstacle;
import org.ftqueue.internal.cluster.CopyProgress;
import org.jspecify.annotations.Nullable;

/** The bytes of a rejection's details: of each its kind, and then its fields. Specified in {@code docs/reference/protocol.md}. */
public final class DetailCodec {
    /** The kinds from 1 on. */
    private static final List<Obstacle> OBSTACLES = List.of(
            Obstacle.PAUSED,
            Obstacle.RATE,
            Obstacle.MAX_LEASED,
            Obstacle.SEARCHING,
            Obstacle.GROUPS,
            Obstacle.STALLED,
            Obstacle.PAUSED_GROUP,
            Obstacle.HELD_GROUP);

    private static final int QUEUE_FULL = 16;
    private static final int COPY_PROGRESS = 17;
    private static final int LOCKED_OUT = 18;
    private static final int UNKNOWN_OPERATION = 19;
    private static final int GROUP_FULL = 20;
    private static final int MOVED = 32;
    private static final int CANCELLED = 33;
    private static final int MISSING_RIGHT = 34;
    private static final int LARGE_GROUP = 35;
    private static final int DUE_TOO_LATE = 36;
    private static final int REFUSED_STEP = 37;
    private static final int MISSING_QUEUE = 38;

    private DetailCodec() {}

    /** Returns the bytes of details, which must be in ascending order of their kinds. */
    public static byte[] encode(List<RejectionDetail> details) {
        WireWriter out = new WireWriter();
        details.forEach(detail -> write(out, detail));
        return out.toByteArray();
    }

    /** Returns the details up to the first kind that this version does not know, since the length of its fields is unknown. */
    public static List<RejectionDetail> decode(byte[] bytes) {
        return new WireReader(bytes).whole("details", DetailCodec::readKnown);
    }

    private static List<RejectionDetail> readKnown(WireReader in) {
        List<RejectionDetail> details = new ArrayList<>(2);
        while (in.remaining() > 0) {
            RejectionDetail detail = read(in);
            if (detail == null) {
                in.rest();
            } else {
                details.add(detail);
            }
        }
        return details;
    }

    private static void write(WireWriter out, RejectionDetail detail) {
        if (detail instanceof Obstacle obstacle) {
            out.u8(OBSTACLES.indexOf(obstacle) + 1);
        } else if (detail instanceof RejectionDetail.QueueFull full) {
            out.u8(QUEUE_FULL).text16(full.label()).flag(full.inBytes());
            out.u64(full.held()).u64(full.limit()).u64(full.added());
        } else if (detail instanceof RejectionDetail.GroupFull full) {
            out.u8(GROUP_FULL).text16(full.label()).text16(full.group());
            out.u64(full.held()).u64(full.limit()).u64(full.added());
        } else if (detail instanceof CopyProgress copy) {
            out.u8(COPY_PROGRESS).u64(copy.doneBytes()).u64(copy.totalBytes());
        } else if (detail instanceof RejectionDetail.LockedOut caller) {
            out.u8(LOCKED_OUT).text16(caller.name());
        } else if (detail instanceof RejectionDetail.UnknownOperation unknown) {
            out.u8(UNKNOWN_OPERATION).u8(unknown.opcode());
        } else if (detail instanceof RejectionDetail.Moved) {
            out.u8(MOVED);
        } else if (detail instanceof RejectionDetail.Cancelled) {
            out.u8(CANCELLED);
        } else if (detail instanceof RejectionDetail.MissingRight missing) {
            QueueFields.ref(out.u8(MISSING_RIGHT).text16(missing.identity()).text8(missing.right()), missing.queue());
        } else if (detail instanceof RejectionDetail.LargeGroup) {
            out.u8(LARGE_GROUP);
        } else if (detail instanceof RejectionDetail.DueTooLate) {
            out.u8(DUE_TOO_LATE);
        } else if (detail instanceof RejectionDetail.RefusedStep step) {
            out.u8(REFUSED_STEP).u16(step.number()).u16(step.steps());
        } else if (detail instanceof RejectionDetail.MissingQueue missing) {
            QueueFields.ref(out.u8(MISSING_QUEUE), missing.queue());
        } else {
            throw new IllegalArgumentException("no kind is assigned to " + detail);
        }
    }

    private static @Nullable RejectionDetail read(WireReader in) {
        int kind = in.u8("kind of detail");
        return switch (kind) {
            case QUEUE_FULL -> queueFull(in);
            case GROUP_FULL ->
                new RejectionDetail.GroupFull(
                        in.text16("label"), in.text16("group"), in.i64("held"), in.i64("limit"), in.i64("added"));
            case COPY_PROGRESS -> new CopyProgress(in.i64("bytes done"), in.i64("bytes in all"));
            case LOCKED_OUT -> new RejectionDetail.LockedOut(in.text16("name"));
            case UNKNOWN_OPERATION -> new RejectionDetail.UnknownOperation(in.u8("opcode"));
            case MOVED -> new RejectionDetail.Moved();
            case CANCELLED -> new RejectionDetail.Cancelled();
            case MISSING_RIGHT ->
                new RejectionDetail.MissingRight(in.text16("identity"), in.text8("right"), QueueFields.ref(in));
            case LARGE_GROUP -> new RejectionDetail.LargeGroup();
            case DUE_TOO_LATE -> new RejectionDetail.DueTooLate();
            case REFUSED_STEP -> new RejectionDetail.RefusedStep(in.u16("step"), in.u16("steps"));
            case MISSING_QUEUE -> new RejectionDetail.MissingQueue(QueueFields.ref(in));
            default -> kind >= 1 && kind <= OBSTACLES.size() ? OBSTACLES.get(kind - 1) : null;
        };
    }

    /** Returns null for a unit that this version does not know. */
    private static @Nullable RejectionDetail queueFull(WireReader in) {
        String label = in.text16("label");
        int unit = in.u8("unit");
        return unit > 1
                ? null
                : new RejectionDetail.QueueFull(label, unit == 1, in.i64("held"), in.i64("limit"), in.i64("added"));
    }
}
