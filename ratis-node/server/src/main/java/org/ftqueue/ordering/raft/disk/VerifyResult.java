package org.ftqueue.ordering.raft.disk;

import java.util.List;
import java.util.Optional;

/**
 * What a directory without damage holds.
 *
 * @param vote     empty if the node never took part
 * @param snapshot from which the node would start
 * @param log      what the log adds to it
 * @param remains  what a crash left, in the order in which it is to be cleared away
 */
public record VerifyResult(
        Optional<TermAndVote> vote, Optional<SnapshotFile> snapshot, LogExtent log, List<CrashLeftover> remains) {
    public VerifyResult {
        remains = List.copyOf(remains);
    }

    /** Nothing was ever stored. */
    static final VerifyResult EMPTY = new VerifyResult(Optional.empty(), Optional.empty(), LogExtent.EMPTY, List.of());

    /**
     * From where to where a log goes.
     *
     * @param first index of its first entry, -1 if it has none
     * @param last  index of its last entry, -1 if it has none
     * @param term  of its last entry
     * @param bytes of all its entries on disk
     */
    public record LogExtent(int files, long first, long last, long term, long bytes) {
        static final LogExtent EMPTY = new LogExtent(0, -1, -1, 0, 0);

        public long entries() {
            return first < 0 ? 0 : last - first + 1;
        }
    }
}
