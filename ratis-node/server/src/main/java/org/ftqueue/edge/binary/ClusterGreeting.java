package org.ftqueue.edge.binary;

import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.Sockets;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameAssembler;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/** Finds out with one hello whether a node of this cluster listens at an address. Confined to one event thread. */
final class ClusterGreeting implements Connection.Handler {
    private static final int TIMEOUT_MILLIS = 2_000;

    private final Optional<UUID> cluster;
    private final Consumer<Boolean> result;
    private final FrameAssembler assembler = new FrameAssembler();
    private @Nullable Connection connection;
    private boolean done;

    private ClusterGreeting(Optional<UUID> cluster, Consumer<Boolean> result) {
        this.cluster = cluster;
        this.result = result;
    }

    /**
     * Connects, and returns at once.
     *
     * @param cluster empty while this node does not know its cluster's id; the result is false then
     * @param result  is called once, on {@code thread}
     */
    static void send(
            Sockets sockets,
            EventThread thread,
            HostAndPort address,
            Optional<UUID> cluster,
            Consumer<Boolean> result) {
        ClusterGreeting greeting = new ClusterGreeting(cluster, result);
        sockets.connect(thread, address.host(), address.port(), TIMEOUT_MILLIS, greeting);
        thread.schedule(TIMEOUT_MILLIS, greeting::closed);
    }

    @Override
    public void opened(Connection opened) {
        connection = opened;
        if (done) {
            opened.close();
            return;
        }
        WireWriter out = new WireWriter();
        FrameCodec.encode(out, new ClientFrame.Hello(FrameCodec.VERSION, false, cluster, opened.proofOr("relay")));
        opened.send(out.array(), 0, out.length());
    }

    @Override
    public void received(Connection.Received bytes) {
        if (done) {
            return;
        }
        bytes.copyTo(assembler.room(bytes.count()), assembler.writeAt());
        assembler.added(bytes.count());
        try {
            assembler.drain(in -> finish(FrameCodec.decodeNode(in) instanceof NodeFrame.Welcome welcome
                    && cluster.isPresent()
                    && welcome.clusterId().equals(cluster)));
        } catch (WireException anotherProtocol) {
            finish(false);
        }
    }

    @Override
    public void congestion(boolean congested) {
        // One small frame is sent.
    }

    @Override
    public void closed() {
        finish(false);
    }

    private void finish(boolean ours) {
        if (!done) {
            done = true;
            if (connection != null) {
                connection.close();
            }
            result.accept(ours);
        }
    }
}
