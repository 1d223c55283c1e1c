package org.ftqueue.ordering.raft.tcp;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;

/**
 * Calls one other node and waits for its answer. Log and snapshots go over a connection that stays, and while they do, heartbeats
 * go over another; whatever else there is opens one of its own. An interrupt ends a call and its connection. Thread-safe.
 */
public final class PeerClient implements Closeable {
    /** Added to the timeout of a question on a new connection, whose user the other node looks up first. */
    private static final int USER_CHECK_MILLIS = 50;

    private final RaftPeerId peer;
    private final String address;
    private final PeerSecurity security;
    private final int connectMillis;
    private final StandingConnection log = new StandingConnection();
    private final StandingConnection heartbeats = new StandingConnection();
    private final SpareConnections<PeerConnection> spares;
    private volatile boolean closed;

    /** @param connectMillis after which a node that cannot be reached is given up for now */
    public PeerClient(RaftPeer peer, PeerSecurity security, int connectMillis) {
        this.peer = peer.getId();
        this.security = security;
        this.address = peer.getAddress();
        this.connectMillis = connectMillis;
        this.spares = new SpareConnections<>(() -> connect(connectMillis));
    }

    /** Over the connection that stays. */
    public <A> A send(int kind, MessageLite call, Parser<A> answers, int patienceMillis) throws IOException {
        return log.call(kind, call, answers, patienceMillis);
    }

    /** As {@link #send}, without waiting for the answer. It opens no connection: the next one may lead to an older version. */
    <A> CompletableFuture<A> start(int kind, MessageLite call, Parser<A> answers, int timeoutMillis) {
        return log.start(kind, call, answers, timeoutMillis);
    }

    /** Over another one that stays, past what is being sent. */
    <A> A sendBeside(int kind, MessageLite call, Parser<A> answers, int patienceMillis) throws IOException {
        return heartbeats.call(kind, call, answers, patienceMillis);
    }

    /** Past both, over a connection of its own. */
    <A> A ask(int kind, MessageLite call, Parser<A> answers, int patienceMillis) throws IOException {
        if (security.isStrict()) {
            return askOverSpare(kind, call, answers, patienceMillis);
        }
        try (PeerConnection connection = connect(Math.min(connectMillis, patienceMillis))) {
            return connection.call(kind, call, answers, patienceMillis);
        }
    }

    private <A> A askOverSpare(int kind, MessageLite call, Parser<A> answers, int patienceMillis) throws IOException {
        Optional<PeerConnection> used;
        while ((used = spares.used()).isPresent()) {
            try {
                return ask(used.get(), kind, call, answers, patienceMillis);
            } catch (SocketTimeoutException | ClosedByInterruptException e) {
                throw e;
            } catch (IOException e) {
                // The other side hangs up after a while, and when it is started again.
            }
        }
        int checkMillis = security.users().checks() ? USER_CHECK_MILLIS : 0;
        return ask(spares.open(patienceMillis), kind, call, answers, patienceMillis + checkMillis);
    }

    private <A> A ask(PeerConnection connection, int kind, MessageLite call, Parser<A> answers, int patienceMillis)
            throws IOException {
        try {
            A answer = connection.call(kind, call, answers, patienceMillis);
            spares.keep(connection);
            return answer;
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /** Ends what is being sent over the connection that stays. */
    void giveUp() {
        log.hangUp();
    }

    @Override
    public void close() throws IOException {
        closed = true;
        spares.close();
        log.hangUp();
        heartbeats.hangUp();
    }

    private PeerConnection connect(int withinMillis) throws IOException {
        if (closed) {
            throw new IOException("this node is closing");
        }
        return new PeerConnection(address, peer, security, withinMillis);
    }

    /** A connection that is opened when it is needed, and stays until a call fails. */
    private final class StandingConnection {
        private volatile PeerConnection open;

        synchronized <A> A call(int kind, MessageLite call, Parser<A> answers, int patienceMillis) throws IOException {
            PeerConnection connection = open;
            if (connection == null || !connection.isIdle()) {
                // Nobody waits for the answers to started calls any more, and they must not be read as this one's.
                hangUp();
                connection = connect(connectMillis);
                open = connection;
            }
            try {
                return connection.call(kind, call, answers, patienceMillis);
            } catch (IOException | RuntimeException e) {
                hangUp();
                throw e;
            }
        }

        synchronized <A> CompletableFuture<A> start(int kind, MessageLite call, Parser<A> answers, int timeoutMillis) {
            PeerConnection connection = open;
            return connection == null
                    ? CompletableFuture.failedFuture(new ClosedChannelException())
                    : connection.start(kind, call, answers, timeoutMillis);
        }

        /** Any thread, also while a call waits. */
        void hangUp() {
            PeerConnection connection = open;
            open = null;
            if (connection != null) {
                connection.close();
            }
        }
    }
}
