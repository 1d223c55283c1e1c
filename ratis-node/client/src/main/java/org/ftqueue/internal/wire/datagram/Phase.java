package org.ftqueue.internal.wire.datagram;

/** How far a member is. The code stands in datagrams and must never change. */
public enum Phase {
    /** Not every member was heard yet; nothing is ordered. */
    JOINING(1),
    /** All were heard. */
    RUNNING(2),
    /** It met what the protocol excludes and takes part no more, rather than deliver something else than the others. */
    HALTED(3),
    /** It is about to end. */
    STOPPING(4);

    private final int code;

    Phase(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }
}
