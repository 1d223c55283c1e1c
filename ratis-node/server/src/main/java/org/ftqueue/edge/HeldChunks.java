package org.ftqueue.edge;

import java.io.IOException;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;

/**
 * The node's chunks, kept from deletion for one backup. At first it holds every chunk that the node has or gets. Used by one thread at
 * a time.
 */
public interface HeldChunks extends AutoCloseable {

    /** Lets go of all chunks but these. */
    void keepOnly(ChunkList needed);

    /**
     * Returns the checked bytes of a chunk, which nobody may change. Blocks, also while another node is asked for a good copy.
     *
     * @throws IOException one line, if no node has a good copy
     */
    byte[] read(ChunkName name) throws IOException;

    /** Returns whether the node knows that it has no good copy of this chunk itself. Does not block. */
    boolean lacks(ChunkName name);

    /** Lets go of all chunks. */
    @Override
    void close();
}
