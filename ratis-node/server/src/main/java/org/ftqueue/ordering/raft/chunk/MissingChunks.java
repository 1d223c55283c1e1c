package org.ftqueue.ordering.raft.chunk;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.ftqueue.ordering.ChunkName;
import org.jspecify.annotations.Nullable;

/** The chunks that this node needs and has no good copy of, and what the log says about them. Thread-safe. */
final class MissingChunks {
    /** A lost directory must not write a line for each of its chunks. Counted until none is missing. */
    private static final int MOST_LINES = 40;

    private final ChunkStore.Listener listener;
    private final NavigableSet<ChunkName> names = new TreeSet<>();
    private @Nullable ChunkName lastTried;
    private int lines;
    private boolean toldOfFailedRead;
    private long repaired;

    MissingChunks(ChunkStore.Listener listener) {
        this.listener = listener;
    }

    /**
     * Notes a chunk; returns whether that is news.
     *
     * @param what one line that names it and says what is wrong
     */
    synchronized boolean add(ChunkName name, String what) {
        toldOfFailedRead &= !names.isEmpty();
        boolean added = names.add(name);
        if (added && lines < MOST_LINES) {
            lines++;
            listener.warning(what + "; it is fetched from another node"
                    + (lines == MOST_LINES ? "; further chunks are not logged, but 'ftq log verify' lists them" : ""));
        }
        return added;
    }

    /** Logs that no node gave a missing chunk to a read, which can stall a queue. Does so once, until none is missing. */
    synchronized void readFailed(ChunkName name, String line) {
        if (!toldOfFailedRead && names.contains(name)) {
            toldOfFailedRead = true;
            listener.warning(line + "; its items wait until a node has one");
        }
    }

    /** Notes that there is a good copy of a chunk, whether it was missing or not. */
    synchronized void found(ChunkName name) {
        if (!names.remove(name)) {
            return;
        }
        repaired++;
        if (names.isEmpty()) {
            listener.notice("chunk " + name + " is repaired, and no chunk is missing");
            lines = 0;
        } else if (lines < MOST_LINES) {
            listener.notice("chunk " + name + " is repaired");
        }
    }

    /** Forgets the chunks that are needed no more. */
    synchronized void forget(Predicate<ChunkName> needless) {
        if (names.removeIf(needless) && names.isEmpty()) {
            listener.notice("the missing chunks are no longer needed");
            lines = 0;
        }
    }

    /** Returns the chunks in turn, so that those which nobody has do not hold up the others. */
    synchronized List<ChunkName> next(int most) {
        List<ChunkName> next = new ArrayList<>();
        ChunkName at = lastTried;
        while (next.size() < Math.min(most, names.size())) {
            ChunkName higher = at == null ? null : names.higher(at);
            at = higher == null ? names.first() : higher;
            next.add(at);
        }
        lastTried = at;
        return next;
    }

    /** Returns those with the lowest numbers. */
    synchronized List<ChunkName> first(int most) {
        return names.stream().limit(most).toList();
    }

    synchronized boolean contains(ChunkName name) {
        return names.contains(name);
    }

    synchronized int count() {
        return names.size();
    }

    /** Returns how many were found again since the start. */
    synchronized long repaired() {
        return repaired;
    }
}
