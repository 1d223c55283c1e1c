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

/** A state machine without a state, which has snapshots. A test can hold the steps of its log and of its apply thread. */
final class SnapshotMachine extends BaseStateMachine {
    /** Each fsync of the log waits for this. */
    volatile CompletableFuture<Void> disk = CompletableFuture.completedFuture(null);

    /** Loading a received snapshot waits for this. */
    volatile CompletableFuture<Void> loading = CompletableFuture.completedFuture(null);

    /** The apply thread waits for this after each entry without requests. */
    volatile CompletableFuture<Void> applying = CompletableFuture.completedFuture(null);

    /** Each truncation of the log waits for this. */
    volatile CompletableFuture<Void> truncating = CompletableFuture.completedFuture(null);

    /** Runs when the members of a received snapshot are stored, and the snapshot is not in place yet. */
    volatile Runnable beforeInstall = () -> {};

    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private volatile SingleFileSnapshotInfo latest;

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage) throws IOException {
        super.initialize(server, group, raftStorage);
        getLifeCycle().startAndTransition(() -> storage.init(raftStorage), IOException.class);
        load();
    }

    private void load() {
        latest = storage.loadLatestSnapshot();
        if (latest != null) {
            setLastAppliedTermIndex(latest.getTermIndex());
        }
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
        beforeInstall.run();
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() {
        loading.join();
        load();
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

    @Override
    public CompletableFuture<Void> truncate(long index) {
        return truncating;
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        applying.join();
        super.notifyTermIndexUpdated(term, index);
    }
}
