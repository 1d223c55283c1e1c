package org.ftqueue.ordering.leader;

import java.util.concurrent.TimeUnit;

/**
 * Estimates how long the state machine takes for a request, from the last entries. The length of a request does not tell: a few bytes
 * can move a thousand items. Time in the log and the network is left out, since smaller entries would not shorten it. Thread-safe.
 */
final class ApplyCost {
    /** Nobody is answered while an entry is applied, and clients look for another leader after twice this time. */
    static final long ENTRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** An entry may always have so many requests. Smaller entries are not measured. */
    static final int LEAST_REQUESTS = 32;

    private long lastNanos;
    private volatile long requestNanos;

    /** Learns from an entry. The faster of the last two counts, so that one pause of the process changes nothing. Apply thread only. */
    void learn(int requests, long nanos) {
        if (requests >= LEAST_REQUESTS) {
            long each = nanos / requests;
            requestNanos = Math.min(each, lastNanos);
            lastNanos = each;
        }
    }

    /** Returns the time that so many requests will take; 0 while nothing is known. */
    long nanosOf(int requests) {
        return requests * requestNanos;
    }

    /** Returns whether an entry with so many requests should get no more. */
    boolean fillsEntry(int requests) {
        return requests >= LEAST_REQUESTS && nanosOf(requests) >= ENTRY_NANOS;
    }
}
