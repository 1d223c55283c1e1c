package org.ftqueue.observe;

import java.util.Objects;
import java.util.Optional;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.report.MemoryFigures;
import org.ftqueue.report.NodeDisk;
import org.ftqueue.report.NodeSpace;

/**
 * Where a node stands at one moment: what its health is judged by and its metrics show.
 *
 * @param accepting whether this node leads and orders requests now
 * @param shortage what this node has too little of to order what adds to the state; empty if there is enough
 * @param chunks   on this node's disk
 * @param backlog  what the replicated state has in chunks
 */
public record NodeState(
        NodeStatus status,
        RaftFigures raft,
        boolean accepting,
        Optional<String> shortage,
        MemoryFigures memory,
        ChunkFigures chunks,
        BacklogFigures backlog,
        Progress progress,
        NodeSpace space,
        NodeDisk disk) {

    public NodeState {
        Objects.requireNonNull(status, "status");
        Objects.requireNonNull(raft, "raft");
    }

    /** Of a node that never had a chunk. */
    public NodeState(
            NodeStatus status, RaftFigures raft, boolean accepting, Optional<String> shortage, MemoryFigures memory) {
        this(
                status,
                raft,
                accepting,
                shortage,
                memory,
                ChunkFigures.NONE,
                BacklogFigures.NONE,
                Progress.OK,
                NodeSpace.NONE,
                NodeDisk.UNKNOWN);
    }
}
