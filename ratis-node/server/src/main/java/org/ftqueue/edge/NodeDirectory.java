package org.ftqueue.edge;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.report.LocalView;
import org.ftqueue.report.NodeClocks;
import org.ftqueue.report.NodeDisk;
import org.ftqueue.report.NodeSpace;
import org.ftqueue.report.RaftTransport;
import org.ftqueue.report.Sight;
import org.ftqueue.wire.BackupAges;
import org.ftqueue.wire.LogEnd;
import org.ftqueue.wire.WorkerList;

/** What the servers tell about their node. Any thread; answers at once. */
public interface NodeDirectory {

    NodeId self();

    String cluster();

    /** Empty until the cluster is founded. */
    Optional<UUID> clusterId();

    NodeLevels levels();

    /** Who leads, with the address of its binary server. */
    NodeFrame.Leader leader();

    NodeStatus status();

    /** Returns the status with only those queues and items counted that are in a sight. May take a moment for each queue. */
    default NodeStatus status(Sight sight) {
        return status();
    }

    /** Returns how full heap and disk are. */
    default NodeSpace space() {
        return NodeSpace.NONE;
    }

    /** Returns how the node exchanges Raft's messages. */
    default RaftTransport transport() {
        return RaftTransport.FRAMES;
    }

    /** Returns how far the clocks of the members differ. */
    default NodeClocks clocks() {
        return new NodeClocks(Map.of());
    }

    /** Returns the last entry of the log; empty while the log is empty or not open. */
    default Optional<LogEnd> logEnd() {
        return Optional.empty();
    }

    /** Returns when this node last served a complete backup. Any thread. */
    default BackupAges backups() {
        return new BackupAges(0, OptionalLong.empty());
    }

    /** Returns how fast the disk is. */
    default NodeDisk disk() {
        return NodeDisk.UNKNOWN;
    }

    /** Who belongs to the cluster, as this node has it from the log. */
    Membership membership();

    /** Whether clients are to go to other nodes, because this one is about to stop. */
    boolean drained();

    LocalView local();

    /** Whether it talks to clients and nodes without certificates, too. */
    default boolean takesPlainConnections() {
        return false;
    }

    /** Returns the workers that are connected to this node. */
    WorkerRoster workers();

    /** Asks another member for the workers of all queues. The future fails if that member does not answer. */
    default CompletableFuture<WorkerList> workersAt(Member other) {
        return CompletableFuture.failedFuture(new UnavailableException(other.id() + " cannot be asked"));
    }

    /** For clients that back the state up. */
    StateCopies copies();
}
