package org.ftqueue.shell.recording;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The spans of several subjects, each of which is in at most one state at a time. For one thread. */
final class Spans {
    private static final int MAX_SPANS = 10_000;

    private final Map<String, Span> open = new LinkedHashMap<>();
    private final FirstAndLast<Span> closed = new FirstAndLast<>(MAX_SPANS);

    /** Puts the subject into this state, unless it is in it. */
    void begin(String subject, Span.Kind kind, String text, long nowMillis) {
        Span current = open.get(subject);
        if (current == null || current.kind() != kind || !current.text().equals(text)) {
            end(subject, nowMillis);
            open.put(subject, new Span(subject, kind, nowMillis, nowMillis, text));
        }
    }

    boolean isOpen(String subject) {
        return open.containsKey(subject);
    }

    /** Ends the subject's state, and returns whether it had one. */
    boolean end(String subject, long nowMillis) {
        Span current = open.remove(subject);
        if (current != null) {
            add(current.until(nowMillis));
        }
        return current != null;
    }

    void endAll(long nowMillis) {
        new ArrayList<>(open.keySet()).forEach(subject -> end(subject, nowMillis));
    }

    void add(Span span) {
        closed.add(span, 1, 1);
    }

    /** Returns the spans that have ended. */
    List<Span> ended() {
        return closed.items();
    }

    long omitted() {
        return closed.omitted();
    }
}
