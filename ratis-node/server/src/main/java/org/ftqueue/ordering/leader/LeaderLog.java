package org.ftqueue.ordering.leader;

import java.util.concurrent.CompletableFuture;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.SearchResult;
import org.ftqueue.ordering.space.MajoritySpace;

/** The replicated log and the other members, as the leader's services see them. Only {@link #submit} may block. */
public interface LeaderLog {
    /**
     * Gives an entry its place in the log before it returns. Later the log either applies it and calls {@link EntryBatcher#applied},
     * or fails it and calls {@link EntryBatcher#finished}. Called on the submitting thread.
     */
    void submit(Batch batch);

    /** Returns the round trip to the nearest majority; 0 if it is not known. Any thread. */
    long roundTripNanos();

    /** Returns how long an fsync takes on this node. Any thread. */
    long fsyncMillis();

    /** Returns what the disks of the followers allow. Any thread. */
    MajoritySpace followers();

    /** Asks all members for a chunk. Any thread. */
    CompletableFuture<SearchResult> search(ChunkName chunk);
}
