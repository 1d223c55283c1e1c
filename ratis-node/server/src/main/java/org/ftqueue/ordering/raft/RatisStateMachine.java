package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.leader.Batch;
import org.ftqueue.ordering.leader.EntryBatcher;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.TermSpan;
import org.ftqueue.ordering.raft.guard.AppliedTerms;
import org.ftqueue.ordering.raft.guard.CacheEviction;
import org.ftqueue.ordering.raft.guard.ElectionGuard;
import org.ftqueue.ordering.space.SnapshotWriter;
import org.ftqueue.wire.LogEntryCodec;

/**
 * The bridge: Ratis calls it for each committed entry, and it delivers the entry to the replica.
 *
 * <p>Entries are applied inline on Ratis' updater thread, strictly in log order. Whatever goes wrong in here means that
 * this replica can no longer follow the log, so it stops the node; errors of requests are answers, not exceptions.
 */
final class RatisStateMachine extends BaseStateMachine {
    private static final CompletableFuture<Message> DONE = CompletableFuture.completedFuture(Message.EMPTY);

    private final ClientId ownClient;
    private final ByteString ownClientBytes;
    private final ReplicatedStateMachine stateMachine;
    private final SnapshotStore snapshots;
    private final AppliedTerms terms;
    private final EntryBatcher batcher;
    private final Listener listener;

    /** Held while state and place change together. */
    private final Object cut = new Object();

    private volatile RaftDirectory directory;
    private volatile LogCacheLimit cacheLimit;
    private volatile CacheEviction eviction;

    /** What the engine hears from Ratis. Called on Ratis' threads; must not block nor call back. */
    interface Listener {
        /** An entry was applied, and answered if it was submitted here. This one may block, to hold back the next entry. */
        void applied(int requests, int entryBytes);

        void leadershipChanged();

        void membersChanged(List<RaftPeerId> members);

        /** This node belongs to the group no more. */
        void removed();

        /** This node can no longer take part; the process must end. */
        void fatal(String why, Throwable cause);
    }

    /** @param batcher gets the answers to the entries that this node submitted */
    RatisStateMachine(
            ClientId ownClient,
            ReplicatedStateMachine stateMachine,
            SnapshotStore snapshots,
            AppliedTerms terms,
            EntryBatcher batcher,
            Listener listener) {
        this.ownClient = ownClient;
        this.ownClientBytes = ownClient.toByteString();
        this.stateMachine = stateMachine;
        this.snapshots = snapshots;
        this.terms = terms;
        this.batcher = batcher;
        this.listener = listener;
    }

