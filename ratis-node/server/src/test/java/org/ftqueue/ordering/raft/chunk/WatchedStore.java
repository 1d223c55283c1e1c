package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.ftqueue.ordering.ChunkName;

/** Opens stores on one simulated disk, and keeps what they tell. */
final class WatchedStore implements ChunkStore.Listener {
    final SimulatedChunkDisk disk = new SimulatedChunkDisk();
    final List<String> warnings = new CopyOnWriteArrayList<>();
    final List<String> notices = new CopyOnWriteArrayList<>();
    final List<String> failures = new CopyOnWriteArrayList<>();

    ChunkStore open() throws IOException {
        ChunkStore store = new ChunkStore(disk, this);
        store.open();
        return store;
    }

    /** Writes one file with these chunks, and returns them. */
    static List<ChunkName> file(ChunkStore store, List<ChunkName> names) throws IOException {
        SomeChunks.add(store, names);
        store.force();
        return names;
    }

    /** Returns the offset of a chunk in a file whose chunks have this length; the first has the ordinal 0. */
    static int offset(int ordinal, int length) {
        return ordinal * (ChunkFormat.HEADER_BYTES + length) + ChunkFormat.HEADER_BYTES;
    }

    /** Blocks an operation of the disk until the latch opens. */
    static void hang(CountDownLatch until) throws IOException {
        try {
            until.await();
        } catch (InterruptedException e) {
            throw new InterruptedIOException();
        }
    }

    @Override
    public void warning(String line) {
        warnings.add(line);
    }

    @Override
    public void notice(String line) {
        notices.add(line);
    }

    @Override
    public void failed(String why, Throwable cause) {
        failures.add(why + ": " + cause.getMessage());
    }
}
