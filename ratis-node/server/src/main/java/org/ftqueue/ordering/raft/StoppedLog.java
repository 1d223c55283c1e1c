package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.raft.disk.AppliedMark;
import org.ftqueue.ordering.raft.disk.CommitsFile;
import org.ftqueue.ordering.raft.disk.DamagedTail;
import org.ftqueue.ordering.raft.disk.ForgottenMark;
import org.ftqueue.ordering.raft.disk.LogReader;
import org.ftqueue.ordering.raft.disk.LogRecord;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.SnapshotFile;
import org.ftqueue.wire.Founding;
import org.ftqueue.wire.LogEntryCodec;

/**
 * What a stopped node has on disk of its group: snapshots, and the log behind them. Changes nothing.
 *
 * @param term           of the last entry
 * @param index          of the last entry
 * @param committedIndex up to here the node knows that a majority had the entries; it may have been more
 * @param group          who belonged to the group last, as far as the node knows
 * @param tail           a damaged end of the log, which is left out
 * @param forgotten      whether its node has exited because the others had forgotten entries of this log
 */
public record StoppedLog(
        RaftDirectory directory,
        long term,
        long index,
        long committedIndex,
        Electorate group,
        Optional<DamagedTail> tail,
        boolean forgotten) {
    /** Returns the members, with those that an unfinished change adds or removes. */
    public List<Member> members() {
        return group.all();
    }

    /**
     * Reads the whole log.
     *
     * @param raft the directory that {@link RaftEngine} was given
     * @throws IOException one line, with the place, if something other than the tail of the log is damaged
     */
    public static StoppedLog of(Path raft, UUID group) throws IOException {
        RaftDirectory directory = RaftDirectory.of(raft, group);
        Optional<SnapshotFile> snapshot = directory.newestSnapshot();
        Ending ending = new Ending(
                snapshot.map(SnapshotFile::term).orElse(0L),
                snapshot.map(SnapshotFile::index).orElse(-1L));
        Optional<DamagedTail> tail = DamagedTail.in(directory);
        try (LogReader log = new LogReader(directory.segments(), tail)) {
            for (Optional<LogRecord> next = log.next(); next.isPresent(); next = log.next()) {
                ending.add(next.get());
            }
            log.requireNoLostEnd(directory);
        }
        return new StoppedLog(
                directory,
                ending.term,
                ending.index,
                ending.committed,
                Electorate.read(directory, ending.members),
                tail,
                ForgottenMark.holdsFor(directory, ending.term, ending.index));
    }

    /**
     * How far a log goes, and how much of it must have been committed: a leader takes requests only when the entry with
     * which its term begins is, and then has so many entries on the way at most.
     */
    private static final class Ending {
        private final ArrayDeque<Long> onTheWay = new ArrayDeque<>();
        private long term;
        private long index;
        private long committed;
        private long termBegins;
        private Optional<LogRecord> members = Optional.empty();

        /** Behind a snapshot, which holds only what is committed. */
        Ending(long term, long index) {
            this.term = term;
            this.index = index;
            this.committed = index;
            this.termBegins = index;
        }

        void add(LogRecord record) {
            if (record.body() instanceof LogRecord.Members) {
                members = Optional.of(record);
            }
            if (record.index() <= index) {
                return;
            }
            if (record.term() > term) {
                termBegins = record.index();
                onTheWay.clear();
            }
            term = record.term();
            index = record.index();
            // Entries without requests come beside those, however many are on the way.
            if (record.body() instanceof LogRecord.Requests requests
                    && !LogEntryCodec.decode(requests.entry()).envelopes().isEmpty()) {
                committed = Math.max(committed, termBegins);
                onTheWay.add(index);
                if (onTheWay.size() > RaftConfig.MOST_ENTRIES_IN_FLIGHT) {
                    committed = Math.max(committed, onTheWay.remove());
                }
            }
        }
    }

    /** Returns whether this log is more up to date than the other, so that its node refuses the other its vote. */
    public boolean isAheadOf(StoppedLog other) {
        return term == other.term ? index > other.index : term > other.term;
    }

    /** The entry that fixes the id of the cluster. */
    public record Found(long index, UUID clusterId) {}

    /** With what the cluster began, as long as the log goes back to that. It counts if the entry is committed. */
    public Optional<Found> found() throws IOException {
        try (LogReader log = new LogReader(directory.segments(), tail)) {
            for (Optional<LogRecord> next = log.next(); next.isPresent(); next = log.next()) {
                Optional<Found> found = found(next.get());
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<Found> found(LogRecord record) {
        return record.body() instanceof LogRecord.Requests requests
                ? LogEntryCodec.decode(requests.entry()).envelopes().stream()
                        .filter(envelope -> envelope.kind() == Envelope.Kind.FOUND)
                        .findFirst()
                        .map(envelope -> new Found(
                                record.index(),
                                Founding.decode(envelope.command()).clusterId()))
                : Optional.empty();
    }

    /**
     * Brings an empty state to where this node could have brought it: newest snapshot, and every entry behind it, whether
     * or not it is known to be committed.
     *
     * @throws IOException one line, with the place, if something is damaged or missing
     */
    public void replay(ReplicatedStateMachine state) throws IOException {
        replay(state, List.of());
    }

    /**
     * As {@link #replay(ReplicatedStateMachine)}. If the newest snapshot is damaged, this begins with an older one or with one of
     * these other nodes of the cluster, provided that the log continues it. A snapshot holds only what is committed.
     */
    public void replay(ReplicatedStateMachine state, List<StoppedLog> others) throws IOException {
        replay(state, others, Long.MAX_VALUE, SnapshotFile::isIntact);
    }

    /** As {@link #replay(ReplicatedStateMachine, List)}, but ends before an index, and begins only with a snapshot that is usable. */
    public void replay(
            ReplicatedStateMachine state, List<StoppedLog> others, long before, Predicate<SnapshotFile> usable)
            throws IOException {
        Optional<SnapshotFile> snapshot = firstState(others, each -> each.index() < before && usable.test(each));
        if (snapshot.isPresent() && snapshot.get().index() >= before) {
            throw new IOException(
                    directory.root() + " no longer has the state before entry " + before + "; check the index");
        }
        if (snapshot.isPresent()) {
            SnapshotFile.load(snapshot.get().path(), state::restore);
        }
        long next = snapshot.map(SnapshotFile::index).orElse(-1L) + 1;
        try (LogReader log = new LogReader(directory.segments(), tail)) {
            for (Optional<LogRecord> read = log.next(); read.isPresent() && next < before; read = log.next()) {
                LogRecord record = read.get();
                if (record.index() > next) {
                    throw new IOException(record.file() + " begins with entry " + record.index()
                            + ", but the entries from " + next + " on are missing");
                }
                if (record.index() == next) {
                    next++;
                    entryOf(record).ifPresent(entry -> state.deliver(entry, ReplicatedStateMachine.Answers.IGNORED));
                }
            }
        }
    }

    /** Returns the snapshot to begin with; the damaged one if nothing can replace it, and empty to begin with the first entry. */
    private Optional<SnapshotFile> firstState(List<StoppedLog> others, Predicate<SnapshotFile> usable)
            throws IOException {
        Optional<SnapshotFile> newest = directory.newestSnapshot();
        if (newest.isEmpty() || usable.test(newest.get())) {
            return newest;
        }
        long first = firstEntryLeadingTo(newest.get());
        List<SnapshotFile> all = new ArrayList<>(directory.allSnapshots());
        for (StoppedLog other : others) {
            all.addAll(other.directory.allSnapshots());
        }
        return all.stream()
                .filter(snapshot -> snapshot.index() >= first - 1 && snapshot.index() <= index)
                .sorted(Comparator.comparingLong(SnapshotFile::index).reversed())
                .filter(usable)
                .findFirst()
                .or(() -> first == 0 ? Optional.empty() : newest);
    }

    /** Entries before a snapshot count only if the log has its last entry: a leader's snapshot may have superseded them. */
    private long firstEntryLeadingTo(SnapshotFile snapshot) throws IOException {
        long first = Long.MAX_VALUE;
        try (LogReader log = new LogReader(directory.segments(), tail)) {
            for (Optional<LogRecord> next = log.next(); next.isPresent(); next = log.next()) {
                first = Math.min(first, next.get().index());
                if (next.get().index() == snapshot.index() && next.get().term() == snapshot.term()) {
                    return first;
                }
            }
        }
        return snapshot.index() + 1;
    }

    /** Passes each entry for the state machine, from this index on, to the action, with its term. */
    public void forEachEntry(long from, ObjLongConsumer<OrderedEntry> action) throws IOException {
        try (LogReader log = new LogReader(directory.segments(), tail)) {
            for (Optional<LogRecord> next = log.next(); next.isPresent(); next = log.next()) {
                LogRecord record = next.get();
                if (record.index() >= from) {
                    entryOf(record).ifPresent(entry -> action.accept(entry, record.term()));
                }
            }
        }
    }

    /** Returns an index that the node has certainly applied, or -1. After a kill, it may have applied more. */
    public long appliedIndex() throws IOException {
        return Math.max(
                AppliedMark.read(directory),
                directory.newestSnapshot().map(SnapshotFile::index).orElse(-1L));
    }

    private static Optional<OrderedEntry> entryOf(LogRecord record) {
        if (!(record.body() instanceof LogRecord.Requests requests)) {
            return Optional.empty();
        }
        LogEntryCodec.LogEntry entry = LogEntryCodec.decode(requests.entry());
        return Optional.of(new OrderedEntry(
                record.index(), entry.stampNanos(), entry.dayMillis(), entry.envelopes(), entry.crc()));
    }

    /** Returns whether this node knows that a member had committed more than its log has now. Reads a file. */
    public boolean knowsLossOf(NodeId id, int incarnation, StoppedLog its) {
        return CommitsFile.read(directory)
                        .getOrDefault(RaftPeers.id(id, incarnation).toString(), 0L)
                > Math.max(0, its.index);
    }
}
