package org.ftqueue.shell.recording;

/**
 * A period in which something was in one state.
 *
 * @param subject a node, link or program; empty for a command, and for a fault without a subject
 */
public record Span(String subject, Kind kind, long fromMillis, long toMillis, String text) {
    /** The state. */
    public enum Kind {
        COMMAND,
        FAILED_COMMAND,
        LEADER,
        FOLLOWER,
        /** The node answers, and knows no leader. */
        NO_LEADER,
        /** A program runs. */
        RUNNING,
        /** A program has exited by itself with an error, and has not started again. */
        CRASHED,
        DOWN,
        PAUSED,
        NETWORK
    }

    Span until(long millis) {
        return new Span(subject, kind, fromMillis, Math.max(fromMillis, millis), text);
    }
}
