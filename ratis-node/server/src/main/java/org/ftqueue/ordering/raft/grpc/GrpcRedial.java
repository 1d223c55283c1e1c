package org.ftqueue.ordering.raft.grpc;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.function.CheckedSupplier;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;

/**
 * Replaces gRPC's connections to a node where Ratis would keep them for too long. Thread-safe.
 */
final class GrpcRedial {
    /** Longer than a TLS handshake, which a new connection would interrupt. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final int STREAM_CHANGES_PER_CONNECTION = 1_024;

    /** For each peer, when the oldest call since its last answer began. */
    private final Map<RaftPeerId, Long> unanswered = new ConcurrentHashMap<>();

    private final Map<RaftPeerId, Long> streamChanges = new ConcurrentHashMap<>();
    private final Clock clock;

    GrpcRedial(Clock clock) {
        this.clock = clock;
    }

    /**
     * Sends a vote request, on a new connection if the old one does not work, so perhaps twice. Blocks. gRPC waits up to two minutes
     * between attempts to connect, and TCP as long between retransmissions. Ratis shortens that only for a leader's entries.
     */
    <A> A call(PeerProxyMap<?> connections, RaftPeerId peer, CheckedSupplier<A, IOException> call) throws IOException {
        Long since = unanswered.get(peer);
        if (since == null || clock.monotonicNanos() - since < SILENCE_NANOS) {
            try {
                return attempt(peer, call);
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.UNAVAILABLE) {
                    throw e;
                }
            }
        }
        unanswered.remove(peer);
        connections.resetProxy(peer);
        return attempt(peer, call);
    }

    /** Records that this node sends entries to the peer, so that a call of an earlier election says nothing about the connection. */
    void inUse(RaftPeerId peer) {
        unanswered.remove(peer);
    }

    /**
     * Counts a stream that an appender opens or gives up. Each time a follower refuses entries, Ratis leaves the stream for heartbeats
     * open, and only the end of the connection frees its memory. Does not block.
     */
    void streamChanges(PeerProxyMap<?> connections, RaftPeerId peer) {
        if (streamChanges.merge(peer, 1L, Long::sum) % STREAM_CHANGES_PER_CONNECTION == 0) {
            DaemonThreads.start("raft-redial", () -> connections.resetProxy(peer));
        }
    }

    private <A> A attempt(RaftPeerId peer, CheckedSupplier<A, IOException> call) throws IOException {
        unanswered.putIfAbsent(peer, clock.monotonicNanos());
        A answer = call.get();
        unanswered.remove(peer);
        return answer;
    }
}