    // ---- life cycle

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage raftStorage) throws IOException {
        super.initialize(server, groupId, raftStorage);
        directory = new RaftDirectory(raftStorage.getStorageDir().getRoot().toPath());
        cacheLimit = new LogCacheLimit(directory);
        eviction = new CacheEviction(server.getDivision(groupId));
        getLifeCycle()
                .startAndTransition(
                        () -> {
                            snapshots.open(raftStorage);
                            load();
                        },
                        IOException.class);
    }

    /** Called before a snapshot of the leader, complete by now, takes the place of ours and lets the log be purged. */
    @Override
    public void pause() {
        try {
            snapshots.forceReceived();
        } catch (IOException e) {
            listener.fatal("a snapshot from the leader cannot be fsynced", e);
        }
        if (getLifeCycleState() == LifeCycle.State.RUNNING) {
            getLifeCycle().transition(LifeCycle.State.PAUSING);
            getLifeCycle().transition(LifeCycle.State.PAUSED);
        }
    }

    /** Called after a snapshot of the leader was installed over ours. */
    @Override
    public void reinitialize() throws IOException {
        try {
            // Ratis renamed the snapshot into place without an fsync; from now on the applied mark relies on it.
            DurableFiles.forceDirectory(directory.root());
            load();
            snapshots.installed();
        } catch (IOException | RuntimeException e) {
            listener.fatal("the snapshot of the leader cannot be loaded", e);
            throw e;
        }
        if (getLifeCycleState() == LifeCycle.State.PAUSED) {
            getLifeCycle().transition(LifeCycle.State.STARTING);
            getLifeCycle().transition(LifeCycle.State.RUNNING);
        }
    }

    private void load() throws IOException {
        synchronized (cut) {
            Optional<TermIndex> loaded = snapshots.load(stateMachine);
            if (loaded.isPresent()) {
                setLastAppliedTermIndex(loaded.get());
            }
        }
    }

    /** The state as it is now, and where that is in the log. Any thread; waits for one entry at most. */
    SnapshotWriter.Cut freeze() {
        synchronized (cut) {
            TermIndex at = getLastAppliedTermIndex();
            return new SnapshotWriter.Cut(at.getTerm(), at.getIndex(), stateMachine.freeze());
        }
    }

    /** Returns where Ratis keeps the log and the snapshots. Any thread, once the server has started. */
    RaftDirectory directory() {
        return directory;
    }

    /** Returns the index of the last entry that the state holds, -1 before the first. Any thread. */
    long appliedIndex() {
        TermIndex applied = getLastAppliedTermIndex();
        return applied == null ? -1 : applied.getIndex();
    }

    /** From before the files of the leader's snapshot come in place of ours until they are loaded. Any thread. */
    boolean installing() {
        return getLifeCycleState() != LifeCycle.State.RUNNING;
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return snapshots.ratisStorage();
    }

    @Override
    public SnapshotInfo getLatestSnapshot() {
        return snapshots.latest();
    }

    /** Snapshots are written beside the apply thread; this only tells Ratis how far the last one reaches. */
    @Override
    public long takeSnapshot() {
        return snapshots.latestIndex();
    }

    // ---- entries

    /** Only this node's engine appends, in process: whoever reaches the Raft port cannot write to the log. */
    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
        TransactionContext transaction = super.startTransaction(request);
        if (!ownClient.equals(request.getClientId())) {
            transaction.setException(new StateMachineException("requests come through the binary port of a node"));
        }
        return transaction;
    }

    @Override
    public TransactionContext preAppendTransaction(TransactionContext transaction) {
        batcher.batch(transaction.getClientRequest().getCallId()).ifPresent(Batch::logging);
        return transaction;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        RaftProtos.LogEntryProto entry = transaction.getLogEntry();
        terms.add(TermSpan.of(entry));
        try {
            apply(TermIndex.valueOf(entry), entry.getStateMachineLogEntry());
        } catch (RuntimeException | Error e) {
            listener.fatal("log entry " + entry.getIndex() + " cannot be applied", e);
            throw e;
        }
        eviction.read(entry.getSerializedSize());
        eviction.evict();
        return DONE;
    }

    private void apply(TermIndex at, RaftProtos.StateMachineLogEntryProto logged) {
        Optional<Batch> batch =
                logged.getClientId().equals(ownClientBytes) ? batcher.batch(logged.getCallId()) : Optional.empty();
        LogEntryCodec.LogEntry entry =
                batch.map(Batch::entry).orElseGet(() -> EntryInPlace.decode(logged.getLogData()));
        synchronized (cut) {
            stateMachine.deliver(
                    new OrderedEntry(
                            at.getIndex(), entry.stampNanos(), entry.dayMillis(), entry.envelopes(), entry.crc()),
                    batch.isPresent() ? batch.get() : ReplicatedStateMachine.Answers.IGNORED);
            updateLastAppliedTermIndex(at);
        }
        batch.ifPresent(batcher::applied);
        listener.applied(entry.envelopes().size(), logged.getLogData().size());
    }

    // ---- events

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId groupMemberId, RaftPeerId newLeaderId) {
        // Ratis tells of the first leader before it takes an entry or a commit index from it.
        try {
            RaftServer.Division division = getServer().join().getDivision(getGroupId());
            cacheLimit.raise(division.getRaftLog());
            if (newLeaderId.equals(division.getId())) {
                ElectionGuard.objectionToOnlyMember(division).ifPresent(this::refuseToLead);
            }
        } catch (IOException closing) {
            // The group is gone, and nothing will be replayed.
        }
        listener.leadershipChanged();
    }

    private void refuseToLead(String objection) {
        listener.fatal("Ratis made it leader, but " + objection + "; start the node again", null);
        throw new IllegalStateException(objection);
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftProtos.RaftConfigurationProto members) {
        snapshots
                .members()
                .expect(RaftProtos.LogEntryProto.newBuilder()
                        .setTerm(term)
                        .setIndex(index)
                        .setConfigurationEntry(members)
                        .build());
        listener.membersChanged(members.getPeersList().stream()
                .map(member -> RaftPeerId.valueOf(member.getId()))
                .toList());
    }

    /** Called for each committed entry without requests. */
    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        terms.add(TermSpan.of(TermIndex.valueOf(term, index)));
        super.notifyTermIndexUpdated(term, index);
    }

    @Override
    public void notifyLeaderReady() {
        listener.leadershipChanged();
    }

    @Override
    public void notifyLogFailed(Throwable cause, RaftProtos.LogEntryProto failedEntry) {
        listener.fatal("the Raft log cannot be written", cause);
    }

    @Override
    public void notifyServerShutdown(RaftProtos.RoleInfoProto roleInfo, boolean allServer) {
        if (allServer) {
            listener.fatal("Ratis closed itself", null);
        } else {
            // Its leader told this node so, or its log.
            listener.removed();
        }
    }
}
