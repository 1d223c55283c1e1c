package org.ftqueue.ordering.raft.rpc;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.util.Timestamp;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * Sends vote requests, on a new connection if the old one does not work. gRPC waits up to two minutes between attempts to
 * connect, and TCP as long between retransmissions. Ratis shortens that only for a leader's entries. Thread-safe.
 */
final class GrpcRedial {
    /** Longer than a TLS handshake, which a new connection would interrupt. */
    private static final long SILENCE_MILLIS = 3_000;

    /** For each peer, when the oldest call since its last answer began. */
    private final Map<RaftPeerId, Timestamp> unanswered = new ConcurrentHashMap<>();

    /** Blocks until the peer answers or the call fails. The call may be made twice. */
    <A> A call(GrpcServicesImpl rpc, RaftPeerId peer, CheckedSupplier<A, IOException> call) throws IOException {
        Timestamp since = unanswered.get(peer);
        if (since == null || since.elapsedTimeMs() < SILENCE_MILLIS) {
            try {
                return attempt(peer, call);
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.UNAVAILABLE) {
                    throw e;
                }
            }
        }
        unanswered.remove(peer);
        rpc.getProxies().resetProxy(peer);
        return attempt(peer, call);
    }

    /** Records that this node sends entries to the peer, so that a call of an earlier election says nothing about the connection. */
    void inUse(RaftPeerId peer) {
        unanswered.remove(peer);
    }

    private <A> A attempt(RaftPeerId peer, CheckedSupplier<A, IOException> call) throws IOException {
        unanswered.putIfAbsent(peer, Timestamp.currentTime());
        A answer = call.get();
        unanswered.remove(peer);
        return answer;
    }
}
