package org.ftqueue.ordering.raft.grpc;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.ordering.raft.rpc.PeerAddresses;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;

/**
 * Chooses the instance of Ratis' transport that calls a node. An instance has one TLS context for all its calls, and that context is not
 * told which node a call is for. So with TLS each node is called by an instance of its own, which never listens. Thread-safe.
 */
final class GrpcClients {
    private static final long PROBE_PAUSE_MILLIS = 500;

    private final RaftServer server;
    private final PeerSecurity security;
    private final GrpcServicesImpl plain;

    private final PeerAddresses peers = new PeerAddresses();

    /** Instances without TLS for the nodes whose first address was wrong, since an instance keeps that. Guarded by this, as the next two. */
    private final Map<RaftPeerId, GrpcServicesImpl> moved = new HashMap<>();

    private final Map<RaftPeerId, Secured> secured = new HashMap<>();
    private boolean closed;

    /** @param plain the instance that listens; it calls without TLS */
    GrpcClients(RaftServer server, PeerSecurity security, GrpcServicesImpl plain) {
        this.server = server;
        this.security = security;
        this.plain = plain;
    }

    /** Records the address of a node. The first address of an id stays, until {@link #correct}. */
    synchronized void add(RaftPeer peer) {
        peers.addIfAbsent(peer);
        plain.addRaftPeers(List.of(peer));
    }

    /** Adds the node, and calls it at this address from now on. Does not block. */
    synchronized void correct(RaftPeer peer) {
        add(peer);
        if (!peers.correct(peer) || closed) {
            return;
        }
        GrpcServicesImpl formerPlain = moved.put(peer.getId(), caller(peer, GrpcServicesImpl.newBuilder()));
        Secured formerSecured = secured.remove(peer.getId());
        DaemonThreads.start("raft-redial", () -> {
            plain.getProxies().resetProxy(peer.getId());
            if (formerPlain != null) {
                formerPlain.closeImpl();
            }
            if (formerSecured != null) {
                formerSecured.rpc.closeImpl();
            }
        });
    }

    private GrpcServicesImpl caller(RaftPeer peer, GrpcServicesImpl.Builder builder) {
        GrpcServicesImpl rpc = builder.setServer(server)
                .setCustomizer(GrpcServices.Customizer.getDefaultInstance())
                .build();
        rpc.addRaftPeers(List.of(peer));
        return rpc;
    }

    /** Closes the connections to a node that was added; the next call opens new ones. Blocks for some seconds if streams are open. */
    void reconnect(RaftPeerId id) {
        GrpcServicesImpl rpc;
        synchronized (this) {
            if (closed) {
                return;
            }
            rpc = to(id);
        }
        rpc.getProxies().resetProxy(id);
    }

    /** Returns a node that was added. */
    RaftPeer peer(RaftPeerId id) {
        return peers.get(id);
    }

    /** Returns the instance for the next call or stream to a node that was added. Does not wait for the network. */
    synchronized GrpcServicesImpl to(RaftPeerId id) {
        if (security.tls().isEmpty()) {
            return moved.getOrDefault(id, plain);
        }
        if (closed && !secured.containsKey(id)) {
            throw new IllegalStateException("this node is closing");
        }
        Secured node = secured.computeIfAbsent(id, first -> new Secured(peer(id)));
        if (security.tls().get().isOptional() && !closed) {
            node.probeSoon();
        }
        return node.speaksTls ? node.rpc : moved.getOrDefault(id, plain);
    }

    /** Closes the connections of all instances that do not listen. Blocks for some seconds if streams are open. */
    void close() {
        List<GrpcServicesImpl> all;
        synchronized (this) {
            closed = true;
            all = Stream.concat(
                            moved.values().stream(), secured.values().stream().map(node -> node.rpc))
                    .toList();
        }
        // Ratis' close() does nothing for an instance that was not started.
        all.forEach(GrpcServicesImpl::closeImpl);
    }

    private final class Secured {
        private final RaftPeer peer;
        private final GrpcServicesImpl rpc;
        private final AtomicBoolean probing = new AtomicBoolean();

        /** False only in the mode {@code optional}, while the node was last found to have no certificate. */
        private volatile boolean speaksTls = true;

        Secured(RaftPeer peer) {
            this.peer = peer;
            this.rpc = caller(
                    peer,
                    GrpcServicesImpl.newBuilder().setServerSslContextForClient(new GrpcClientTls(security, peer)));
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
