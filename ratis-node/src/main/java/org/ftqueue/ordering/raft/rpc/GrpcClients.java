package org.ftqueue.ordering.raft.rpc;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.ftqueue.env.DaemonThreads;

/**
 * Chooses the instance of Ratis' transport that calls a node. An instance has one TLS context for all its calls, and that context is not
 * told which node a call is for. So with TLS each node is called by an instance of its own, which never listens. Thread-safe.
 */
final class GrpcClients {
    private static final long PROBE_PAUSE_MILLIS = 500;

    private final RaftServer server;
    private final PeerSecurity security;
    private final GrpcServicesImpl plain;

    /** Guarded by this, as the next two. */
    private final Map<RaftPeerId, RaftPeer> peers = new HashMap<>();

    private final Map<RaftPeerId, Secured> secured = new HashMap<>();
    private boolean closed;

    /** @param plain the instance that listens; it calls without TLS */
    GrpcClients(RaftServer server, PeerSecurity security, GrpcServicesImpl plain) {
        this.server = server;
        this.security = security;
        this.plain = plain;
    }

    /** Records the address of a node. As in Ratis, the first address of an id stays. */
    synchronized void add(RaftPeer peer) {
        peers.putIfAbsent(peer.getId(), peer);
        plain.addRaftPeers(List.of(peer));
    }

    /** Returns a node that was added. */
    synchronized RaftPeer peer(RaftPeerId id) {
        return Objects.requireNonNull(peers.get(id), () -> id + " has no address");
    }

    /** Returns the instance for the next call or stream to a node that was added. Does not wait for the network. */
    synchronized GrpcServicesImpl to(RaftPeerId id) {
        if (security.tls().isEmpty()) {
            return plain;
        }
        if (closed && !secured.containsKey(id)) {
            throw new IllegalStateException("this node is closing");
        }
        Secured node = secured.computeIfAbsent(id, first -> new Secured(peer(id)));
        if (security.tls().get().isOptional() && !closed) {
            node.probeSoon();
        }
        return node.speaksTls ? node.rpc : plain;
    }

    /** Closes the connections with TLS. Blocks for some seconds if streams are open. */
    void close() {
        List<Secured> all;
        synchronized (this) {
            closed = true;
            all = List.copyOf(secured.values());
        }
        // Ratis' close() does nothing for an instance that was not started.
        all.forEach(node -> node.rpc.closeImpl());
    }

    private final class Secured {
        private final RaftPeer peer;
        private final GrpcServicesImpl rpc;
        private final AtomicBoolean probing = new AtomicBoolean();

        /** False only in the mode {@code optional}, while the node was last found to have no certificate. */
        private volatile boolean speaksTls = true;

        Secured(RaftPeer peer) {
            this.peer = peer;
            this.rpc = GrpcServicesImpl.newBuilder()
                    .setServer(server)
                    .setCustomizer(GrpcServices.Customizer.getDefaultInstance())
                    .setServerSslContextForClient(new GrpcClientTls(security, peer))
                    .build();
            rpc.addRaftPeers(List.of(peer));
        }

        /** A call that guesses wrong fails, and Ratis repeats it. */
        void probeSoon() {
            if (probing.compareAndSet(false, true)) {
                DaemonThreads.start("raft-tls-probe", this::probe);
            }
        }

        private void probe() {
            try {
                speaksTls = security.speaksTls(peer);
            } catch (IOException downOrNotTrusted) {
                speaksTls = true;
            } finally {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PROBE_PAUSE_MILLIS));
                probing.set(false);
            }
        }
    }
}
