package org.ftqueue.ordering.raft;

import java.util.Optional;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.ftqueue.wire.LogEnd;

/** Reads where the log of a division ends, as Ratis does for a vote. */
final class LastEntry {
    private LastEntry() {}

    /** Returns the last entry of the log, or else of the snapshot; empty if there is none, or the log is closed. Any thread. */
    static Optional<LogEnd> of(RaftServer.Division division) {
        try {
            return Optional.ofNullable(division.getRaftLog().getLastEntryTermIndex())
                    .or(() -> Optional.ofNullable(division.getStateMachine().getLatestSnapshot())
                            .map(SnapshotInfo::getTermIndex))
                    .map(last -> new LogEnd(last.getIndex(), last.getTerm()));
        } catch (IllegalArgumentException | IllegalStateException closed) {
            return Optional.empty();
        }
    }
}
