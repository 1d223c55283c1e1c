package org.ftqueue.ordering.raft.transfer;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.SearchResult;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.disk.SnapshotFile;
import org.ftqueue.ordering.raft.rpc.SnapshotChunks;
import org.ftqueue.ordering.space.MajoritySpace;

/** One node's part in moving chunks between nodes: it decides who may ask for what, and passes each request on. Thread-safe. */
public final class ChunkExchange implements SnapshotChunks, AutoCloseable {
    private final Peers peers;
    private final ChunkStore store;
    private final Supplier<SpaceReport> ownSpace;
    private final Supplier<Optional<SnapshotInfo>> ownSnapshot;
    private final Clock clock;
    private final EventLog events;
    private final ChunkServer server;
    private final ChunkFetcher fetcher;
    private final CopySpace space;
    private final ChunkPuller puller;
    private final Joiners joiners;
    private final FollowerReports reports;
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("chunk-peers"));

    private final AtomicBoolean discarding = new AtomicBoolean();

    /** The followers to which this leader is copying. */
    private final Map<CopyRounds, RaftPeerId> copies = new ConcurrentHashMap<>();

    /** For each node that is being added, the members that leave with that change. */
    private final Map<RaftPeerId, List<RaftPeerId>> replaced = new ConcurrentHashMap<>();

    /**
     * Starts no thread.
     *
     * @param ownSpace   what this node tells its leader
     * @param spareBytes how much further chunks may take of its disk, beside those that wait to be written
     * @param ownSnapshot returns its newest snapshot; empty if it has none
     */
    public ChunkExchange(
            Peers peers,
            ChunkStore store,
            Supplier<SpaceReport> ownSpace,
            LongSupplier spareBytes,
            Supplier<Optional<SnapshotInfo>> ownSnapshot,
            Clock clock,
            EventLog events) {
        this.peers = peers;
        this.store = store;
        this.ownSpace = ownSpace;
        this.ownSnapshot = ownSnapshot;
        this.clock = clock;
        this.events = events;
        this.server = new ChunkServer(store);
        this.fetcher = new ChunkFetcher(peers);
        this.space = new CopySpace(peers.self(), spareBytes, clock, events);
        this.puller = new ChunkPuller(store, fetcher, space);
        this.joiners = new Joiners(clock);
        this.reports = new FollowerReports(peers, threads);
    }

    /** Fetches a chunk from another member. Does not block. The future always ends, if it fails with one line. */
    public CompletableFuture<byte[]> repair(ChunkName name) {
        return fetcher.repair(name);
    }

    /** Has every member look for a chunk now; see {@link ClusterSearch}. Does not block. The future fails if this node is closing. */
    public CompletableFuture<SearchResult> search(ChunkName name) {
        return CompletableFuture.completedFuture(name).thenApplyAsync(new ClusterSearch(peers, store)::search, threads);
    }

    /**
     * Answers a message of another node of this cluster. Blocks.
     *
     * @throws IOException the reason of a refusal
     */
    public ByteString answer(RaftPeerId caller, ByteString message) throws IOException {
        boolean member = peers.isMember(caller) || peers.isLeader(caller);
        Messages.Request request = Messages.decode(message);
        if (request instanceof Messages.Fetch fetch && (member || joining().contains(caller))) {
            return server.answer(fetch);
        }
        // A node that waits to be added has no log that could name the leader. It only takes chunks.
        if (request instanceof Messages.Pull pull && (member || !peers.isMember(peers.self()))) {
            return puller.pull(pull).encode();
        }
        if (request instanceof Messages.Report report && member) {
            if (peers.isLeader(caller)) {
                report.joining().forEach(joiners::admit);
            }
            return ownSpace.get().encode();
        }
        if (request instanceof Messages.Listing listing && member) {
            Optional<SnapshotInfo> snapshot = ownSnapshot.get();
            return ConsumedChunks.answer(
                            listing, snapshot.isEmpty() ? ChunkList.EMPTY : CopyRounds.listOf(snapshot.get()))
                    .encode();
        }
        throw new IOException(caller + " is not a member of the cluster, as far as " + peers.self() + " knows");
    }

    /** Returns the nodes that are being added, and may fetch chunks. Does not block. */
    public List<RaftPeerId> joining() {
        return joiners.current();
    }

    // ---- on the leader

    /**
     * Asks the followers for their free space. Call it a few times a second while this node leads at level 3. Does not block.
     *
     * @param appliedIndex of this node
     * @param addedBytes   of all pushes that it has admitted
     */
    public void lead(long appliedIndex, long addedBytes) {
        List<RaftPeerId> joining =
                copies.values().stream().filter(node -> !peers.isMember(node)).toList();
        joining.forEach(joiners::admit);
        reports.refresh(joining, appliedIndex, addedBytes);
    }

    /** Forgets what the followers have reported. Call it instead of {@link #lead}. */
    public void follow() {
        reports.forget();
    }

    /** Returns what the disks of the followers allow. Does not block. */
    public MajoritySpace majoritySpace() {
        return reports.majority();
    }

    /**
     * Begins to copy the chunks to a node that is not a member yet.
     *
     * @param leaving the members that leave when it joins; no chunk waits for their answer
     * @param newest  returns the newest snapshot of this node
     */
    public BacklogCopy copyAhead(RaftPeer newcomer, List<RaftPeerId> leaving, Supplier<SnapshotInfo> newest) {
        replaced.clear();
        replaced.put(newcomer.getId(), leaving);
        return new BacklogCopy(
                wanted -> rounds(newcomer, newest, wanted),
                rounds -> run(rounds, newcomer, snapshot -> {}).close(),
                threads,
                clock);
    }

    @Override
    public Closeable copyTo(RaftPeer follower, Supplier<SnapshotInfo> newest, BooleanSupplier wanted, Choice choice)
            throws IOException {
        return run(rounds(follower, newest, wanted), follower, choice);
    }

    private CopyRounds rounds(RaftPeer follower, Supplier<SnapshotInfo> newest, BooleanSupplier wanted) {
        RaftPeerId id = follower.getId();
        return new CopyRounds(peers, store, follower, () -> sourcesOf(id), () -> notAwaitedBy(id), newest, wanted);
    }

    /**
     * A member does not wait for those that the leader cannot reach either: the quorum may need it, and then one chunk would stop all
     * queues. A new node waits, since nothing depends on it yet.
     */
    private List<RaftPeerId> notAwaitedBy(RaftPeerId follower) {
        return peers.isMember(follower) ? reports.announce(List.of()) : List.of();
    }

    private Closeable run(CopyRounds rounds, RaftPeer follower, Choice choice) throws IOException {
        copies.put(rounds, follower.getId());
        try {
            return rounds.run(choice);
        } finally {
            copies.remove(rounds);
        }
    }

    /** Returns the nodes from which a follower is to fetch, after they have been told to let it. */
    private List<Source> sourcesOf(RaftPeerId follower) {
        boolean member = peers.isMember(follower);
        if (!member && !joining().contains(follower)) {
            joiners.admit(follower);
            reports.announce(List.of(follower));
        }
        List<RaftPeerId> leaving = member ? List.of() : replaced.getOrDefault(follower, List.of());
        return peers.members().stream()
                .filter(peer -> !peer.getId().equals(follower))
                .map(peer -> new Source(peer, !leaving.contains(peer.getId())))
                .toList();
    }

    // ---- on the follower

    /** Returns one line while this node cannot catch up for lack of free disk space. Does not block. */
    public Optional<String> copyShortage() {
        return space.shortage();
    }

    /**
     * Deletes the chunks that the leader's snapshot no longer lists; see {@link ConsumedChunks}. Call it every few seconds while this
     * node has no space to catch up. Does not block.
     *
     * @return completes when that is done, has failed or was left out, with whether a new snapshot of this node would let more be
     *     deleted; never exceptionally
     */
    public CompletableFuture<Boolean> discardConsumed() {
        Optional<RaftPeer> leader = peers.others().stream()
                .filter(peer -> peers.isLeader(peer.getId()))
                .findAny();
        if (leader.isEmpty() || discarding.getAndSet(true)) {
            return CompletableFuture.completedFuture(false);
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return ConsumedChunks.discard(store, peers, leader.get());
                    } catch (IOException | RuntimeException unreachableOrReported) {
                        // The next call asks again. The store itself reports a failure of the disk.
                        return false;
                    } finally {
                        discarding.set(false);
                    }
                },
                threads);
    }

    @Override
    public void force() throws IOException {
        store.force();
    }

    @Override
    public void requireDurable(SnapshotFile snapshot) throws IOException {
        int lost = puller.requireDurable(snapshot.chunks());
        if (lost > 0) {
            events.warning("node " + peers.self() + " installs a snapshot without " + lost
                    + " of its chunks, of which no node that answers has a valid copy; it keeps asking for them");
        }
    }

    /** Lets its threads end. Those in a call end when the connections are closed. */
    @Override
    public void close() {
        fetcher.close();
        puller.close();
        threads.shutdown();
    }
}
