package org.ftqueue.ordering.raft.rpc;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.apache.ratis.util.Timestamp;
import org.ftqueue.env.IoTimeout;
import org.ftqueue.env.LinkFaults;

/**
 * Calls one other node and waits for its answer. Log and snapshots go over a connection that stays, and while they do, heartbeats
 * go over another; whatever else there is opens one of its own. An interrupt ends a call and its connection. Thread-safe.
 */
final class PeerClient implements Closeable {
    private final RaftPeerId peer;
    private final String address;
    private final PeerSecurity security;
    private final int connectMillis;
    private final LinkFaults faults = LinkFaults.ofProcess();
    private final StandingConnection log = new StandingConnection();
    private final StandingConnection heartbeats = new StandingConnection();
    private final SpareConnections<Connection> spares;
    private volatile boolean closed;

    /** @param connectMillis after which a node that cannot be reached is given up for now */
    PeerClient(RaftPeer peer, PeerSecurity security, int connectMillis) {
        this.peer = peer.getId();
        this.security = security;
        this.address = peer.getAddress();
        this.connectMillis = connectMillis;
        this.spares = new SpareConnections<>(() -> new Connection(connectMillis));
    }

    /** Over the connection that stays. */
    <A> A send(int kind, MessageLite call, Parser<A> answers, int patienceMillis) throws IOException {
        return log.call(kind, call, answers, patienceMillis);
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
        try (Connection connection = new Connection(Math.min(connectMillis, patienceMillis))) {
            return connection.call(kind, call, answers, patienceMillis);
        }
    }

    private <A> A askOverSpare(int kind, MessageLite call, Parser<A> answers, int patienceMillis) throws IOException {
        Optional<Connection> used;
        while ((used = spares.used()).isPresent()) {
            try {
                return ask(used.get(), kind, call, answers, patienceMillis);
            } catch (SocketTimeoutException | ClosedByInterruptException e) {
                throw e;
            } catch (IOException e) {
                // The other side hangs up after a while, and when it is started again.
            }
        }
        return ask(spares.open(patienceMillis), kind, call, answers, patienceMillis);
    }

    private <A> A ask(Connection connection, int kind, MessageLite call, Parser<A> answers, int patienceMillis)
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

    /** A connection that is opened when it is needed, and stays until a call fails. */
    private final class StandingConnection {
        private volatile Connection open;

        synchronized <A> A call(int kind, MessageLite call, Parser<A> answers, int patienceMillis) throws IOException {
            Connection connection = open;
            if (connection == null) {
                connection = new Connection(connectMillis);
                open = connection;
            }
            try {
                return connection.call(kind, call, answers, patienceMillis);
            } catch (IOException | RuntimeException e) {
                hangUp();
                throw e;
            }
        }

        /** Any thread, also while a call waits. */
        void hangUp() {
            Connection connection = open;
            open = null;
            if (connection != null) {
                connection.close();
            }
        }
    }

    /** A channel rather than a socket, because an interrupt does not wake up those who read from a socket. */
    private final class Connection implements Closeable {
        private final SocketChannel channel;
        private final Frames frames;
        private final IoTimeout timeout;
        private final BooleanSupplier open;

        Connection(int withinMillis) throws IOException {
            if (closed) {
                throw new IOException("this node is closing");
            }
            PeerSecurity.Link link = security.connect(address, peer, withinMillis);
            channel = link.channel();
            frames = link.frames();
            timeout = new IoTimeout(channel);
            open = channel::isOpen;
            try {
                channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            } catch (IOException | RuntimeException e) {
                close();
                throw e;
            }
        }

        <A> A call(int kind, MessageLite call, Parser<A> answers, int patienceMillis) throws IOException {
            Timestamp begun = Timestamp.currentTime();
            faults.delayMessage(address, patienceMillis, open);
            Frames.Frame answer = exchange(kind, call, patienceMillis);
            faults.delayMessage(address, patienceMillis - (int) begun.elapsedTimeMs(), open);
            if (answer.kind() != kind) {
                String why = answer.text();
                if (answer.kind() == Frames.NOT_ADMITTED) {
                    security.notAdmitted(address, why);
                }
                throw new IOException(address + " refuses: " + why);
            }
            return answers.parseFrom(answer.content());
        }

        private Frames.Frame exchange(int kind, MessageLite call, int patienceMillis) throws IOException {
            timeout.begin(patienceMillis);
            try {
                frames.write(kind, call);
                return frames.read();
            } catch (IOException e) {
                throw timeout.isExhausted()
                        ? new SocketTimeoutException(address + " gave no answer within " + patienceMillis + " ms")
                        : e;
            } finally {
                timeout.end();
            }
        }

        @Override
        public void close() {
            try {
                channel.close();
            } catch (IOException gone) {
                // That is what was wanted.
            }
        }
    }
}
