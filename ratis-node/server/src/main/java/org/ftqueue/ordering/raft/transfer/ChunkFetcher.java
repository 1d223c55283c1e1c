package org.ftqueue.ordering.raft.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.Timestamp;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.ordering.ChunkName;

/**
 * Gets chunks from whichever node has a good copy, and checks each against its name. It needs no leader. Nodes take turns; one that
 * has failed is asked last. Thread-safe.
 */
final class ChunkFetcher implements AutoCloseable {
    /** A node's timeout doubles from the first to the second, so that a slow link gets through. */
    private static final int MIN_TIMEOUT_MILLIS = 2_000;

    private static final int MAX_TIMEOUT_MILLIS = 32_000;

    /** A node that has failed takes its turn again after this long. */
    private static final long AVOID_MILLIS = 30_000;

    private static final int REPAIR_THREADS = 4;
    private static final int MAX_WAITING_REPAIRS = 1_024;
    private static final long IDLE_THREAD_SECONDS = 10;

    private final Peers peers;
    private final Map<RaftPeerId, History> histories = new ConcurrentHashMap<>();
    private final AtomicInteger turn = new AtomicInteger();
    private final ThreadPoolExecutor repairs = new ThreadPoolExecutor(
            REPAIR_THREADS,
            REPAIR_THREADS,
            IDLE_THREAD_SECONDS,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING_REPAIRS),
            DaemonThreads.named("chunk-repair"));

    /** Takes one or more chunks that match their names. */
    @FunctionalInterface
    interface Sink {
        void accept(Map<ChunkName, byte[]> chunks) throws IOException;
    }

    /**
     * The chunks that a fetch did not get.
     *
     * @param silent the nodes that must answer and did not. If it is empty, the chunks are lost
     */
    record Missing(List<ChunkName> names, List<RaftPeerId> silent) {
        /** Returns one line about the first of them. */
        String describe() {
            return silent.isEmpty()
                    ? "no other node has a valid copy of chunk " + names.get(0)
                    : "no node that answers has a valid copy of chunk " + names.get(0) + ", and "
                            + String.join(
                                    ", ",
                                    silent.stream().map(RaftPeerId::toString).toList())
                            + " cannot be asked";
        }
    }

    ChunkFetcher(Peers peers) {
        this.peers = peers;
        repairs.allowCoreThreadTimeOut(true);
    }

    /** Fetches one chunk from the other members. Does not block. The future always ends, if it fails with one line. */
    CompletableFuture<byte[]> repair(ChunkName name) {
        CompletableFuture<byte[]> copy = new CompletableFuture<>();
        Timestamp asked = Timestamp.currentTime();
        try {
            repairs.execute(() -> repair(name, asked, copy));
        } catch (RejectedExecutionException fullOrClosed) {
            copy.completeExceptionally(postponed(name));
        }
        return copy;
    }

    private void repair(ChunkName name, Timestamp asked, CompletableFuture<byte[]> copy) {
        try {
            if (asked.elapsedTimeMs() > MAX_TIMEOUT_MILLIS) {
                throw postponed(name);
            }
            List<Source> sources =
                    peers.others().stream().map(peer -> new Source(peer, true)).toList();
            Missing missing = fetch(List.of(name), sources, chunks -> copy.complete(chunks.get(name)));
            if (!missing.names().isEmpty()) {
                throw new IOException(missing.describe());
            }
        } catch (IOException | RuntimeException e) {
            copy.completeExceptionally(e instanceof IOException ? e : new IOException(e));
        }
    }

    private static IOException postponed(ChunkName name) {
        return new IOException("chunk " + name + " was not fetched, since too many other repairs are waiting");
    }

    /**
     * Asks one source after the other for the chunks that are still missing. Blocks.
     *
     * @param names of at most {@link ChunkName#MAX_BYTES} together
     * @throws IOException only from the sink
     */
    Missing fetch(List<ChunkName> names, List<Source> sources, Sink sink) throws IOException {
        List<ChunkName> missing = names;
        List<RaftPeerId> silent = new ArrayList<>();
        boolean anyAnswer = false;
        for (Source source : inTurn(sources)) {
            if (missing.isEmpty()) {
                break;
            }
            // Otherwise all threads could end up waiting for one silent node, for chunks that are lost.
            boolean skipped = anyAnswer && history(source.peer()).isBeingRetried();
            List<byte[]> copies = skipped ? List.of() : ask(source.peer(), missing);
            if (!copies.isEmpty()) {
                anyAnswer = true;
                missing = deliver(missing, copies, sink);
            } else if (source.mustAnswer()) {
                silent.add(source.peer().getId());
            }
        }
        Collections.sort(silent, (a, b) -> a.toString().compareTo(b.toString()));
        return new Missing(missing, silent);
    }

    private static List<ChunkName> deliver(List<ChunkName> names, List<byte[]> copies, Sink sink) throws IOException {
        List<ChunkName> missing = new ArrayList<>();
        Map<ChunkName, byte[]> found = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            if (copies.get(i).length == 0) {
                missing.add(names.get(i));
            } else {
                found.put(names.get(i), copies.get(i));
            }
        }
        if (!found.isEmpty()) {
            sink.accept(found);
        }
        return missing;
    }

    private List<Source> inTurn(List<Source> sources) {
        List<Source> good = new ArrayList<>();
        List<Source> avoided = new ArrayList<>();
        sources.forEach(source -> (history(source.peer()).isAvoided() ? avoided : good).add(source));
        Collections.rotate(good, turn.getAndIncrement());
        good.addAll(avoided);
        return good;
    }

    private History history(RaftPeer peer) {
        return histories.computeIfAbsent(peer.getId(), id -> new History());
    }

    /** Returns an array for each name, an empty one where the node has no copy; no arrays if it gives no valid answer. */
    private List<byte[]> ask(RaftPeer peer, List<ChunkName> names) {
        History history = history(peer);
        Timestamp sent = Timestamp.currentTime();
        int timeoutMillis = history.begin();
        try {
            List<byte[]> copies =
                    decode(peers.call(peer, Messages.encode(new Messages.Fetch(names)), timeoutMillis), names);
            history.answered(sent.elapsedTimeMs());
            return copies;
        } catch (InterruptedIOException silent) {
            history.failed(2L * timeoutMillis);
        } catch (IOException | RuntimeException unreachableOrRefused) {
            history.failed(timeoutMillis);
        }
        return List.of();
    }

    /** The sender has checked its copies, so bytes that do not match were damaged on the way: its disk still has the chunk. */
    static List<byte[]> decode(ByteString answer, List<ChunkName> names) throws IOException {
        List<byte[]> copies = new ArrayList<>();
        InputStream in = answer.newInput();
        for (ChunkName name : names) {
            int present = in.read();
            byte[] bytes = new byte[present == 0 ? 0 : name.length()];
            if (in.readNBytes(bytes, 0, bytes.length) < bytes.length || (present != 0 && !name.matches(bytes))) {
                throw new IOException("the answer does not match chunk " + name);
            }
            copies.add(bytes);
        }
        return copies;
    }

    /** Takes no more repairs. Those that wait fail as soon as the connections are closed. */
    @Override
    public void close() {
        repairs.shutdown();
    }

    /** How one node has answered lately. */
    private static final class History {
        private int timeoutMillis = MIN_TIMEOUT_MILLIS;
        private int calls;
        private boolean failed;
        private Timestamp tried = Timestamp.currentTime();

        synchronized boolean isAvoided() {
            return failed && tried.elapsedTimeMs() < AVOID_MILLIS;
        }

        synchronized boolean isBeingRetried() {
            return failed && calls > 0;
        }

        /** Returns the timeout of the call, in milliseconds. */
        synchronized int begin() {
            calls++;
            tried = Timestamp.currentTime();
            return timeoutMillis;
        }

        /** An answer without chunks is quick on any link, so the timeout falls only slowly. */
        synchronized void answered(long millis) {
            end(false, Math.max(2 * millis, timeoutMillis - timeoutMillis / 16));
        }

        synchronized void failed(long nextTimeoutMillis) {
            tried = Timestamp.currentTime();
            end(true, nextTimeoutMillis);
        }

        private void end(boolean failure, long nextTimeoutMillis) {
            calls--;
            failed = failure;
            timeoutMillis = (int) Math.max(MIN_TIMEOUT_MILLIS, Math.min(MAX_TIMEOUT_MILLIS, nextTimeoutMillis));
        }
    }
}
