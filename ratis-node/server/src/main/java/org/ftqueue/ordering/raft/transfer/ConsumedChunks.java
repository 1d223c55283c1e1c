package org.ftqueue.ordering.raft.transfer;

import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkStore;

/**
 * Frees the disk of a follower that has no space to catch up: deletes its chunks that the leader's snapshot no longer lists, although
 * its own state still names them. Committed entries have consumed their items, or carry them. Applying an entry reads no chunk, and
 * this node cannot lead before it has applied those entries. Thread-safe.
 */
final class ConsumedChunks {
    /** One answer covers so many numbers, with a bit for each. */
    static final int MOST_NUMBERS = 1 << 22;

    private static final int TIMEOUT_MILLIS = 10_000;

    private ConsumedChunks() {}

    /** Returns, on the leader, which numbers the list of its newest snapshot has. */
    static Messages.Listed answer(Messages.Listing listing, ChunkList list) {
        long first = listing.firstNumber();
        Messages.Range range = new Messages.Range(
                first, list.lastNumber() - first < MOST_NUMBERS ? list.lastNumber() : first + MOST_NUMBERS - 1);
        BitSet numbers = new BitSet();
        list.names().stream().filter(range::contains).forEach(name -> numbers.set((int) (name.number() - first)));
        return new Messages.Listed(range, numbers);
    }

    /** Asks the leader, and deletes. Returns whether a new snapshot of this node would let more be deleted. Blocks. */
    static boolean discard(ChunkStore store, Peers peers, RaftPeer leader) throws IOException {
        List<ChunkName> names = Stream.concat(store.names().stream(), store.missingNames().stream())
                .sorted()
                .toList();
        boolean needsSnapshot = false;
        long askedThrough = 0;
        for (ChunkName name : names) {
            if (name.number() > askedThrough) {
                Messages.Listed listed = Messages.Listed.decode(
                        peers.call(leader, Messages.encode(new Messages.Listing(name.number())), TIMEOUT_MILLIS));
                needsSnapshot |= store.discard(listed::isDead);
                askedThrough = name.number() + MOST_NUMBERS - 1;
            }
        }
        return needsSnapshot;
    }
}
