package org.ftqueue.api;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;

/**
 * What happens to items that are given out again and again.
 *
 * @param maxDeliveries after so many an item moves to the dead-letter queue; 0 if it never does
 * @param deadLetters   the label of that queue; empty for {@code LABEL.dead}
 */
public record QueueOptions(int maxDeliveries, Optional<Label> deadLetters) {
    public static final QueueOptions DEFAULT = new QueueOptions(20, Optional.empty());

    private static final String SUFFIX = ".dead";

    public QueueOptions {
        Objects.requireNonNull(deadLetters, "deadLetters");
        if (maxDeliveries < 0) {
            throw new IllegalArgumentException("the limit on deliveries is at least 1, or 0 for no limit");
        }
    }

    /** Where items of the queue with this label go; empty if no label can be made for it. */
    public Optional<Label> deadLettersOf(Label queue) {
        if (deadLetters.isPresent()) {
            return deadLetters;
        }
        String label = queue + SUFFIX;
        return label.getBytes(StandardCharsets.UTF_8).length > Label.MAX_BYTES
                ? Optional.empty()
                : Optional.of(Label.of(label));
    }
}
