package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.SearchResult;

/** Finds out whether this node has a chunk, by reading its bytes, whatever the index or an earlier read says. Thread-safe. */
record LocalSearch(
        LocalReads local,
        ChunkReads reads,
        UnindexedCopies unindexed,
        MissingChunks missing,
        Repairs repairs,
        Sweeper sweeper) {

    /** See {@link ChunkStore#search}. */
    SearchResult search(ChunkName name) throws InterruptedIOException {
        List<IOException> errors = new ArrayList<>();
        try {
            return new SearchResult.Found(ChunkThreads.await(local.soon(name)));
        } catch (IOException e) {
            if (e instanceof InterruptedIOException || ChunkThreads.isCausedBy(e, TimeoutException.class)) {
                throw new InterruptedIOException("its disk has not finished reading chunk " + name);
            }
            errors.add(e);
        }
        List<byte[]> copies = new ArrayList<>();
        byte[] cached = reads.cached(name);
        if (cached != null) {
            copies.add(cached);
        } else if (missing.contains(name)) {
            errors.addAll(unindexed.collect(
                    other -> copies.isEmpty() && other.equals(name), (same, bytes) -> copies.add(bytes)));
        }
        if (copies.isEmpty()) {
            return withoutCopy(name, errors);
        }
        if (missing.contains(name) && !repairs.keep(name, copies.get(0))) {
            reads.remember(name, copies.get(0));
        }
        return new SearchResult.Found(copies.get(0));
    }

    private SearchResult withoutCopy(ChunkName name, List<IOException> errors) {
        if (errors.stream()
                .anyMatch(error -> ChunkThreads.isCausedBy(error, AccessDeniedException.class)
                        || ChunkThreads.isCausedBy(error, ChunkDisk.CannotOpenException.class))) {
            return new SearchResult.Undecided(
                    "it cannot open a chunk file; see its log, and make the file readable or move it away");
        } else if (sweeper.isInAppliedLog(name)) {
            return new SearchResult.Undecided(
                    "its Raft log still has the items; restart that node, which makes the chunk again");
        } else if (sweeper.isAfterSnapshot(name)) {
            return new SearchResult.Undecided(
                    "it has not applied the entry that makes the chunk; let it catch up, or remove it from the cluster");
        }
        return new SearchResult.Absent();
    }

    /** Repairs the missing chunks that are in files which the start could not read. Blocks as long as the disk does. */
    void repairFromUnindexed() {
        // The start has logged the files that cannot be read.
        List<IOException> unusedErrors = unindexed.collect(missing::contains, repairs::keep);
    }
}
