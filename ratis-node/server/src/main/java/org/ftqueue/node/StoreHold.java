package org.ftqueue.node;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.ftqueue.edge.HeldChunks;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkStore;

/** Holds the chunks of a running node while a backup reads them. */
final class StoreHold implements HeldChunks {
    private final ChunkStore store;
    private ChunkStore.Hold hold;

    /** Holds every chunk that the store has or gets. Does not block. */
    StoreHold(ChunkStore store) {
        this.store = store;
        this.hold = store.hold();
    }

    @Override
    public void keepOnly(ChunkList needed) {
        ChunkStore.Hold wider = hold;
        hold = store.hold(needed);
        wider.close();
    }

    @Override
    public byte[] read(ChunkName name) throws IOException {
        try {
            return store.read(name).get();
        } catch (ExecutionException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node was stopped while it read chunk " + name);
        }
    }

    @Override
    public boolean lacks(ChunkName name) {
        return !store.has(name);
    }

    @Override
    public void close() {
        hold.close();
    }
}
