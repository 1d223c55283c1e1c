package org.ftqueue.offline;

import java.io.IOException;
import java.util.List;
import org.ftqueue.ordering.ChunkName;

/** Says that a recovery was not made, because no survivor has a good copy of some chunks. The survivors are as they were. */
public final class LostChunksException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient List<ChunkName> chunks;

    LostChunksException(List<ChunkName> chunks) {
        super("no survivor has a valid copy of " + describe(chunks));
        this.chunks = List.copyOf(chunks);
    }

    /** Returns the first of these chunks and the count of the others, for people. There must be one at least. */
    public static String describe(List<ChunkName> chunks) {
        return "chunk " + chunks.get(0) + (chunks.size() > 1 ? " and of " + (chunks.size() - 1) + " more" : "");
    }

    /** Returns the lost chunks in ascending order; one at least. */
    public List<ChunkName> chunks() {
        return chunks;
    }
}
