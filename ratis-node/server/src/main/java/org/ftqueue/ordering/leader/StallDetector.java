package org.ftqueue.ordering.leader;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Says what a leader has to do about a log that stands still. To be looked at every {@link #LOOK_MILLIS}, by one thread.
 *
 * <p>Leases end by the time that entries carry, so it must go on. And a connection that breaks may take the answer to the last
 * entry along: Ratis asks no more until it has another entry to send, while whoever could add one waits for that answer.
 */
final class StallDetector {
    static final long LOOK_MILLIS = 100;

    private static final int LOOKS_FOR_TIME = 10;
    private static final int LOOKS_FOR_AN_ANSWER = 3;
    private static final int MOST_LOOKS_FOR_AN_ANSWER = 30;
    private static final int LOOKS_UNTIL_ELECTION = 30;

    private final int looksBetweenEntries;
    private final LongSupplier entryNanos;
    private long index;
    private int looks;
    private boolean helped;
    private boolean began;

    /** Grows with each election that did not help: the first entry of a leader may wait until a follower has a snapshot. */
    private int looksUntilElection = LOOKS_UNTIL_ELECTION;

    /**
     * @param electionTimeoutMillis the longest. Ratis looks whether a leader still has a majority only when nothing has happened
     *                              for as long, so what is added to a log that stands still must leave it such pauses
     * @param entryNanos            how long the latest entry took. On a slow disk, a needless entry delays the next request by an fsync
     */
    StallDetector(int electionTimeoutMillis, LongSupplier entryNanos) {
        this.entryNanos = entryNanos;
        this.looksBetweenEntries = (int) (2 * electionTimeoutMillis / LOOK_MILLIS);
    }

    /** What is to be done. */
    enum Remedy {
        NONE,
        /** Add an entry without requests. */
        ENTRY,
        /** Let somebody be elected: a leader can add nothing before its first entry is committed. */
        ELECTION
    }

    /**
     * Looks.
     *
     * @param appliedIndex of the last entry that was applied
     * @param needsTime    whether something ends by time
     * @param awaited      whether an entry is on its way
     * @param begins       whether the first entry of this leader is
     */
    Remedy look(long appliedIndex, boolean needsTime, boolean awaited, boolean begins) {
        if (appliedIndex != index) {
            index = appliedIndex;
            looks = 0;
            helped = false;
            looksUntilElection = LOOKS_UNTIL_ELECTION;
            return Remedy.NONE;
        }
        if (begins && !began) {
            looks = 0;
        }
        began = begins;
        looks++;
        if (begins) {
            Remedy remedy = after(looksUntilElection, Remedy.ELECTION);
            looksUntilElection *= remedy == Remedy.ELECTION ? 2 : 1;
            return remedy;
        }
        if (awaited) {
            long usual = Math.min(
                    2 * TimeUnit.NANOSECONDS.toMillis(entryNanos.getAsLong()) / LOOK_MILLIS, MOST_LOOKS_FOR_AN_ANSWER);
            return after(Math.max((int) usual, helped ? looksBetweenEntries : LOOKS_FOR_AN_ANSWER), Remedy.ENTRY);
        }
        return needsTime ? after(LOOKS_FOR_TIME, Remedy.ENTRY) : Remedy.NONE;
    }

    private Remedy after(int patience, Remedy remedy) {
        if (looks < patience) {
            return Remedy.NONE;
        }
        looks = 0;
        helped = true;
        return remedy;
    }
}
