package org.ftqueue.api;

import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Names a client session for ever: it is the {@link Position} of the session's OPEN, so two sessions of one cluster
 * can never share an id. In the causal lab nobody opens sessions: there a client draws the number of its position at
 * random, and no two share one because that is unlikely.
 */
public record SessionId(Position opened) implements Comparable<SessionId> {

    /** Stands in envelopes that belong to no session. */
    public static final SessionId NONE = new SessionId(Position.NONE);

    /** What can be repeated to whoever wrote it: one line, not much longer than an id. */
    private static final Pattern QUOTABLE = Pattern.compile("[ -~]{0,30}");

    public SessionId {
        Objects.requireNonNull(opened, "opened");
    }

    /** Parses the form that {@link #toString()} prints, {@code 1042-3}. */
    public static SessionId parse(String text) {
        int dash = text.indexOf('-');
        try {
            if (dash > 0) {
                return new SessionId(new Position(
                        Long.parseLong(text.substring(0, dash)), Integer.parseInt(text.substring(dash + 1))));
            }
        } catch (IllegalArgumentException notNumbers) {
            // falls through to the one message for every wrong form
        }
        String what =
                QUOTABLE.matcher(text).matches() ? "'" + text + "'" : "a text of " + text.length() + " characters";
        throw new IllegalArgumentException(what + " is not a session id; one looks like 1042-3");
    }

    @Override
    public int compareTo(SessionId other) {
        return opened.compareTo(other.opened);
    }

    @Override
    public String toString() {
        return opened.toString();
    }

    /** Written out as {@link Position#equals} is. */
    @Override
    public boolean equals(Object other) {
        return other instanceof SessionId id && opened.equals(id.opened);
    }

    @Override
    public int hashCode() {
        return opened.hashCode();
    }
}
