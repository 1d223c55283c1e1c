package org.ftqueue.ordering.raft.transfer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.apache.ratis.util.Timestamp;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.jspecify.annotations.Nullable;

/**
 * The follower's side of catching up: fetches the chunks that the leader names, and decides whether a snapshot may be installed. Its
 * store is all the progress there is, so it continues after any break. Thread-safe.
 */
final class ChunkPuller implements AutoCloseable {
    private static final int STREAMS = 4;

    /** Small chunks are fetched together up to this length. */
    private static final int BATCH_BYTES = 480 << 10;

    /** No new fetch begins after this long, so that the leader hears of the progress. */
    private static final long SLICE_MILLIS = 1_000;

    private final ChunkStore store;
    private final ChunkFetcher fetcher;
    private final CopySpace space;
    private final ExecutorService streams = Executors.newCachedThreadPool(DaemonThreads.named("chunk-pull"));

    /** The chunks of the latest last round of which every node that must answer has said that it has no copy. */
    private final Set<ChunkName> lost = ConcurrentHashMap.newKeySet();

    ChunkPuller(ChunkStore store, ChunkFetcher fetcher, CopySpace space) {
        this.store = store;
        this.fetcher = fetcher;
        this.space = space;
    }

    /** Works on the names for about a second, and returns how far it got. Blocks; one call runs at a time. */
    synchronized Messages.Pulled pull(Messages.Pull pull) throws IOException {
        if (pull.stage() == Messages.Stage.LAST_ROUND_BEGINS) {
            lost.clear();
        }
        Set<ChunkName> alive = new HashSet<>(pull.names());
        store.discardCopies(name -> pull.range().contains(name) && !alive.contains(name));
        Slice slice = new Slice(pull, checkFirst(pull.names()));
        Stream.generate(() -> CompletableFuture.runAsync(slice::work, streams))
                .limit(STREAMS)
                .toList()
                .forEach(CompletableFuture::join);
        Messages.Pulled result = slice.result();
        if (pull.stage() != Messages.Stage.EARLY_ROUND && result.lackedBytes() > 0) {
            store.force();
        } else {
            store.awaitWritten();
        }
        return result;
    }

    /** Checks the stored copies for about a second, so that damaged ones are fetched. Returns how many names it has passed. */
    private int checkFirst(List<ChunkName> names) {
        Timestamp begun = Timestamp.currentTime();
        int checked = 0;
        while (checked < names.size() && (checked == 0 || begun.elapsedTimeMs() < SLICE_MILLIS)) {
            store.checkIfUnread(names.get(checked++));
        }
        return checked;
    }

    /**
     * Returns when all chunks of the list are durable here, except those that no node gave. Blocks.
     *
     * @return the number of such lost chunks
     * @throws IOException if another chunk is missing
     */
    int requireDurable(ChunkList list) throws IOException {
        store.keepForInstallation(list);
        Set<ChunkName> damaged = Set.copyOf(store.lackingBeforePurge(list));
        int without = 0;
        for (ChunkName name : list.names()) {
            if (damaged.contains(name) || !store.has(name)) {
                if (!lost.contains(name)) {
                    throw new IOException("it takes no snapshot before it has chunk " + name);
                }
                without++;
            }
        }
        store.force();
        space.resume();
        return without;
    }

    /** Does not interrupt the streams, which would close files of the store. They end when the connections are closed. */
    @Override
    public void close() {
        streams.shutdown();
    }

    /** The work on one message, which the streams share. */
    private final class Slice {
        private final Messages.Pull pull;
        private final int checkedNames;
        private final Timestamp begun = Timestamp.currentTime();
        private int done;
        private long lackedBytes;
        private long inFlightBytes;
        private boolean full;
        private String waitsFor = "";
        private @Nullable IOException failure;

        Slice(Messages.Pull pull, int checkedNames) {
            this.checkedNames = checkedNames;
            this.pull = pull;
        }

        void work() {
            try {
                for (List<ChunkName> batch = next(); !batch.isEmpty(); batch = next()) {
                    note(batch, fetcher.fetch(batch, pull.sources(), store::addCopies));
                }
            } catch (IOException e) {
                fail(e);
            }
        }

        /** Returns the next chunks that are not here, in the order of their numbers, as disks have them; none at the end. */
        private synchronized List<ChunkName> next() {
            List<ChunkName> batch = new ArrayList<>();
            if (failure != null || (done > 0 && begun.elapsedTimeMs() >= SLICE_MILLIS)) {
                return batch;
            }
            int bytes = 0;
            int end = done;
            for (; end < checkedNames; end++) {
                ChunkName name = pull.names().get(end);
                if (!store.has(name)) {
                    if (!batch.isEmpty() && bytes + name.length() > BATCH_BYTES) {
                        break;
                    }
                    batch.add(name);
                    bytes += name.length();
                }
            }
            if (bytes > 0 && !space.fits(inFlightBytes + bytes, pull.snapshotBytes())) {
                // Chunks in flight may count twice, so the last stream decides.
                if (inFlightBytes == 0) {
                    skipRest();
                }
                return List.of();
            }
            done = end;
            lackedBytes += bytes;
            inFlightBytes += bytes;
            Collections.sort(batch);
            return batch;
        }

        /** The leader then goes on through its list, whose other parts may show that chunks here are dead. */
        private synchronized void skipRest() {
            full = true;
            lackedBytes += pull.names().subList(done, pull.names().size()).stream()
                    .filter(name -> !store.has(name))
                    .mapToLong(ChunkName::length)
                    .sum();
            done = pull.names().size();
        }

        private synchronized void note(List<ChunkName> batch, ChunkFetcher.Missing missing) {
            inFlightBytes -= batch.stream().mapToLong(ChunkName::length).sum();
            if (missing.names().isEmpty()) {
                return;
            }
            if (!missing.silent().isEmpty()) {
                waitsFor = missing.describe() + "; start that node, or remove it from the cluster";
            } else if (pull.stage() != Messages.Stage.EARLY_ROUND) {
                lost.addAll(missing.names());
            }
        }

        private synchronized void fail(IOException cause) {
            failure = cause;
        }

        synchronized Messages.Pulled result() throws IOException {
            if (failure != null) {
                throw failure;
            }
            if (!full && lackedBytes > 0) {
                space.resume();
            }
            return new Messages.Pulled(done, lackedBytes, full ? space.stop() : waitsFor);
        }
    }
}
