package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.apache.ratis.server.RaftServerConfigKeys;

/**
 * Inspects the bytes of the open segment from its first unreadable entry on, for signs of a torn write.
 *
 * <p>Ratis appends into zeros, and fsyncs one write before it begins the next. After a power cut, each sector of the last
 * write has either its new content or the content that it had before. Not thread-safe.
 */
final class TailBytes {
    /** The smallest unit that a disk writes atomically; larger sectors and pages are multiples of it. */
    static final int SECTOR_BYTES = 512;

    /** Ratis fsyncs after this many entries at the latest. */
    static final int MAX_ENTRIES_IN_A_WRITE = RaftServerConfigKeys.Log.FORCE_SYNC_NUM_DEFAULT;

    /** An entry begins with its length and its term: none of its first three bytes is zero. */
    private static final int NONZERO_START_BYTES = 3;

    private static final int TERM_TAG = 0x08;
    private static final int INDEX_TAG = 0x10;

    private final FileWindow in;
    private final long position;
    private final long firstIndex;

    /**
     * Looks at an open file, which the caller closes.
     *
     * @param position   offset of the first unreadable entry
     * @param firstIndex the index that this entry must have
     */
    TailBytes(FileWindow in, long position, long firstIndex) {
        this.in = in;
        this.position = position;
        this.firstIndex = firstIndex;
    }

    /** Returns the number of bytes up to the last one that is not zero. */
    long length() throws IOException {
        return Math.max(0, in.lastByteThatIsNotZero() + 1 - position);
    }

    /**
     * Tells whether the first sector still has its content from before the write: the end of the previous entry, then zeros.
     * That proves that the fsync of this write never returned. A sector that was erased later has lost the previous entry, too.
     */
    boolean startsInOldSector() throws IOException {
        long start = position - position % SECTOR_BYTES;
        long end = Math.min(start + SECTOR_BYTES, in.size());
        return end - position >= NONZERO_START_BYTES && isZero(position, end) && !isZero(start, position);
    }

    /** Tells whether a sector before this offset has only zeros in the place of the tail. */
    boolean hasBlankSectorBefore(long limit) throws IOException {
        for (long from = position; from < limit; from = nextSector(from)) {
            if (isZero(from, Math.min(nextSector(from), in.size()))) {
                return true;
            }
        }
        return false;
    }

    /** Tells whether no intact entry is too far from the unreadable one to be of the same write. */
    boolean fitsOneWrite() throws IOException {
        return intactEntries().lastIndex() - firstIndex < MAX_ENTRIES_IN_A_WRITE;
    }

    /**
     * The entries with a valid checksum after the unreadable one.
     *
     * @param firstPosition offset of the first of them; empty if there is none
     * @param lastIndex     index of the last of them; that of the unreadable entry if there is none
     */
    record IntactEntries(OptionalLong firstPosition, long lastIndex) {}

    /** Searches at every offset, since the length of the unreadable entry may be lost. */
    IntactEntries intactEntries() throws IOException {
        OptionalLong first = OptionalLong.empty();
        long last = firstIndex;
        long end = position + length();
        long at = position + 1;
        while (at < end) {
            Varint length = Varint.read(in, at);
            long index = indexAt(at + length.bytes());
            if (index > last && index - firstIndex <= at - position && hasValidChecksum(at, length)) {
                first = OptionalLong.of(first.orElse(at));
                last = index;
                at += length.bytes() + length.value() + SegmentReader.CRC_BYTES;
            } else {
                at++;
            }
        }
        return new IntactEntries(first, last);
    }

    /** Returns the index if a term and an index are stored here, and -1 otherwise. */
    private long indexAt(long at) throws IOException {
        if (!hasByte(at, TERM_TAG)) {
            return -1;
        }
        long afterTerm = at + 1 + Varint.read(in, at + 1).bytes();
        return hasByte(afterTerm, INDEX_TAG) ? Varint.read(in, afterTerm + 1).value() : -1;
    }

    private boolean hasByte(long at, int value) throws IOException {
        return in.available(at, 1) == 1 && in.at(at) == value;
    }

    private boolean hasValidChecksum(long at, Varint length) throws IOException {
        if (length.value() > SegmentReader.MAX_ENTRY_BYTES) {
            return false;
        }
        int checked = length.bytes() + (int) length.value();
        if (in.available(at, checked + SegmentReader.CRC_BYTES) < checked + SegmentReader.CRC_BYTES) {
            return false;
        }
        CRC32C crc = new CRC32C();
        crc.update(in.slice(at, checked));
        return in.slice(at + checked, SegmentReader.CRC_BYTES).getInt() == (int) crc.getValue();
    }

    private boolean isZero(long from, long to) throws IOException {
        in.available(from, (int) (to - from));
        for (long at = from; at < to; at++) {
            if (in.at(at) != 0) {
                return false;
            }
        }
        return true;
    }

    private static long nextSector(long at) {
        return at - at % SECTOR_BYTES + SECTOR_BYTES;
    }
}
