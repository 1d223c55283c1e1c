package org.ftqueue.shell.command.bench;

import java.util.List;
import java.util.Locale;

/** What the clients of a run do. */
enum Workload {
    /** Each operation adds one item. */
    PUSH,
    /** Each operation takes one item out of a queue that was filled before. */
    POP,
    /** Push and pop in turn, each counted as one operation; the queue stays short. */
    PAIRS;

    /** @param text one of them, or {@code all} for one after the other */
    static List<Workload> parse(String text) {
        if (text.equalsIgnoreCase("all")) {
            return List.of(values());
        }
        try {
            return List.of(valueOf(text.toUpperCase(Locale.ROOT)));
        } catch (IllegalArgumentException unknown) {
            throw new IllegalArgumentException("'" + text + "' is not an operation; use push, pop, pairs or all");
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
