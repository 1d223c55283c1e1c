package org.ftqueue.internal.wire.datagram;

/** Why a member does not keep a frame, or cannot repeat its reply. The code stands in datagrams and must never change. */
public enum RefusalReason {
    /** Too much is waiting for its turn; to be tried again. */
    BUSY(1),
    /** Frames of this client were ordered, and it was forgotten since: it has to begin anew. */
    UNKNOWN_CLIENT(2),
    /** The frame was ordered; its reply was dropped. The same requests in a new frame get their first answers. */
    REPLY_GONE(3),
    /** The payload is not a list of requests, or holds one that this group does not take; no member keeps it. */
    MALFORMED(4),
    /** The frame belongs to another life of the group: what became of it is not known. */
    OTHER_EPOCH(5),
    /** The group waits for members; to be tried again. */
    JOINING(6),
    /** The member takes part no more. */
    HALTED(7);

    private final int code;

    RefusalReason(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }
}
