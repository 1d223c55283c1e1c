package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.ftqueue.ordering.raft.rpc.PeerCalls;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the requests of other nodes while they could only wait for this node's disk, since each would hold a thread and its entries.
 * Also notes who leads, which a blocked Ratis does not learn. Thread-safe; never blocks.
 */
public final class StallGate {
    private final AtomicReference<@Nullable Leader> newest = new AtomicReference<>();
    private volatile boolean closed;

    /** A node that has sent entries or a heartbeat in this term. */
    public record Leader(long term, RaftPeerId id) {}

    /** Says whether Ratis has been blocked for seconds. */
    public void setClosed(boolean blocked) {
        closed = blocked;
    }

    /** Returns the leader of the highest term that has called, whether or not its request has passed. It may have been deposed since. */
    public Optional<Leader> newestLeader() {
        return Optional.ofNullable(newest.get());
    }

    void noteLeader(AppendEntriesRequestProto request) {
        newest.updateAndGet(known -> known != null && known.term() >= request.getLeaderTerm()
                ? known
                : new Leader(
                        request.getLeaderTerm(),
                        RaftPeerId.valueOf(request.getServerRequest().getRequestorId())));
    }

    /**
     * Throws if the request must not reach Ratis. That includes the time in which a candidate writes its vote: Ratis does so outside
     * its monitor, and a request would write a newer term to the same temporary file.
     */
    void admit(RaftServer server, RaftRpcRequestProto header) throws IOException {
        RaftServer.Division division = PeerCalls.division(server, header);
        if (closed || (division.getInfo().isCandidate() && !RaftMetadata.isTermStored(division))) {
            throw new IOException(server.getId() + " waits for its disk");
        }
    }
}
