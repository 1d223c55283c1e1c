package org.ftqueue.ordering.raft.transfer;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.SearchResult;
import org.ftqueue.ordering.raft.chunk.ChunkStore;

/** Gives other nodes chunks from this node's own disk. It never asks a third node, so requests cannot go in circles. Thread-safe. */
final class ChunkServer {
    static final ByteString NO_COPY = ByteString.copyFrom(new byte[] {0});
    static final ByteString COPY = ByteString.copyFrom(new byte[] {1});

    /** Bounds the memory of answers that are being read, and the threads that a hanging disk can take. */
    private static final int MAX_READERS = 8;

    private static final long QUEUE_MILLIS = 1_000;

    private final ChunkStore store;
    private final Semaphore readers = new Semaphore(MAX_READERS, true);

    ChunkServer(ChunkStore store) {
        this.store = store;
    }

    /** Returns the answer to a fetch. Blocks while it reads. */
    ByteString answer(Messages.Fetch fetch) throws IOException {
        long bytes = fetch.names().stream().mapToLong(ChunkName::length).sum();
        if (bytes > ChunkName.MAX_BYTES) {
            throw new IOException("a fetch of " + bytes + " bytes is too long; the limit is " + ChunkName.MAX_BYTES);
        }
        awaitTurn();
        try {
            List<ByteString> parts = new ArrayList<>();
            for (ChunkName name : fetch.names()) {
                parts.add(encode(store.search(name), fetch.names().size() == 1));
            }
            return ByteString.copyFrom(parts);
        } finally {
            readers.release();
        }
    }

    private void awaitTurn() throws IOException {
        try {
            if (!readers.tryAcquire(QUEUE_MILLIS, TimeUnit.MILLISECONDS)) {
                throw new IOException("its disk is busy with " + MAX_READERS + " other fetches");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("this node is closing");
        }
    }

    /** The answer for a single chunk can end with the reason why a copy may still exist. */
    private static ByteString encode(SearchResult result, boolean single) {
        if (result instanceof SearchResult.Found found) {
            return COPY.concat(UnsafeByteOperations.unsafeWrap(found.bytes()));
        }
        return single && result instanceof SearchResult.Undecided undecided
                ? NO_COPY.concat(ByteString.copyFromUtf8(undecided.why()))
                : NO_COPY;
    }
}
