package org.ftqueue.internal.connection;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Tells a node that says nothing from one that is busy with a long message, and from a client that had no time to listen. A link of a
 * megabit takes ten seconds for the longest item, in either direction. To be asked again and again; confined to one thread.
 */
final class SilenceTimeout {
    /** What a link carries at least. */
    static final int BYTES_PER_SECOND = 100_000;

    /** So many times the patience, for a node that goes on with other things and never with this one. */
    static final int STUCK = 5;

    /** What is longer between two looks is a pause of this process, in which much may have come that it has not read. */
    private static final long LISTENED_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** After this part of the timeout other nodes are asked: by default just before they can have elected a leader. */
    private static final int SUSPICIOUS_PART = 8;

    private final long patienceNanos;
    private long lookNanos;
    private long quietNanos;
    private long unansweredNanos;

    SilenceTimeout(Duration patience) {
        this.patienceNanos = patience.toNanos();
    }

    /**
     * Whether the node is to be left.
     *
     * @param heard      whether anything came from it since the last look, be it a part of a message
     * @param sinceNanos when the oldest request that lacks an answer was sent
     * @param sentBytes  how long the requests are that lack one
     */
    boolean isTooLong(long nowNanos, boolean heard, long sinceNanos, long sentBytes) {
        long listened = Math.min(nowNanos - lookNanos, LISTENED_NANOS);
        lookNanos = nowNanos;
        quietNanos = heard ? 0 : Math.min(quietNanos + listened, nowNanos - sinceNanos);
        unansweredNanos = Math.min(unansweredNanos + listened, nowNanos - sinceNanos);
        long sending = sentBytes * TimeUnit.SECONDS.toNanos(1) / BYTES_PER_SECOND;
        return quietNanos > patienceNanos + sending || unansweredNanos > STUCK * patienceNanos + sending;
    }

    /** Returns whether, at the last look, the node had been silent for long enough to ask others who leads. */
    boolean isSuspicious() {
        return quietNanos >= patienceNanos / SUSPICIOUS_PART;
    }
}
