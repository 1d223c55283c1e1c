package org.ftqueue.ordering.raft;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.apache.ratis.util.Timestamp;
import org.ftqueue.ordering.raft.grpc.GrpcLine;
import org.ftqueue.ordering.raft.guard.PeerServices;
import org.ftqueue.ordering.raft.rpc.Frames;
import org.ftqueue.ordering.raft.rpc.PeerLine;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;
import org.ftqueue.ordering.raft.rpc.RecipientCheck;
import org.ftqueue.ordering.raft.rpc.RequestHeader;
import org.ftqueue.ordering.raft.tcp.PeerClient;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages that are not Raft's to the Raft ports of other nodes, where {@link PeerServices} answers them. Each call has a
 * connection to itself, so it delays neither entries nor heartbeats. Thread-safe.
 */
public final class PeerMessages implements Closeable {
    private static final int CONNECT_MILLIS = 2_000;

    /** Less than the other side waits for the next call. */
    private static final long IDLE_MILLIS = 30_000;

    private final RaftPeerId self;
    private final RaftGroupId group;
    private final RecipientCheck signer;
    private final PeerSecurity security;
    private final boolean throughGrpc;
    private final Set<PeerLine> open = ConcurrentHashMap.newKeySet();

    /** The most recently used is last. Guarded by itself. */
    private final List<Idle> idle = new ArrayList<>();

    private volatile boolean closed;

    private record Idle(RaftPeer peer, PeerLine line, Timestamp since) {}

    /** @param parameters of this node's Raft server */
    public PeerMessages(RaftPeerId self, RaftGroupId group, Parameters parameters, boolean throughGrpc) {
        this.self = self;
        this.group = group;
        this.signer = RecipientCheck.of(parameters);
        this.security = PeerSecurity.of(parameters);
        this.throughGrpc = throughGrpc;
    }

    /**
     * Sends a message and waits for the answer. The message may arrive twice.
     *
     * @throws InterruptedIOException if there is no answer in time
     * @throws IOException            if the node cannot be reached, or refuses
     */
    public ByteString call(RaftPeer peer, ByteString message, int timeoutMillis) throws IOException {
        RaftRpcRequestProto.Builder header = RaftRpcRequestProto.newBuilder()
                .setRequestorId(self.toByteString())
                .setReplyId(peer.getId().toByteString());
        header.getRaftGroupIdBuilder().setId(group.toByteString());
        RaftRpcRequestProto request = signer.signed(RequestHeader.withMessage(header.build(), message));
        PeerLine used = takeIdle(peer);
        if (used != null) {
            try {
                return call(peer, used, request, timeoutMillis);
            } catch (InterruptedIOException | ClosedByInterruptException e) {
                throw e;
            } catch (IOException e) {
                // The node may have been restarted since the last call.
            }
        }
        return call(peer, connect(peer), request, timeoutMillis);
    }

    private ByteString call(RaftPeer peer, PeerLine line, RaftRpcRequestProto request, int timeoutMillis)
            throws IOException {
        try {
            ByteString answer = line.call(request, timeoutMillis).getValue();
            synchronized (idle) {
                idle.add(new Idle(peer, line, Timestamp.currentTime()));
            }
            return answer;
        } catch (IOException | RuntimeException e) {
            discard(line);
            throw e;
        }
    }

    private @Nullable PeerLine takeIdle(RaftPeer peer) {
        synchronized (idle) {
            for (int i = idle.size() - 1; i >= 0; i--) {
                RaftPeer other = idle.get(i).peer();
                if (other.equals(peer) && other.getAddress().equals(peer.getAddress())) {
                    return idle.remove(i).line();
                }
            }
            return null;
        }
    }

    private PeerLine connect(RaftPeer peer) throws IOException {
        PeerLine line = throughGrpc
                ? new GrpcLine(peer, security)
                : new TcpLine(new PeerClient(peer, security, CONNECT_MILLIS));
        open.add(line);
        if (closed) {
            discard(line);
            throw new IOException("this node is closing");
        }
        return line;
    }

    private void discard(PeerLine line) {
        open.remove(line);
        line.close();
    }

    /** Closes the connections that have not been used for a while. Call it every few seconds or more often. */
    public void closeIdle() {
        synchronized (idle) {
            while (!idle.isEmpty() && idle.get(0).since().elapsedTimeMs() > IDLE_MILLIS) {
                discard(idle.remove(0).line());
            }
        }
    }

    /** Fails all calls, also those that wait. */
    @Override
    public void close() {
        closed = true;
        open.forEach(this::discard);
    }

    private record TcpLine(PeerClient client) implements PeerLine {
        @Override
        public BytesValue call(RaftRpcRequestProto request, int timeoutMillis) throws IOException {
            return client.send(Frames.MESSAGE, request, BytesValue.parser(), timeoutMillis);
        }

        @Override
        public void close() {
            try {
                client.close();
            } catch (IOException closedAnyway) {
                // Only spare connections can fail to close, and this client has none.
            }
        }
    }
}
