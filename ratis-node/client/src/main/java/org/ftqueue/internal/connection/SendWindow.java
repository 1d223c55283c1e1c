package org.ftqueue.internal.connection;

/**
 * How many commands of a session may be outstanding. Like TCP's congestion window, it shrinks when the cluster is busy and grows with
 * the answers. So the excess waits in the client, and is not sent and refused again and again. Confined to the client's thread.
 */
final class SendWindow {
    /** An overloaded leader refuses sessions with more than this first. */
    private static final int LEAST = 8;

    private static final int ANSWERS_PER_STEP = 8;

    private final int most;
    private int size;
    private int answers;

    SendWindow(int most) {
        this.most = most;
        this.size = most;
    }

    int size() {
        return size;
    }

    /** Notes BUSY for the command at this place among the outstanding ones. The refusals of later ones change nothing more. */
    void refused(long place) {
        size = (int) Math.min(size, Math.max(LEAST, place / 2));
    }

    /** Forgets the refusals so far. */
    void reset() {
        size = most;
    }

    /** Notes a final answer. */
    void answered() {
        if (size < most && ++answers == ANSWERS_PER_STEP) {
            answers = 0;
            size++;
        }
    }
}
