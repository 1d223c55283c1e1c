package org.ftqueue.ordering.leader;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.ordering.leader.turns.Waiting;
import org.ftqueue.wire.LogEntryCodec;
import org.ftqueue.wire.demand.TouchedItems;

/**
 * Estimates how long the state machine takes for a request and for each of its items, from the last entries. The length of a request does not tell: a few bytes
 * can move a thousand items. Time in the log and the network is left out, since smaller entries would not shorten it. Thread-safe.
 */
final class ApplyCost {
    /** Nobody is answered while an entry is applied, and clients look for another leader after twice this time. */
    static final long ENTRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** An entry may always have so many requests. Smaller entries are not measured. */
    static final int LEAST_REQUESTS = 32;

    /** Items that take so long fill an entry, as the bytes of {@link LogEntryCodec#SOFT_LIMIT_BYTES} do in about that time. */
    static final long ITEMS_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** An entry with fewer items beyond one for each request says nothing about their cost. */
    private static final int LEAST_ITEMS = 256;

    // By opcode. A take may get far fewer items than it asks for; then each of them counts for less.
    private final long[] lastItemNanos = new long[256];
    private final AtomicLongArray itemNanos = new AtomicLongArray(256);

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

    /**
     * Learns in the same way from an entry with so many items, of which this request had most. One that few items have filled
     * counts too, or an estimate that is too high would keep all entries too small to correct it.
     */
    void learnItems(Envelope largest, int requests, long items, boolean filled, long nanos) {
        if (filled || items - requests >= LEAST_ITEMS) {
            int opcode = largest.command()[0] & 0xff;
            itemNanos.set(opcode, Math.min(nanos / items, lastItemNanos[opcode]));
            lastItemNanos[opcode] = nanos / items;
        }
    }

    /** Returns the request with its items and their cost. On a slow disk, where an entry takes long anyway, more of them fit into one. */
    Waiting weigh(Envelope request, Consumer<Outcome> answer, long nowNanos, long latestEntryNanos) {
        long fillingNanos = Math.max(ITEMS_NANOS, Math.min(latestEntryNanos / 4, ENTRY_NANOS));
        int items = TouchedItems.of(request);
        long nanos = items == 1 ? 0 : (items - 1) * itemNanos.get(request.command()[0] & 0xff);
        long bytes = Math.min(nanos, ENTRY_NANOS) * LogEntryCodec.SOFT_LIMIT_BYTES / fillingNanos;
        return new Waiting(request, answer, nowNanos, items, (int) bytes);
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
