package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.util.Optional;

/**
 * Bounds the terms in which a node has voted, for a start that finds {@code raft-meta} empty. A node votes only in terms below the
 * limit, and such a start continues at the limit or later. So it never votes twice in one term.
 */
public final class VoteLimit {
    /** The distance from the sealed term. Release 0.3.0 checks no limit, and skips 1,000 terms at such a start; this is far more. */
    static final long TERMS = 1_000_000;

    private VoteLimit() {}

    /**
     * Checks that the node may vote in this term. Any thread; may read the seal.
     *
     * @throws IOException until the {@link MetadataChecksumWriter} has sealed a term near this one
     */
    public static void require(RaftDirectory directory, long term) throws IOException {
        if (term >= TERMS && term >= sealedTerm(MetadataChecksum.read(directory)) + TERMS) {
            throw new IOException("term " + term + " is not recorded in " + directory.seal() + " yet");
        }
    }

    static long sealedTerm(Optional<MetadataChecksum> seal) {
        return seal.map(last -> last.promises() / 2).orElse(0L);
    }
}
