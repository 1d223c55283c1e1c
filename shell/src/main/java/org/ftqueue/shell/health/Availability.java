package org.ftqueue.shell.health;

import java.util.Locale;

/** Whether the cluster as a whole can serve requests, according to the nodes' answers. */
public enum Availability {
    /** A majority answers, and one of them leads. */
    LED,
    /** A majority answers, but none of them leads: an election, or nodes that cannot reach each other. */
    NO_LEADER,
    /** Nodes answer, but too few to decide anything. */
    NO_QUORUM,
    /** No node answers. */
    UNREACHABLE;

    /** Returns the name for output, such as {@code no quorum}. */
    public String words() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
