package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.ftqueue.ordering.raft.disk.AppliedMark;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.TermSpan;
import org.ftqueue.ordering.raft.disk.TermsFile;
import org.jspecify.annotations.Nullable;

/**
 * The terms of the entries that this node has applied, also before its start and before its snapshot. All these entries are committed,
 * so the spans of two nodes contradict each other only if a majority has lost committed entries. Thread-safe.
 */
public final class AppliedTerms {
    private final TreeMap<Long, TermSpan> spans = new TreeMap<>();

    /** Held while the file is read or written. */
    private final Object file = new Object();

    /** Null until {@link #open} has returned. */
    private volatile @Nullable RaftDirectory directory;

    /** Whether the file lacks a term or its leader. A span's end is not worth a write: a start finds it in the log. */
    private boolean unstored;

    /** Guarded by {@link #file}. */
    private boolean closed;

    /** Adds committed entries that this node has. Never waits for the disk. */
    public synchronized void add(TermSpan span) {
        TermSpan known = spans.get(span.term());
        spans.put(span.term(), known == null ? span : known.union(span));
        unstored |= known == null || (known.leader() == 0 && span.leader() != 0);
        if (spans.size() > TermsFile.MOST_TERMS) {
            spans.pollFirstEntry();
        }
    }

    /** Reads what the node had applied before its start, unless that is done. The log must be open, and not purged since. */
    public void open(RaftServer.Division division) throws IOException {
        if (directory != null) {
            return;
        }
        synchronized (file) {
            if (directory == null) {
                RaftDirectory own = new RaftDirectory(
                        division.getRaftStorage().getStorageDir().getRoot().toPath());
                List<TermSpan> held = held(division, AppliedMark.read(own));
                confirmed(TermsFile.read(own), held).forEach(this::add);
                held.forEach(this::add);
                directory = own;
            }
        }
    }

    /** Returns the spans of the snapshot's last entry, and of the log through the applied index, in ascending order. */
    private static List<TermSpan> held(RaftServer.Division division, long appliedIndex) {
        RaftLog log = division.getRaftLog();
        SnapshotInfo snapshot = division.getStateMachine().getLatestSnapshot();
        List<TermSpan> held = new ArrayList<>();
        long first = Math.max(0, log.getStartIndex());
        long end = appliedIndex;
        if (snapshot != null && log.contains(snapshot.getTermIndex())) {
            end = Math.max(end, snapshot.getIndex());
        } else if (snapshot != null) {
            // A leader's snapshot may have superseded the entries before it.
            held.add(TermSpan.of(snapshot.getTermIndex()));
            first = snapshot.getIndex() + 1;
        }
        while (first <= end) {
            TermIndex entry = log.getTermIndex(first);
            if (entry == null) {
                break;
            }
            long last = lastOfTerm(log, entry, end);
            held.add(new TermSpan(entry.getTerm(), first, last, 0));
            first = last + 1;
        }
        return held;
    }

    private static long lastOfTerm(RaftLog log, TermIndex first, long end) {
        long low = first.getIndex();
        long high = end;
        while (low < high) {
            long middle = (low + high + 1) >>> 1;
            if (log.contains(TermIndex.valueOf(first.getTerm(), middle))) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /**
     * Returns the stored spans through the newest term that the node still holds. The file alone proves nothing: since it was written,
     * a repair may have cut the log, or an earlier version may have replaced entries.
     */
    static List<TermSpan> confirmed(List<TermSpan> stored, List<TermSpan> held) {
        for (int i = held.size() - 1; i >= 0; i--) {
            TermSpan own = held.get(i);
            if (stored.stream().anyMatch(span -> span.term() == own.term() && span.first() <= own.last())) {
                return stored.stream()
                        .filter(span -> span.term() <= own.term())
                        .map(span -> span.through(own.last()))
                        .toList();
            }
        }
        return List.of();
    }

    /** Returns a span of this node that no log can have beside the given one. */
    synchronized Optional<TermSpan> contradiction(TermSpan other) {
        return contradiction(spans.lowerEntry(other.term()), other)
                .or(() -> contradiction(spans.floorEntry(other.term()), other))
                .or(() -> contradiction(spans.higherEntry(other.term()), other));
    }

    private static Optional<TermSpan> contradiction(Map.@Nullable Entry<Long, TermSpan> own, TermSpan other) {
        return own != null && own.getValue().contradicts(other) ? Optional.of(own.getValue()) : Optional.empty();
    }

    /** Returns all spans in ascending order. */
    synchronized List<TermSpan> spans() {
        return List.copyOf(spans.values());
    }

    /** Writes the file if it lacks a term. After a failure, as on a full disk, the next call tries again. */
    public void store() {
        synchronized (file) {
            RaftDirectory own = directory;
            if (own != null && !closed && setUnstored(false)) {
                try {
                    TermsFile.write(own, spans());
                } catch (IOException e) {
                    setUnstored(true);
                }
            }
        }
    }

    /** Writes the file for the last time. */
    public void close() {
        synchronized (file) {
            store();
            closed = true;
        }
    }

    private synchronized boolean setUnstored(boolean now) {
        boolean before = unstored;
        unstored = now;
        return before;
    }
}
