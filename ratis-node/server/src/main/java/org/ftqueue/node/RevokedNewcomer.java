package org.ftqueue.node;

import java.io.IOException;
import java.util.Optional;
import org.ftqueue.api.Reason;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.env.FileErrors;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.tls.Admission;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.WireWriter;

/**
 * Tells callers at the binary port that the members refuse this node's certificate as revoked. Such a node never gets as far as waiting
 * to be added, so {@code ftq cluster add} would find nobody. For the thread that starts the node.
 */
final class RevokedNewcomer implements AutoCloseable {
    private final NodeConfig self;
    private final ServerSockets sockets;
    private Optional<ServerSockets.Listening> port = Optional.empty();
    private volatile String refusal = "";

    RevokedNewcomer(NodeConfig self, ServerSockets sockets) {
        this.self = self;
        this.sockets = sockets;
    }

    /**
     * Takes the cause of a member's silence, and opens the port if that is a revocation.
     *
     * @throws NodeStartException if the port cannot be bound
     */
    void hear(String silence) {
        Optional<String> revocation = Admission.revocationIn(silence);
        if (revocation.isEmpty()) {
            return;
        }
        refusal = revocation.get();
        if (port.isEmpty()) {
            try {
                port = Optional.of(sockets.listen(self.bind(), self.binaryPort(), Farewell::new));
            } catch (IOException e) {
                throw new NodeStartException("node " + self.id() + " cannot start: " + FileErrors.line(e), e);
            }
        }
    }

    /** Frees the port. */
    @Override
    public void close() {
        port.ifPresent(ServerSockets.Listening::close);
    }

    /** Answers the hello. The reason sends clients that know this address on to another node. */
    private final class Farewell implements Connection.Handler {
        private Optional<Connection> unanswered = Optional.empty();

        @Override
        public void opened(Connection connection) {
            unanswered = Optional.of(connection);
        }

        @Override
        public boolean takesKeys() {
            return true;
        }

        @Override
        public void received(Connection.Received hello) {
            unanswered.ifPresent(connection -> {
                WireWriter out = new WireWriter();
                FrameCodec.encode(out, new NodeFrame.Goodbye(Reason.STOPPING, refusal));
                connection.send(out.array(), 0, out.length());
                connection.close();
            });
            unanswered = Optional.empty();
        }

        @Override
        public void congestion(boolean congested) {
            // One small frame is sent.
        }

        @Override
        public void closed() {
            // Nothing is held.
        }
    }
}
