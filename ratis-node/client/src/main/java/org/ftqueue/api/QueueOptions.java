package org.ftqueue.api;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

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

    /**
     * Changes each option that is given, and leaves the other.
     *
     * @param deadLetters the label of the dead-letter queue, or an empty text for {@code LABEL.dead}
     */
    public record Change(OptionalInt maxDeliveries, Optional<String> deadLetters) {
        /** Changes nothing. */
        public static final Change NONE = new Change(OptionalInt.empty(), Optional.empty());

        /** Throws {@link IllegalArgumentException} for a negative limit or a wrong label. */
        public Change {
            var unused = new QueueOptions(maxDeliveries.orElse(0), label(deadLetters));
        }

        private static Optional<Label> label(Optional<String> text) {
            return text.filter(given -> !given.isEmpty()).map(Label::of);
        }

        /** Returns this change with a limit on deliveries; 0 for none. */
        public Change withMaxDeliveries(int most) {
            return new Change(OptionalInt.of(most), deadLetters);
        }

        /** Returns this change with a dead-letter queue. */
        public Change withDeadLetters(Label queue) {
            return new Change(maxDeliveries, Optional.of(queue.toString()));
        }

        /** Returns whether it changes nothing. */
        public boolean isEmpty() {
            return maxDeliveries.isEmpty() && deadLetters.isEmpty();
        }

        /** Returns whether both options are given. */
        public boolean isWhole() {
            return maxDeliveries.isPresent() && deadLetters.isPresent();
        }

        /** Returns the options after this change. */
        public QueueOptions appliedTo(QueueOptions before) {
            return new QueueOptions(
                    maxDeliveries.orElse(before.maxDeliveries()),
                    deadLetters.isPresent() ? label(deadLetters) : before.deadLetters());
        }
    }
}
