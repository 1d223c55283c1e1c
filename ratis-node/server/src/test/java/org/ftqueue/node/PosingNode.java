package org.ftqueue.node;

import java.io.IOException;
import java.util.Optional;
import org.ftqueue.admin.NodeInfo;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameAssembler;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.StatusCodec;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.tls.Tls;

/** Listens at the binary port of a configured node, and gives one fixed answer to the question who it is. Thread-safe. */
final class PosingNode implements AutoCloseable {
    private final ServerSockets sockets;
    private final ServerSockets.Listening port;

    PosingNode(NodeConfig at, Optional<Tls> tls, NodeInfo answer) throws IOException {
        sockets = ServerSockets.forNode(1, "posing").with(tls);
        port = sockets.listen(at.host(), at.binaryPort(), () -> new Answering(answer));
    }

    @Override
    public void close() {
        port.close();
        sockets.close();
    }

    private static final class Answering implements Connection.Handler {
        private final NodeInfo who;
        private final FrameAssembler assembler = new FrameAssembler();
        private Connection connection;

        Answering(NodeInfo who) {
            this.who = who;
        }

        @Override
        public void opened(Connection opened) {
            connection = opened;
        }

        @Override
        public void received(Connection.Received bytes) {
            bytes.copyTo(assembler.room(bytes.count()), assembler.writeAt());
            assembler.added(bytes.count());
            assembler.drain(in -> answer(FrameCodec.decodeClient(in)));
        }

        private void answer(ClientFrame frame) {
            WireWriter out = new WireWriter();
            if (frame instanceof ClientFrame.Hello hello && who.levels().node().equals(Level.FIRST)) {
                // As FTQueue 0.1.0 does.
                String hint = "this node speaks protocol version 1, not " + hello.version();
                FrameCodec.encode(out, new NodeFrame.Goodbye(Reason.UNSUPPORTED_VERSION, hint));
            } else if (frame instanceof ClientFrame.Hello hello) {
                FrameCodec.encode(
                        out,
                        new NodeFrame.Welcome(
                                hello.version(), who.node(), who.clusterId(), who.cluster(), who.levels()));
            } else if (frame instanceof ClientFrame.AskMembers asked) {
                FrameCodec.answer(
                        out,
                        asked.correlation(),
                        new Outcome.Applied(Position.NONE, StatusCodec.encode(who.membership())));
            }
            connection.send(out.array(), 0, out.length());
        }

        @Override
        public void congestion(boolean congested) {
            // Two small frames are sent.
        }

        @Override
        public void closed() {
            // Nothing is held.
        }
    }
}
