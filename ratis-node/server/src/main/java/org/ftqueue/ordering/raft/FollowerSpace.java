package org.ftqueue.ordering.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.raft.rpc.LogSpace;
import org.ftqueue.ordering.space.DiskSpace;
import org.ftqueue.ordering.space.Threshold;

/**
 * Keeps a follower from filling its disk, which would end the node. Entries count with the chunks that applying them may write.
 *
 * <p>While the other nodes commit without this one, it leaves {@link DiskSpace#lastBytes} free. When their commit index stands still,
 * the quorum may need it, so it uses that reserve down to {@link DiskSpace#floorBytes}. The requests themselves show which is the
 * case, so this works with a leader of any release. Thread-safe.
 */
final class FollowerSpace implements LogSpace {
    /** If the others have committed nothing without this node for so long, they may be waiting for it. */
    static final long STANDSTILL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A leader repeats what was refused. If it does not, it is copying chunks, or there is no leader. */
    static final long REPORTED_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Ratis extends a segment by all that it has buffered, again for each entry, so the file can grow by twice a request. */
    private static final int LOG_BYTES_FOR_A_BYTE = 2;

    private final NodeId self;
    private final DiskSpace disk;
    private final ToLongFunction<LogEntryProto> spills;
    private final Clock clock;
    private final EventLog events;

    /** The requests that are not applied yet, oldest first. */
    private final Deque<Accepted> unapplied = new ArrayDeque<>();

    private long unappliedBytes;
    private long unappliedSpillBytes;
    private long movableBytes;
    private long highestCommit = -1;
    private long overtakenNanos;
    private boolean refusing;
    private long refusedNanos;
    private boolean logged;

    private record Accepted(long lastIndex, long bytes, long spillBytes) {}

    /** @param spills the most bytes of chunks that applying an entry of the state machine may write; asked only when space is short */
    FollowerSpace(NodeId self, DiskSpace disk, ToLongFunction<LogEntryProto> spills, Clock clock, EventLog events) {
        this.self = self;
        this.disk = disk;
        this.spills = spills;
        this.clock = clock;
        this.events = events;
        this.overtakenNanos = clock.monotonicNanos() - STANDSTILL_NANOS;
    }

    /**
     * Notes how far the state is. Call it after each entry, and after a snapshot was loaded.
     *
     * @param movable the bytes of heap that spills could write to chunks now
     */
    synchronized void applied(long index, long movable) {
        movableBytes = movable;
        while (!unapplied.isEmpty() && unapplied.getFirst().lastIndex() <= index) {
            count(unapplied.removeFirst(), -1);
        }
    }

    @Override
    public synchronized Optional<String> refuseEntries(List<LogEntryProto> entries, long leaderCommit) {
        long first = entries.get(0).getIndex();
        while (!unapplied.isEmpty() && unapplied.getLast().lastIndex() >= first) {
            count(unapplied.removeLast(), -1);
        }
        boolean overtaken = isOvertaken(first, leaderCommit);
        long bytes = 0;
        long spillBytes = 0;
        for (LogEntryProto entry : entries) {
            bytes += entry.getSerializedSize();
            spillBytes = entry.hasStateMachineLogEntry() ? Backlog.UNBOUNDED_BYTES : spillBytes;
        }
        if (disk.awaitsSnapshot()) {
            return refuse();
        }
        long left = disk.unclaimedBytes() - LOG_BYTES_FOR_A_BYTE * bytes;
        long mostSpilledBytes = movableBytes + unappliedBytes + bytes;
        if (left - mostSpilledBytes < disk.lastBytes()) {
            spillBytes = entries.stream()
                    .filter(LogEntryProto::hasStateMachineLogEntry)
                    .mapToLong(spills)
                    .reduce(0, (sum, more) -> Math.min(sum + more, Backlog.UNBOUNDED_BYTES));
            left -= Math.min(mostSpilledBytes, unappliedSpillBytes + spillBytes);
            if (left < (overtaken ? disk.lastBytes() : disk.floorBytes())) {
                return refuse();
            }
        }
        unapplied.addLast(new Accepted(first + entries.size() - 1, bytes, spillBytes));
        count(unapplied.getLast(), 1);
        return accept(left);
    }

    /** Returns the most bytes of chunks that the accepted entries may still write. */
    synchronized long promisedBytes() {
        return Math.min(movableBytes + unappliedBytes, unappliedSpillBytes);
    }

    private boolean isOvertaken(long firstLacked, long leaderCommit) {
        long now = clock.monotonicNanos();
        if (leaderCommit > highestCommit && leaderCommit >= firstLacked) {
            overtakenNanos = now;
        }
        highestCommit = Math.max(highestCommit, leaderCommit);
        return now - overtakenNanos < STANDSTILL_NANOS;
    }

    private void count(Accepted request, int sign) {
        unappliedBytes += sign * request.bytes();
        unappliedSpillBytes += sign * request.spillBytes();
    }

    /** A snapshot replaces the log and the older snapshots, so it may take a part of what entries must leave. */
    @Override
    public synchronized Optional<String> refuseSnapshot(long bytes) {
        return disk.unclaimedBytes() - bytes < disk.part(Threshold.SNAPSHOT_INSTALLS) ? refuse() : Optional.empty();
    }

    private Optional<String> refuse() {
        if (!logged) {
            events.warning(line());
        }
        logged = true;
        refusing = true;
        refusedNanos = clock.monotonicNanos();
        return Optional.of(line());
    }

    /** The log stays silent while the node only takes turns between refusing and using its reserve. */
    private Optional<String> accept(long leftBytes) {
        refusing = false;
        if (logged && leftBytes >= disk.lastBytes() + disk.logBytesInNeed()) {
            logged = false;
            events.notice("node " + self + " accepts entries again");
        }
        return Optional.empty();
    }

    /** Returns one line while this node refuses what its leader sends. */
    synchronized Optional<String> shortage() {
        return refusing && clock.monotonicNanos() - refusedNanos <= REPORTED_NANOS
                ? Optional.of(line())
                : Optional.empty();
    }

    private String line() {
        return "node " + self + " has too little free disk space, and accepts no entries from the leader;"
                + " free space on its disk, and it catches up by itself";
    }
}
