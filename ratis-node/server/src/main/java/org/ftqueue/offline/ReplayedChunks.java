package org.ftqueue.offline;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.Chunks;

/** Notes which chunks the replay of a log makes, and stores none. For a dry run, on one thread. */
final class ReplayedChunks implements Chunks {
    private final Set<ChunkName> made = new HashSet<>();

    /** Returns whether the replay has made this chunk. */
    boolean contains(ChunkName name) {
        return made.contains(name);
    }

    @Override
    public void add(ChunkName name, byte[] bytes) {
        made.add(name);
    }

    @Override
    public CompletableFuture<byte[]> read(ChunkName name) {
        return NONE.read(name);
    }

    @Override
    public CompletableFuture<byte[]> read(ChunkName name, int offset, int length, int crc) {
        return read(name);
    }
}
