package org.ftqueue.internal.env;

/** The only access to time. Leases, delays and timeouts use the monotonic clock alone. */
public interface Clock {

    /** Nanoseconds since some fixed moment; never goes back. Thread-safe. */
    long monotonicNanos();

    /** Returns the time of day in milliseconds since 1970. It can jump in both directions. Thread-safe. */
    default long timeOfDayMillis() {
        return System.currentTimeMillis();
    }

    /** The clock of this machine. */
    static Clock system() {
        return System::nanoTime;
    }
}
