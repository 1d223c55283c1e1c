package org.ftqueue.ordering.leader.paging;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.TimeUnit;
import org.ftqueue.ordering.Backlog;

/** Knows the queues that were read lately, and which of their loaded items must not go back to disk yet. */
final class WorkingSet {
    /** What was loaded for a request stays at least so long, so that the request finds it. */
    static final long NEEDED_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** While further reads are slow, it stays at most so long. */
    private static final long LONGEST_NEEDED_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A queue that nobody has read for so long is no longer loaded ahead. */
    private static final long USED_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** What is known of one queue. */
    final class Use {
        private long usedNanos;
        long retryAtNanos;
        int loads;

        /** Of all loads since the queue came into use. */
        long loadedBytes;

        // When its last load for a request began, and when one last ended.
        long askedNanos;
        private long loadedNanos;

        private long neededUntilNanos;

        /** The same without searches. What they pass is of no use to their requests, and would add up over all queues. */
        private long allNeededUntilNanos;

        private Use(long nowNanos) {
            usedNanos = nowNanos;
            neededUntilNanos = nowNanos;
            allNeededUntilNanos = nowNanos;
            retryAtNanos = nowNanos;
        }

        void need(Backlog.Load load, long nowNanos) {
            loadedNanos = nowNanos;
            neededUntilNanos = nowNanos + neededNanos;
            allNeededUntilNanos = load.searches() ? allNeededUntilNanos : neededUntilNanos;
        }

        private boolean isNeeded(long nowNanos) {
            return loads > 0 || nowNanos - neededUntilNanos < 0;
        }
    }

    /** The least recently used first. */
    private final Map<Integer, Use> uses = new LinkedHashMap<>();

    private long neededNanos = NEEDED_NANOS;

    /** Notes how long a load took through the log. On a slow disk, a request that needs another load takes as long to say so. */
    void loadTook(long nanos) {
        neededNanos = Math.max(NEEDED_NANOS, Math.min(2 * nanos, USED_NANOS));
    }

    /** Returns how long the items stay that were loaded for a request. */
    long neededNanos() {
        return neededNanos;
    }

    /** Notes that a request has used the queue. */
    void use(int queueId, long nowNanos) {
        Use use = uses.remove(queueId);
        use = use == null ? new Use(nowNanos) : use;
        use.usedNanos = nowNanos;
        uses.put(queueId, use);
    }

    Use of(int queueId, long nowNanos) {
        return uses.computeIfAbsent(queueId, id -> new Use(nowNanos));
    }

    int size() {
        return uses.size();
    }

    boolean contains(int queueId) {
        return uses.containsKey(queueId);
    }

    boolean isAnyNeeded(long nowNanos) {
        return uses.values().stream().anyMatch(use -> use.isNeeded(nowNanos));
    }

    /** Returns how much of a queue's first ready items stays in the heap. */
    long keptBytes(int queueId, long aheadBytes, long nowNanos) {
        Use use = uses.get(queueId);
        return use == null ? 0 : nowNanos - use.allNeededUntilNanos < 0 ? Backlog.KEEP_ALL : 2 * aheadBytes;
    }

    /** Returns whether all that was loaded of a queue's list stays. */
    boolean keepsList(int queueId, long nowNanos) {
        Use use = uses.get(queueId);
        return use != null && nowNanos - use.neededUntilNanos < 0;
    }

    /** Keeps what is needed now, if a read of one of these ages began during its load or just after: it may be for the same request. */
    void prolong(NavigableSet<Long> readAges, long nowNanos) {
        for (Use use : uses.values()) {
            Long age = readAges.floor(nowNanos - use.askedNanos);
            if (age != null && age <= LONGEST_NEEDED_NANOS && age >= nowNanos - use.loadedNanos - NEEDED_NANOS) {
                use.neededUntilNanos =
                        nowNanos - use.neededUntilNanos < 0 ? nowNanos + neededNanos : use.neededUntilNanos;
                use.allNeededUntilNanos =
                        nowNanos - use.allNeededUntilNanos < 0 ? use.neededUntilNanos : use.allNeededUntilNanos;
            }
        }
    }

    void forgetIdle(long nowNanos) {
        for (Iterator<Use> oldest = uses.values().iterator(); oldest.hasNext(); ) {
            Use use = oldest.next();
            if (nowNanos - use.usedNanos <= USED_NANOS) {
                return;
            } else if (!use.isNeeded(nowNanos)) {
                oldest.remove();
            }
        }
    }
}
