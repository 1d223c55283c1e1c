package org.ftqueue.lab.causal.config;

import java.util.Objects;

/** What is written in data centre {@code from} arrives in data centre {@code to} only after the delay. */
public record LinkConfig(int from, int to, LinkDelay delay) {
    public LinkConfig {
        Objects.requireNonNull(delay);
        if (from == to) {
            throw new IllegalArgumentException(
                    "a link leads from one data centre to another, not from " + from + " to " + to);
        }
    }

    /** As it stands in the file: {@code 1->3}. */
    public String name() {
        return from + "->" + to;
    }
}
