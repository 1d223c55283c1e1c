package org.ftqueue.ordering.space;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.ReplicatedStateMachine;

/**
 * Writes a snapshot whenever one is due, on a thread of its own: the thread that applies entries waits only while the
 * state is frozen, in constant time. A snapshot for which there is no room is put off; the log goes on without it.
 */
public final class SnapshotWriter {
    private final SnapshotSchedule schedule;
    private final Snapshots store;
    private final ChunkRelease release;
    private final Clock clock;
    private final Listener listener;
    private final Executor thread;

    /** Writer's thread only, as the next. */
    private boolean postponed;

    /** The index of the last snapshot that was left as the only one. */
    private long aloneIndex = -1;

    /** The index of the last snapshot that was reported as damaged. */
    private long damagedIndex = -1;

    /** A state and the entry that it ends with; Raft's own entries count too. */
    public record Cut(long term, long index, ReplicatedStateMachine.Frozen state) {}

    /** Where the state comes from, and who hears what became of it. Called on the writer's thread. */
    public interface Listener {
        /** The state as it is now. */
        Cut freeze();

        /** Whether the files may change under the writer, since a snapshot of the leader is being installed. */
        boolean installing();

        void written(long nanos);

        /** The log up to this index is needed no more; -1 if all of it is. */
        void neededBehind(long index);

        /** An entry, even an empty one, would let a snapshot be written that frees chunks. */
        void entryWanted();

        void postponed(String why);

        /** Tells, once and in one line, that the newest snapshot cannot be read back. */
        void damaged(String line);

        /** The disk cannot be trusted any more. */
        void failed(String why, Exception cause);
    }

    /** @param thread runs one task at a time */
    public SnapshotWriter(SnapshotSchedule schedule, Snapshots store, Clock clock, Executor thread, Listener listener) {
        this.thread = thread;
        this.schedule = schedule;
        this.store = store;
        this.release = new ChunkRelease(clock);
        this.clock = clock;
        this.listener = listener;
    }

    /**
     * Begins a snapshot if one is due. Any thread; does not wait for it.
     *
     * @param need there is little room
     */
    public void look(boolean need) {
        if (schedule.due(need)) {
            try {
                thread.execute(this::write);
            } catch (RejectedExecutionException closed) {
                schedule.done();
            }
        }
    }

    /**
     * Sees to it, every few seconds, that snapshots do not keep chunks which the state needs no more, nor any space that a full
     * disk needs. As {@link #look}.
     *
     * @param need there is little room on the disk
     */
    public void releaseSpace(boolean need) {
        if ((need || store.hasChunks() || release.isUnfinished()) && release.isDue(need)) {
            try {
                thread.execute(() -> release(need));
            } catch (RejectedExecutionException closed) {
                // The next start looks again.
            }
        }
    }

    private void release(boolean need) {
        if (listener.installing()) {
            return;
        }
        try {
            long behind = store.chunkBytesBehind(listener.freeze().state());
            switch (release.after(schedule.forRelease(behind), need)) {
                case NONE -> {}
                case SNAPSHOT -> {
                    schedule.want();
                    look(need);
                }
                case ENTRY -> listener.entryWanted();
                case DROP_OLDER_SNAPSHOT -> dropOlder();
            }
        } catch (IOException | RuntimeException e) {
            if (!listener.installing()) {
                listener.failed("the files that it no longer needs cannot be deleted", e);
            }
        }
    }

    private void dropOlder() throws IOException {
        long latest = store.latestIndex();
        if (!mayRelyOn(latest)) {
            return;
        }
        if (latest != aloneIndex) {
            store.dropOlder();
            aloneIndex = latest;
        }
        // A follower that catches up may have kept the log last time.
        listener.neededBehind(latest);
    }

    /** Returns whether this is the newest snapshot, and intact. If it is damaged, asks for another one. */
    private boolean mayRelyOn(long index) {
        boolean intact = store.isLatestIntact();
        if (listener.installing() || store.latestIndex() != index) {
            return false;
        }
        if (!intact && index != damagedIndex) {
            damagedIndex = index;
            listener.damaged("the snapshot at entry " + index + " is damaged, so older files are kept until the next"
                    + " snapshot is written; check the disk");
            schedule.want();
            listener.entryWanted();
        }
        return intact;
    }

    private void write() {
        long began = clock.monotonicNanos();
        Cut cut;
        try {
            cut = listener.freeze();
        } catch (RuntimeException e) {
            listener.failed("its state cannot be frozen for a snapshot", e);
            return;
        }
        schedule.frozen();
        try {
            store.write(cut);
            schedule.done();
            postponed = false;
            listener.written(clock.monotonicNanos() - began);
            listener.neededBehind(store.oldestIndex());
        } catch (LogStillNeededException e) {
            schedule.postpone();
            tellPostponed(e.getMessage());
        } catch (OutOfSpaceException e) {
            // What the log gives up now may be the room that the next one needs.
            long latest = store.latestIndex();
            if (mayRelyOn(latest)) {
                listener.neededBehind(latest);
            }
            schedule.postpone();
            tellPostponed("the snapshot at entry " + cut.index() + " does not fit: the node has " + e.getMessage());
        } catch (IOException | RuntimeException e) {
            schedule.done();
            if (!listener.installing() && store.latestIndex() < cut.index()) {
                listener.failed("the snapshot at entry " + cut.index() + " cannot be written", e);
            }
        }
    }

    /** Once, however often it is tried. */
    private void tellPostponed(String why) {
        if (!postponed) {
            listener.postponed(why);
        }
        postponed = true;
    }
}
