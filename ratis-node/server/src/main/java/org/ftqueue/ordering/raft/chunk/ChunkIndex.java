package org.ftqueue.ordering.raft.chunk;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ftqueue.ordering.ChunkName;
import org.jspecify.annotations.Nullable;

/**
 * Where each chunk is, and how much of each file is in use. A chunk has one place, the one that was noted last. The places are the
 * links of the hash table, so a chunk takes less than 60 bytes of heap, half of what a map would. Thread-safe; never waits for a disk.
 */
final class ChunkIndex {
    private final Map<Long, Account> files = new TreeMap<>();
    private @Nullable Place[] buckets = new Place[16];
    private int count;
    private long chunkBytes;

    /** One copy of a chunk. */
    static final class Place {
        private final long number;
        private final int length;
        private final int crc;
        private final Account account;
        private final int offset;
        private @Nullable Place next;
        private volatile boolean damaged;

        /** No kept snapshot needs it, and no later state will. */
        volatile boolean dead;

        /** This process has written its bytes, or has read and checked them. Otherwise only a table of contents vouches for them. */
        volatile boolean checked;

        private Place(ChunkFormat.Entry entry, Account account) {
            this.number = entry.name().number();
            this.length = entry.name().length();
            this.crc = entry.name().crc();
            this.account = account;
            this.offset = entry.offset();
        }

        ChunkName name() {
            return new ChunkName(number, length, crc);
        }

        long file() {
            return account.number;
        }

        int offset() {
            return offset;
        }

        boolean isDamaged() {
            return damaged;
        }
    }

    /**
     * One file at one moment.
     *
     * @param usedBytes of the chunks that have their place in it, with their headers and entries
     * @param damaged   whether one of those is known to be damaged
     */
    record FileUse(long number, long bytes, long usedBytes, boolean closed, boolean damaged) {
        long unusedBytes() {
            return Math.max(0, bytes - usedBytes - ChunkFormat.FOOTER_BYTES);
        }
    }

    private static final class Account {
        final long number;
        long bytes;
        long usedBytes;
        int damaged;
        boolean closed;

        Account(long number) {
            this.number = number;
        }
    }

    /** Returns the place of a chunk, null if it has none. */
    synchronized @Nullable Place find(ChunkName name) {
        Place place = buckets[bucket(name.number())];
        while (place != null
                && (place.number != name.number() || place.length != name.length() || place.crc != name.crc())) {
            place = place.next;
        }
        return place;
    }

    /** Notes the place of a chunk; returns whether it had another one. */
    synchronized boolean add(long file, ChunkFormat.Entry entry) {
        Place place = new Place(entry, files.computeIfAbsent(file, Account::new));
        Place before = find(entry.name());
        if (before != null) {
            place.dead = before.dead;
            remove(before);
        }
        if (count == buckets.length) {
            List<Place> all = places();
            buckets = new Place[2 * count];
            all.forEach(this::link);
        }
        link(place);
        count++;
        chunkBytes += place.length;
        place.account.usedBytes += ChunkFormat.storedBytes(place.length);
        place.account.bytes = Math.max(place.account.bytes, entry.end());
        return before != null;
    }

    /** Forgets a place, unless the chunk has another one by now. */
    @SuppressWarnings("ReferenceEquality")
    synchronized void remove(Place place) {
        int bucket = bucket(place.number);
        Place previous = null;
        for (Place at = buckets[bucket]; at != null; previous = at, at = at.next) {
            if (at == place) {
                setDamaged(place, false);
                if (previous == null) {
                    buckets[bucket] = place.next;
                } else {
                    previous.next = place.next;
                }
                count--;
                chunkBytes -= place.length;
                place.account.usedBytes -= ChunkFormat.storedBytes(place.length);
                return;
            }
        }
    }

    /** Notes what a read has found; returns false, and notes nothing, if this is no longer the place of its chunk. */
    synchronized boolean setDamaged(Place place, boolean damaged) {
        if (!place.equals(find(place.name()))) {
            return false;
        }
        if (place.damaged != damaged) {
            place.damaged = damaged;
            place.account.damaged += damaged ? 1 : -1;
        }
        return true;
    }

    /** Notes that a file has this length, and that nothing more is written to it. */
    synchronized void closed(long file, long bytes) {
        Account account = files.computeIfAbsent(file, Account::new);
        account.bytes = bytes;
        account.closed = true;
    }

    /** Forgets a file in which no chunk has its place. */
    synchronized void deleted(long file) {
        files.remove(file);
    }

    /** Returns all places, in no order. */
    synchronized List<Place> places() {
        List<Place> places = new ArrayList<>(count);
        for (Place first : buckets) {
            for (Place place = first; place != null; place = place.next) {
                places.add(place);
            }
        }
        return places;
    }

    /** Returns all files in ascending order. */
    synchronized List<FileUse> files() {
        return files.values().stream()
                .map(file -> new FileUse(file.number, file.bytes, file.usedBytes, file.closed, file.damaged > 0))
                .toList();
    }

    synchronized boolean hasFiles() {
        return !files.isEmpty();
    }

    /** Returns how many chunks have a place. */
    synchronized int count() {
        return count;
    }

    /** Returns the sum of their lengths. */
    synchronized long chunkBytes() {
        return chunkBytes;
    }

    /** Returns the sum of the lengths of the files. */
    synchronized long fileBytes() {
        return files.values().stream().mapToLong(file -> file.bytes).sum();
    }

    private void link(Place place) {
        int bucket = bucket(place.number);
        place.next = buckets[bucket];
        buckets[bucket] = place;
    }

    /** The chunks of one queue among many have numbers at equal distances, which must not share buckets. */
    private int bucket(long number) {
        return (int) ((number * 0x9E3779B97F4A7C15L) >>> Integer.SIZE) & (buckets.length - 1);
    }
}
