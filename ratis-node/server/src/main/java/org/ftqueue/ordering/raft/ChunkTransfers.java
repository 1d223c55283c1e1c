package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.SearchResult;
import org.ftqueue.ordering.leader.MajorityClock;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.guard.ForkGuard;
import org.ftqueue.ordering.raft.guard.OlderCopies;
import org.ftqueue.ordering.raft.guard.PeerServices;
import org.ftqueue.ordering.raft.rpc.LogPins;
import org.ftqueue.ordering.raft.transfer.BacklogCopy;
import org.ftqueue.ordering.raft.transfer.ChunkExchange;
import org.ftqueue.ordering.raft.transfer.SpaceReport;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.MajoritySpace;

/** Connects a node's {@link ChunkExchange} with its Raft server, its disk and its store. Thread-safe; no method blocks. */
final class ChunkTransfers implements AutoCloseable {
    private static final long LOOK_MILLIS = 500;
    private static final long DISCARD_MILLIS = 3_000;

    private final RaftGroupId group;
    private final StorageMaintenance storage;
    private final LongSupplier appliedIndex;
    private final LongSupplier addedBytes;
    private final ProgressWatch progress;

    private final PeerMessages messages;
    private final GroupPeers peers;
    private final MajorityClock clock;
    private final ChunkExchange exchange;
    private final LogPins pins;
    private final EventLog events;

    /** @param parameters of the Raft server that is about to be built; this adds its services to them */
    ChunkTransfers(
            RaftMember self,
            boolean throughGrpc,
            Parameters parameters,
            Supplier<Optional<RaftServer.Division>> division,
            StorageMaintenance storage,
            ProgressWatch progress,
            ForkGuard forks,
            OlderCopies copies,
            LongSupplier appliedIndex,
            LongSupplier addedBytes,
            MajorityClock clock,
            EventLog events) {
        ChunkStore store = storage.chunks();
        RaftPeerId id = RaftPeers.id(self.node(), self.incarnation());
        this.group = RaftGroupId.valueOf(self.group());
        this.storage = storage;
        this.progress = progress;
        this.appliedIndex = appliedIndex;
        this.addedBytes = addedBytes;
        this.pins = new LogPins(clock);
        this.events = events;
        this.messages = new PeerMessages(id, group, parameters, throughGrpc);
        this.peers = new GroupPeers(id, division, messages);
        this.clock = clock;
        this.exchange = new ChunkExchange(
                peers,
                store,
                this::ownSpace,
                storage.disk()::spareBytes,
                () -> Optional.ofNullable(storage.snapshots().latest()),
                clock,
                events);
        new PeerServices(
                        this::answer,
                        exchange,
                        pins,
                        storage.followerSpace(),
                        progress.gate(),
                        Optional.of(forks),
                        Optional.of(copies))
                .addTo(parameters);
        store.repairFrom(exchange::repair);
    }

    PeerMessages messages() {
        return messages;
    }

    GroupPeers peers() {
        return peers;
    }

    private SpaceReport ownSpace() {
        DiskSpace disk = storage.disk();
        return new SpaceReport(appliedIndex.getAsLong(), disk.pushableBytes(), disk.spareBytes());
    }

    private ByteString answer(RaftRpcRequestProto header, ByteString message) throws IOException {
        if (!header.getRaftGroupId().getId().equals(group.toByteString())) {
            throw new IOException("this node belongs to another cluster");
        }
        if (message.equals(DiskQuestion.MESSAGE)) {
            return DiskQuestion.answer(progress.slowestMillis());
        }
        if (message.equals(DiskQuestion.FSYNC)) {
            return DiskQuestion.answer(progress.writeMillis());
        }
        if (message.equals(ClockQuestion.MESSAGE)) {
            return ClockQuestion.answer(clock.reading());
        }
        return exchange.answer(RaftPeerId.valueOf(header.getRequestorId()), message);
    }

    /**
     * Starts the periodic work; it ends with the timer.
     *
     * @param leadsAtLevelThree whether this node leads, and all nodes know the messages
     */
    void begin(ScheduledExecutorService timer, BooleanSupplier leadsAtLevelThree) {
        new PeriodicTask("check its followers", () -> look(leadsAtLevelThree.getAsBoolean()), events::warning)
                .start(timer, 0, LOOK_MILLIS);
        new PeriodicTask("delete consumed chunks", this::makeSpace, events::warning).start(timer, 0, DISCARD_MILLIS);
    }

    private void makeSpace() {
        if (shortage().isPresent() && !storage.chunks().isEmpty()) {
            Future<?> unused = exchange.discardConsumed().thenAccept(needsSnapshot -> {
                if (needsSnapshot) {
                    storage.wantSnapshot();
                }
            });
        }
    }

    /** Does the periodic work now. Timer thread. */
    void look(boolean leadsAtLevelThree) {
        messages.closeIdle();
        pins.releaseStalled().ifPresent(storage::purgeSoon);
        if (leadsAtLevelThree) {
            exchange.lead(appliedIndex.getAsLong(), addedBytes.getAsLong());
        } else {
            exchange.follow();
        }
    }

    /** Returns how far the log may be purged. A follower that catches up keeps log only while there are chunks, whose copying takes long, and while the disk has space for it. */
    long purgeLimit(long through) {
        long limit = storage.chunks().isEmpty() ? pins.shortPurgeLimit(through) : pins.purgeLimit(through);
        return isLowOnSpace() ? through : limit;
    }

    /** Returns what the disks of the followers allow. */
    MajoritySpace followers() {
        return exchange.majoritySpace();
    }

    /** See {@link ChunkExchange#search}. */
    CompletableFuture<SearchResult> search(ChunkName name) {
        return exchange.search(name);
    }

    /** Returns one line while this node cannot catch up for lack of free disk space. */
    Optional<String> shortage() {
        return exchange.copyShortage().or(storage.followerSpace()::shortage);
    }

    /** Returns whether the leader is copying chunks to this node in order to add it. */
    boolean isBeingAdded(NodeId node) {
        return exchange.joining().stream().anyMatch(id -> RaftPeers.node(id).equals(node));
    }

    /**
     * Begins to copy the chunks to a new node; empty if there is no snapshot, so that the log has everything.
     *
     * @param leaving names of the members that leave when it joins
     */
    Optional<BacklogCopy> copyAhead(Member newcomer, List<String> leaving) {
        SnapshotStore snapshots = storage.snapshots();
        return snapshots.latestIndex() < 0
                ? Optional.empty()
                : Optional.of(exchange.copyAhead(
                        RaftPeers.peer(newcomer),
                        leaving.stream().map(RaftPeerId::valueOf).toList(),
                        snapshots::latest));
    }

    @Override
    public void close() {
        messages.close();
        exchange.close();
    }

    private boolean isLowOnSpace() {
        return storage.disk().level() != DiskSpace.Level.ENOUGH;
    }
}
