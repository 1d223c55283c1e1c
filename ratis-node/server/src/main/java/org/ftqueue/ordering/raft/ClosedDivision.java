package org.ftqueue.ordering.raft;

import org.apache.ratis.util.LifeCycle;

/**
 * Notices that Ratis has closed its part of this node by itself, as it does after an entry that it cannot read back, while its
 * server and the process live on and look healthy. To be looked at every {@code StallDetector#LOOK_MILLIS}, by one thread.
 */
final class ClosedDivision {
    /** It is told a moment after the end if this node was removed. */
    private static final int LOOKS_WHEN_CLOSED = 10;

    private static final int LOOKS_WHILE_CLOSING = 100;

    private int looks;

    /** Whether it is closed for good, and nobody has said why. */
    boolean look(LifeCycle.State state) {
        boolean closing = state == LifeCycle.State.CLOSING;
        boolean closed = state == LifeCycle.State.CLOSED || state == LifeCycle.State.EXCEPTION;
        looks = closing || closed ? looks + 1 : 0;
        return looks >= (closed ? LOOKS_WHEN_CLOSED : LOOKS_WHILE_CLOSING);
    }
}
