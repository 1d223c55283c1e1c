package org.ftqueue.shell.health;

/** A finding about one member. A member can have several. */
public enum Problem {
    /** The member has not answered the client in time. */
    SILENT,
    /** The member has been waiting for its disk for seconds. */
    STALLED,
    /** The member's Raft server has stopped. */
    CLOSED,
    /** The member is in another state than {@code running}, for example because it starts, or is drained. */
    NOT_RUNNING,
    /** The member has applied far fewer entries than are committed. */
    BEHIND,
    /** The leader has not heard the member within the silence limit. */
    UNHEARD,
    /** The member follows the leader, but has not heard it within the silence limit. */
    MISSES_LEADER,
    /** A node leads, but the member does not follow it in its term. */
    NOT_FOLLOWING
}
