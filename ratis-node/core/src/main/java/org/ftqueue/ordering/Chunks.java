package org.ftqueue.ordering;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps the chunks of one replica. No method blocks. The state only adds chunks while it applies entries: whatever a disk does, it
 * cannot change the state.
 */
public interface Chunks {

    /** For a replica whose log orders no chunk. */
    Chunks NONE = new Chunks() {
        @Override
        public void add(ChunkName name, byte[] bytes) {
            throw new IllegalStateException("this replica has no storage for chunk " + name);
        }

        @Override
        public CompletableFuture<byte[]> read(ChunkName name) {
            return CompletableFuture.failedFuture(new IOException("this replica does not have chunk " + name));
        }

        @Override
        public CompletableFuture<byte[]> read(ChunkName name, int offset, int length, int crc) {
            return read(name);
        }
    };

    /**
     * Takes a new chunk, which can be read from now on. A replay of the log adds chunks again that may be there already.
     *
     * @param bytes must not change afterwards
     */
    void add(ChunkName name, byte[] bytes);

    /** Takes a new chunk in parts; otherwise as {@link #add(ChunkName, byte[])}. */
    default void add(ChunkName name, ChunkBytes bytes) {
        add(name, bytes.joined());
    }

    /**
     * Returns the bytes of a chunk, checked against its name; nobody may change them. The future always ends, on any thread: with an
     * {@link IOException} of one line if no good copy is to be had, here or from another node. That is an
     * {@link java.io.InterruptedIOException} if this node's disk has only not answered in time. Any thread.
     */
    CompletableFuture<byte[]> read(ChunkName name);

    /** Returns a part of a chunk, checked against its own CRC32C; otherwise as {@link #read(ChunkName)}. */
    CompletableFuture<byte[]> read(ChunkName name, int offset, int length, int crc);
}
