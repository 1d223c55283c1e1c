package org.ftqueue.ordering.raft.rules;

import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the members in force are those of the newest configuration in the log, or of a complete snapshot (Raft paper, sections 6
 * and 7). Thread-safe; it takes the division's monitor before its own.
 */
final class MemberRule {
    private final Consumer<String> violations;

    /** Configuration entries that were seen in the log, by index. */
    private final NavigableMap<Long, LogEntryProto> logged = new TreeMap<>();

    /** In force at the start or after the last complete snapshot; null before the first request. */
    private @Nullable RaftConfiguration base;

    /** The index of the newest configuration that was seen to be committed. */
    private long committed = RaftLog.INVALID_LOG_INDEX;

    private int lastPartsInFlight;

    MemberRule(Consumer<String> violations) {
        this.violations = violations;
    }

    /** Records the members that the node started with. Call it before each request. */
    synchronized void begin(RaftServer.Division division) {
        if (base == null) {
            base = division.getRaftConf();
        }
    }

    /** Records the configurations among entries that the node has acknowledged. */
    synchronized void acknowledged(List<LogEntryProto> entries) {
        entries.stream()
                .filter(LogEntryProto::hasConfigurationEntry)
                .forEach(entry -> logged.put(entry.getIndex(), entry));
    }

    /** Suspends the check until {@link #lastPartAnswered}. */
    synchronized void lastPartArrived() {
        lastPartsInFlight++;
    }

    /** Resumes the check. An installed snapshot replaces all that was known about the log. */
    synchronized void lastPartAnswered(RaftServer.Division division, boolean installed) {
        lastPartsInFlight--;
        if (installed) {
            base = division.getRaftConf();
            logged.clear();
            committed = RaftLog.INVALID_LOG_INDEX;
        }
    }

    /** Compares the members in force with the log. Blocks while another thread holds the division's monitor. */
    void check(RaftServer.Division division) {
        synchronized (division) {
            try {
                compare(division);
            } catch (IOException | IllegalStateException closedOrPurged) {
                // The log cannot be read now; the next reply is checked again.
            }
        }
    }

    private synchronized void compare(RaftServer.Division division) throws IOException {
        if (lastPartsInFlight > 0) {
            return;
        }
        RaftLog log = division.getRaftLog();
        RaftConfiguration members = division.getRaftConf();
        long index = members.getLogEntryIndex();
        logged.values().removeIf(entry -> !log.contains(TermIndex.valueOf(entry)));
        long newest = logged.isEmpty() ? committed : Math.max(committed, logged.lastKey());
        if (index < newest) {
            violations.accept(
                    "the members of entry " + index + " are in force, but entry " + newest + " has newer ones");
        } else if (isInLog(log, members)) {
            committed = index <= log.getLastCommittedIndex() ? index : committed;
        } else if (!members.equals(base) && index > snapshotIndex(division)) {
            violations.accept("the members of entry " + index + " are in force, but are in neither log nor snapshot");
        }
    }

    private boolean isInLog(RaftLog log, RaftConfiguration members) throws IOException {
        long index = members.getLogEntryIndex();
        LogEntryProto entry = logged.get(index);
        if (entry == null && index >= 0 && !members.equals(base)) {
            entry = log.get(index);
        }
        if (entry == null
                || !entry.hasConfigurationEntry()
                || !LogProtoUtils.toRaftConfiguration(entry).equals(members)) {
            return false;
        }
        logged.put(index, entry);
        return true;
    }

    private static long snapshotIndex(RaftServer.Division division) {
        SnapshotInfo snapshot = division.getStateMachine().getLatestSnapshot();
        return Math.max(
                division.getRaftLog().getSnapshotIndex(),
                snapshot == null ? RaftLog.INVALID_LOG_INDEX : snapshot.getIndex());
    }
}
