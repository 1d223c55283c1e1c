package org.ftqueue.config;

import java.util.Optional;
import org.ftqueue.api.QueueLimits;

/** A limit on the items or bytes of one queue, as a configuration has it: a number, or {@code none} in any case. */
public record QueueLimit(long value) {
    private static final String NONE = "none";

    /** Returns the type of a key that holds such a limit. */
    static ValueType<QueueLimit> type(String unit) {
        ValueType<Long> number = ValueType.whole(1L, Long.MAX_VALUE, unit);
        return new ValueType<>(
                number.says() + ", or " + NONE,
                unit,
                text -> text.equalsIgnoreCase(NONE) || text.equalsIgnoreCase("no limit")
                        ? Optional.of(new QueueLimit(QueueLimits.NONE))
                        : number.parse().apply(text).map(QueueLimit::new));
    }

    /** Returns the text that {@link #type} parses. */
    @Override
    public String toString() {
        return value == QueueLimits.NONE ? NONE : Long.toString(value);
    }
}
