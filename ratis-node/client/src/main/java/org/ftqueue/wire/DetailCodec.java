package org.ftqueue.wire;

import org.ftqueue.api.CopyProgress;
import org.ftqueue.api.RejectionDetail;

/** The bytes of a {@link RejectionDetail}: its kind, and then its fields. Specified in {@code docs/reference/protocol.md}. */
final class DetailCodec {
    private static final int QUEUE_FULL = 16;
    private static final int COPY_PROGRESS = 17;
    private static final int LOCKED_OUT = 18;
    private static final int UNKNOWN_OPERATION = 19;
    private static final int GROUP_FULL = 20;
    private static final int MOVED = 32;
    private static final int CANCELLED = 33;

    private DetailCodec() {}

    static byte[] encode(RejectionDetail detail) {
        WireWriter out = new WireWriter();
        if (detail instanceof RejectionDetail.Obstacle obstacle) {
            out.u8(kind(obstacle));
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
        } else {
            throw new IllegalArgumentException("no kind is assigned to " + detail);
        }
        return out.toByteArray();
    }

    private static int kind(RejectionDetail.Obstacle obstacle) {
        return switch (obstacle) {
            case PAUSED -> 1;
            case RATE -> 2;
            case MAX_LEASED -> 3;
            case SEARCHING -> 4;
            case GROUPS -> 5;
            case STALLED -> 6;
        };
    }
}
