package org.ftqueue.shell.command.work.route;

import java.util.Map;
import java.util.regex.Pattern;

/** Finds the W3C trace context among the attributes of a job. Thread-safe. */
public final class TraceHeaders {
    private static final String PARENT = "traceparent";
    private static final String STATE = "tracestate";
    private static final Pattern VALID_PARENT =
            Pattern.compile("[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}[!-~]{0,200}");
    private static final Pattern VALID_STATE = Pattern.compile("[ -~]{1,512}");

    private TraceHeaders() {}

    /** Returns the headers by their names in lower case. A malformed value is left out, since a trace must not fail its job. */
    public static Map<String, String> of(Map<String, String> attributes) {
        String parent = attributes.get(PARENT);
        if (parent == null || !VALID_PARENT.matcher(parent).matches()) {
            return Map.of();
        }
        String state = attributes.getOrDefault(STATE, "");
        return VALID_STATE.matcher(state).matches() ? Map.of(PARENT, parent, STATE, state) : Map.of(PARENT, parent);
    }
}
