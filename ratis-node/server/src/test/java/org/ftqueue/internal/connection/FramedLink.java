package org.ftqueue.internal.connection;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.StatusCodec;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.worker.UnreliableCluster;

/** One connection to the leader of an {@link UnreliableCluster}, in the bytes of the binary protocol. Confined to the test's thread. */
public final class FramedLink implements Route.Listener {
    private static final NodeId NODE = new NodeId("n1");
    private static final Optional<UUID> CLUSTER_ID = Optional.of(new UUID(1, 1));
    private static final NodeLevels LEVELS = new NodeLevels(Level.NEWEST, Level.NEWEST);
    private static final NodeStatus STATUS = new NodeStatus(
            "test",
            CLUSTER_ID,
            NODE,
            1,
            "test",
            "running",
            "leader",
            1,
            Optional.of(NODE),
            0,
            0,
            -1,
            0,
            0,
            0,
            0,
            0,
            List.of(),
            LEVELS);

    private final Route route;
    private final Consumer<byte[]> toClient;
    private final Runnable dropped;
    private final Set<Long> awaits = new TreeSet<>();
    private boolean details;
    private boolean closed;

    /** @param dropped runs when the cluster has ended the connection */
    public FramedLink(UnreliableCluster cluster, Consumer<byte[]> toClient, Runnable dropped) {
        this.route = cluster.route(this);
        this.toClient = toClient;
        this.dropped = dropped;
    }

    /** Takes whole frames of the client. */
    public void receive(byte[] frames) {
        ByteBuffer rest = ByteBuffer.wrap(frames);
        while (rest.hasRemaining() && !closed) {
            byte[] frame = new byte[rest.getInt()];
            rest.get(frame);
            receive(FrameCodec.decodeClient(new WireReader(Arrays.copyOfRange(frame, Integer.BYTES, frame.length))));
        }
    }

    private void receive(ClientFrame frame) {
        if (frame instanceof ClientFrame.Hello) {
            route.open();
        } else if (frame instanceof ClientFrame.WantDetails) {
            details = true;
        } else if (frame instanceof ClientFrame.AskStatus ask) {
            byte[] status = StatusCodec.encode(STATUS, FrameCodec.VERSION);
            answered(ask.correlation(), new Outcome.Applied(Position.NONE, status));
        } else if (frame instanceof ClientFrame.CancelAwait cancel) {
            if (awaits.remove(cancel.correlation())) {
                route.send(frame);
            }
        } else {
            if (frame instanceof ClientFrame.Await await) {
                awaits.add(await.correlation());
            }
            route.send(frame);
        }
    }

    /** Ends the waits of the connection, as a node does. */
    public void close() {
        if (!closed) {
            closed = true;
            awaits.forEach(each -> route.send(new ClientFrame.CancelAwait(each)));
            route.close();
        }
    }

    private void send(NodeFrame frame) {
        WireWriter out = new WireWriter();
        if (frame instanceof NodeFrame.Answer answer) {
            FrameCodec.answer(
                    out,
                    answer.correlation(),
                    !details && answer.outcome() instanceof Outcome.Rejected refusal
                            ? new Outcome.Rejected(refusal.position(), refusal.reason(), refusal.hint())
                            : answer.outcome());
        } else {
            FrameCodec.encode(out, frame);
        }
        toClient.accept(out.toByteArray());
    }

    @Override
    public void ready() {
        List.of(
                        new NodeFrame.Welcome(FrameCodec.VERSION, NODE, CLUSTER_ID, "test", LEVELS),
                        new NodeFrame.Leader(1, Optional.of(NODE), "127.0.0.1:1"))
                .forEach(this::send);
    }

    @Override
    public void answered(long correlation, Outcome outcome) {
        send(new NodeFrame.Answer(correlation, outcome));
    }

    @Override
    public void itemReady(long correlation, long ticket) {
        send(new NodeFrame.Ready(correlation, ticket));
    }

    @Override
    public void lost() {
        close();
        dropped.run();
    }

    // ---- The cluster has none of these events, or they mean nothing on the node's side.

    @Override
    public void pushed(NodeFrame frame) {}

    @Override
    public boolean quiet() {
        return true;
    }

    @Override
    public void burstEnded() {}

    @Override
    public void restarted(String why) {}

    @Override
    public void replaced() {}

    @Override
    public void denied(Reason reason, String why) {}

    @Override
    public void unreachable(String why) {}
}
