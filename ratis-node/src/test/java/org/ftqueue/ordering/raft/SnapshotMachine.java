package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.LifeCycle;

/** A state machine without a state, which has snapshots. A test can hold its log's fsync and the loading of a snapshot. */
final class SnapshotMachine extends BaseStateMachine {
    /** Each fsync of the log waits for this. */
    volatile CompletableFuture<Void> disk = CompletableFuture.completedFuture(null);

    /** Loading a received snapshot waits for this. */
    volatile CompletableFuture<Void> loading = CompletableFuture.completedFuture(null);

    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private volatile SingleFileSnapshotInfo latest;

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage) throws IOException {
        super.initialize(server, group, raftStorage);
        getLifeCycle().startAndTransition(() -> storage.init(raftStorage), IOException.class);
    }

    /** Writes a snapshot of zeros, and returns its file. */
    Path write(TermIndex end, int bytes) throws IOException {
        Path file = Files.write(
                storage.getSnapshotFile(end.getTerm(), end.getIndex()).toPath(), new byte[bytes]);
        latest = storage.loadLatestSnapshot();
        return file;
    }

    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() {
        loading.join();
        latest = storage.loadLatestSnapshot();
        setLastAppliedTermIndex(latest.getTermIndex());
        getLifeCycle().transition(LifeCycle.State.STARTING);
        getLifeCycle().transition(LifeCycle.State.RUNNING);
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    @Override
    public SingleFileSnapshotInfo getLatestSnapshot() {
        return latest;
    }

    @Override
    public CompletableFuture<Void> flush(long index) {
        return disk;
    }
}
