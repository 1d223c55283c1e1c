package org.ftqueue.statemachine.queue.state;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * Keeps the ids of items apart from those that the cluster gave before it was restored to an earlier state. A restored cluster's log
 * is in a new era. Two restores of one backup have the same era, so ids get the checksum of the era's first entry, which covers the
 * leader's clock to the nanosecond.
 */
public final class IdEra {
    /** Of the log, when {@link #tag} was chosen. */
    private long logEra;

    private int tag;

    /** These two are of the entry that is being applied, and are not stored. */
    private long entryEra;

    private int entryCrc;

    public void entryBegins(long era, int crc) {
        entryEra = era;
        entryCrc = crc;
    }

    /** Must be called at level 3 before a command of the entry runs. Returns whether an era has begun. */
    public boolean renewIfRestored() {
        if (entryEra == logEra) {
            return false;
        }
        logEra = entryEra;
        tag = entryCrc == 0 ? 1 : entryCrc;
        return true;
    }

    /** Keeps the era of ids through the log's next era. Returns false, and changes nothing, if an earlier restore has yet to renew it. */
    public boolean continueAfter(long era) {
        if (logEra != era) {
            return false;
        }
        logEra++;
        return true;
    }

    /** Returns the checksum of the entry that is being applied. */
    public int entryCrc() {
        return entryCrc;
    }

    /** Returns the era of the ids that are given now. */
    public int tag() {
        return tag;
    }

    // ---- snapshots

    /** What a snapshot holds. */
    public record Stored(long logEra, int tag) {
        public static final Stored FIRST = new Stored(0, 0);

        public void writeTo(DataOutputStream out) throws IOException {
            out.writeLong(logEra);
            out.writeInt(tag);
        }

        public static Stored read(DataInputStream in) throws IOException {
            return new Stored(in.readLong(), in.readInt());
        }
    }

    Stored freeze() {
        return new Stored(logEra, tag);
    }

    void restore(Stored stored) {
        logEra = stored.logEra();
        tag = stored.tag();
        entryEra = logEra;
    }
}
