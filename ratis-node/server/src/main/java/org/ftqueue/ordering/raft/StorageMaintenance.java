package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.observe.EventLog;
import org.ftqueue.observe.RaftMetrics;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.disk.AppliedMarkWriter;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.LogBudget;
import org.ftqueue.ordering.space.SnapshotSchedule;
import org.ftqueue.ordering.space.SnapshotWriter;
import org.ftqueue.ordering.space.Threshold;

/**
 * What a running node does for its disk: watches how much room there is, writes snapshots when they are due, has the log
 * purged behind them, looks after the chunks, and ends the node when its directory is gone.
 */
final class StorageMaintenance implements AutoCloseable {
    private final Path directory;
    private final RaftMetrics metrics;
    private final EventLog events;
    private final BiConsumer<String, Throwable> halt;
    private final DiskSpace disk;
    private final ChunkStore chunks;
    private final ReplicatedStateMachine state;
    private final BooleanSupplier isShort;
    private final FollowerSpace followerSpace;
    private final SnapshotStore snapshots;
    private final SnapshotSchedule schedule;
    private final SnapshotWriter writer;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(DaemonThreads.named("snapshot-writer"));

    private volatile RatisStateMachine machine;
    private volatile LongConsumer purge;
    private volatile Runnable emptyEntry;
    private volatile AppliedMarkWriter mark;

    /**
     * @param directory holds the log and the snapshots, or will; the one above it is there
     * @param isShort   whether pushes are refused; must not block
     */
    StorageMaintenance(
            Path directory,
            RaftConfig config,
            NodeId self,
            ReplicatedStateMachine state,
            ChunkStore chunks,
            BooleanSupplier isShort,
            Clock clock,
            RaftMetrics metrics,
            EventLog events,
            BiConsumer<String, Throwable> halt) {
        this.directory = directory;
        this.metrics = metrics;
        this.events = events;
        this.halt = halt;
        this.chunks = chunks;
        this.state = state;
        // The directory itself is made when the node really starts.
        this.disk = DiskSpace.of(
                directory.getParent(),
                config.keepFreeMebibytes(),
                chunks::unwrittenBytes,
                state::heldBytes,
                () -> !chunks.isEmpty());
        this.isShort = isShort;
        this.followerSpace = new FollowerSpace(self, disk, this::mostSpilledBytes, clock, events);
        chunks.limitTo(disk.forChunks(followerSpace::promisedBytes));
        this.snapshots = new SnapshotStore(disk, chunks, installed -> {
            noteState();
            metrics.snapshotInstalled();
            events.snapshotInstalled(installed.getIndex(), installed.getFile().getFileSize());
        });
        this.schedule = new SnapshotSchedule(
                config,
                disk,
                LogBudget.ofProcess(),
                SnapshotSchedule.ahead(self),
                state::heldBytes,
                chunks::bytes,
                clock);
        this.writer = new SnapshotWriter(schedule, snapshots, clock, thread, new Written());
    }

    DiskSpace disk() {
        return disk;
    }

    FollowerSpace followerSpace() {
        return followerSpace;
    }

    private long mostSpilledBytes(LogEntryProto entry) {
        return EntryInPlace.decode(entry.getStateMachineLogEntry().getLogData()).envelopes().stream()
                .filter(envelope -> envelope.kind() == Envelope.Kind.BACKLOG)
                .mapToLong(envelope -> state.backlog().mostSpilledBytes(envelope.command()))
                .sum();
    }

    /** In this order, so that an entry that is applied in between is counted twice rather than not at all. */
    private void noteState() {
        long index = state.deliveredIndex();
        followerSpace.applied(index, state.backlog().memory().movableBytes());
    }

    SnapshotStore snapshots() {
        return snapshots;
    }

    ChunkStore chunks() {
        return chunks;
    }

    /**
     * Opens the chunks, before the log and the snapshots are opened.
     *
     * @throws IOException also if there is not even room for a vote
     */
    void open() throws IOException {
        if (disk.freeBytes() < disk.part(Threshold.STARTS)) {
            throw new IOException("it has " + disk.describe() + "; free some space on the disk of " + directory);
        }
        chunks.open();
    }

    /**
     * From now on there is a log to keep short.
     *
     * @param purgeLog lets entries up to this index go
     * @param addEntry orders an empty entry if this node leads; called on any thread
     */
    void begin(RatisStateMachine ofState, LongConsumer purgeLog, Runnable addEntry) throws IOException {
        mark = AppliedMarkWriter.start(ofState.directory(), ofState::appliedIndex);
        machine = ofState;
        noteState();
        emptyEntry = addEntry;
        purge = purgeLog;
    }

    /** See {@link AppliedMarkWriter#ticks}. After {@link #begin}. */
    long diskTicks() {
        return mark.ticks();
    }

    /** See {@link AppliedMarkWriter#fsyncNanos}. After {@link #begin}. */
    long fsyncNanos() {
        return mark.fsyncNanos();
    }

    /** An entry was applied. Apply thread, which holds no lock; it waits here while the writer of chunks is behind. */
    void applied(int entryBytes) {
        noteState();
        schedule.applied(entryBytes);
        lookForSnapshot();
        chunks.awaitWriter();
    }

    /** Looks at everything; to be called about every second. */
    void look() {
        requireDirectory();
        chunks.look();
        schedule.last(snapshots.latestBytes());
        lookForSnapshot();
        writer.releaseSpace(disk.isNearLimit());
    }

    /** Has a snapshot written within about a second, if an entry was applied since the last one. Any thread. */
    void wantSnapshot() {
        schedule.want();
    }

    /** Purges the log through an index that a snapshot of this node covers, in the background. Any thread, after {@link #begin}. */
    void purgeSoon(long through) {
        try {
            thread.execute(() -> purge.accept(through));
        } catch (RejectedExecutionException closed) {
            // The first snapshot after the next start purges it.
        }
    }

    private void lookForSnapshot() {
        if (purge != null) {
            writer.look(isShort.getAsBoolean());
        }
    }

    /**
     * Open files can be written on where their names are gone, and the next start would find nothing of it. A snapshot that arrives
     * creates the directories above the log again, so only that of the log itself tells.
     */
    void requireDirectory() {
        Path needed = machine == null ? directory : machine.directory().current();
        if (!Files.isWritable(needed) || (mark != null && mark.foundReadOnly())) {
            halt.accept(needed + (Files.exists(needed) ? " cannot be written any more" : " is gone"), null);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        chunks.close();
        if (mark != null) {
            mark.close();
        }
    }

    private final class Written implements SnapshotWriter.Listener {
        @Override
        public SnapshotWriter.Cut freeze() {
            return machine.freeze();
        }

        @Override
        public boolean installing() {
            return machine.installing();
        }

        @Override
        public void written(long nanos) {
            schedule.pauseFor(state.backlog().view().indexEntries());
            metrics.snapshotWritten(nanos);
        }

        @Override
        public void neededBehind(long index) {
            purge.accept(index);
        }

        @Override
        public void entryWanted() {
            emptyEntry.run();
        }

        @Override
        public void postponed(String why) {
            events.snapshotPostponed(why);
        }

        @Override
        public void damaged(String line) {
            events.warning(line);
        }

        @Override
        public void failed(String why, Exception cause) {
            requireDirectory();
            halt.accept(why, cause);
        }
    }
}
