package org.ftqueue.ordering.raft.transfer;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.RaftPeerId;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.observe.EventLog;

/** Decides whether the disk of a node that catches up has space for more chunks, and reports when it has not. Thread-safe. */
final class CopySpace {
    /** The leader tries again every second. If it does not, this node has caught up from the log, or is no longer being added. */
    static final long REPORTED_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The snapshot follows the chunks, and the items in it may be spilled soon after. */
    private static final int SNAPSHOTS_RESERVED = 2;

    private final RaftPeerId self;
    private final LongSupplier spareBytes;
    private final Clock clock;
    private final EventLog events;
    private boolean stopped;
    private long stoppedNanos;

    CopySpace(RaftPeerId self, LongSupplier spareBytes, Clock clock, EventLog events) {
        this.self = self;
        this.spareBytes = spareBytes;
        this.clock = clock;
        this.events = events;
    }

    /** Returns whether chunks of this length fit beside a snapshot of that length, both in bytes. */
    boolean fits(long bytes, long snapshotBytes) {
        long left = spareBytes.getAsLong() - bytes;
        return left >= 0 && left / SNAPSHOTS_RESERVED >= snapshotBytes;
    }

    /** Notes that a chunk did not fit, and returns the line that says so. Only the first time in a row is logged. */
    synchronized String stop() {
        if (shortage().isEmpty()) {
            events.warning(line());
        }
        stopped = true;
        stoppedNanos = clock.monotonicNanos();
        return line();
    }

    /** Notes that the copying goes on, or is over. */
    synchronized void resume() {
        if (shortage().isPresent()) {
            events.notice("node " + self + " continues to catch up");
        }
        stopped = false;
    }

    /** Returns one line while the copying is stopped. */
    synchronized Optional<String> shortage() {
        return stopped && clock.monotonicNanos() - stoppedNanos <= REPORTED_NANOS
                ? Optional.of(line())
                : Optional.empty();
    }

    /** Has no figure, since the leader logs every line that differs from the last. */
    private String line() {
        return "node " + self
                + " has too little free disk space for the chunks that it lacks, and has stopped copying them;"
                + " free space on its disk, or replace the node";
    }
}
