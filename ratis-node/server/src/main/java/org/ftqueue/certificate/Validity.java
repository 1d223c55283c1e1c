package org.ftqueue.certificate;

import java.time.Duration;
import java.time.Instant;

/** From when to when a certificate is good, both included, to the second. */
public record Validity(Instant from, Instant until) {
    public Validity {
        if (!from.isBefore(until)) {
            throw new IllegalArgumentException(
                    "a certificate cannot expire at " + until + " and become valid at " + from);
        }
    }

    public static Validity lasting(Duration length, Instant from) {
        return new Validity(from, from.plus(length));
    }
}
