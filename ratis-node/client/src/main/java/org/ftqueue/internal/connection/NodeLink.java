package org.ftqueue.internal.connection;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.Sockets;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameAssembler;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.level.CommandLevels;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.Tls;

/**
 * One connection to one node: says hello, sends frames, hands over what comes. It answers itself a command above the
 * level of the node's version. An address with a {@link NodeAddress.Relay} is reached
 * through another node, of which the listener hears no frame. Confined to one thread.
 */
public final class NodeLink implements Connection.Handler {
    private static final int CONNECT_MILLIS = 1_000;
    private static final long RELAY_CORRELATION = 1;

    /** What happens on the link; on its thread. */
    public interface Listener {
        /** The node sent something other than its first welcome. */
        void frame(NodeFrame frame);

        /** The frames of one burst were handed over. */
        void burstEnded();

        /** The node in between has connected; the handshake with the wanted node begins. */
        default void relayed() {}

        /** Once: the link cannot be used (any more). */
        void down(String why);
    }

    private final Sockets sockets;
    private final EventThread thread;
    private final NodeAddress address;
    private final String name;
    private Listener listener;
    private final FrameAssembler assembler = new FrameAssembler();
    private final WireWriter out = new WireWriter(0);
    private Connection connection;
    private Optional<AccessKey> key = Optional.empty();

    private NodeLevels levels = NodeLevels.FIRST;

    /** There is no trust between the node and this client, or no common language. */
    private boolean denied;

    /** The node has said something since somebody asked. */
    private boolean heard;

    /** Present while the peer is the node that is to relay. */
    private Optional<NodeAddress.Relay> entering = Optional.empty();

    /** The wanted node has said who leads, which ends its greeting. */
    private boolean greeted;

    private boolean down;
    private String whyDown;

    private NodeLink(Sockets sockets, EventThread thread, NodeAddress address, String name, Listener listener) {
        this.sockets = sockets;
        this.thread = thread;
        this.address = address;
        this.name = name;
        this.listener = listener;
        this.whyDown = "cannot connect to " + address;
    }

    public static NodeLink connect(
            Sockets sockets, EventThread thread, NodeAddress address, String name, Listener listener) {
        NodeLink link = new NodeLink(sockets, thread, address, name, listener);
        link.connect();
        return link;
    }

    private void connect() {
        entering = address.relay();
        HostAndPort first =
                entering.map(NodeAddress.Relay::entry).orElseGet(() -> new HostAndPort(address.host(), address.port()));
        secured().connect(thread, first.host(), first.port(), CONNECT_MILLIS, this);
    }

    private Sockets secured() {
        // A node's own sockets are secured as that node.
        return address.tls().isPresent() ? sockets.with(address.tls()) : sockets;
    }

    /**
     * Closes the link if the node is silent for this long before it has greeted. A stopped process still accepts connections: its
     * kernel does.
     */
    void dropIfSilent(Duration timeout) {
        // A busy thread may not have read yet what has come by now, so it does that first.
        thread.schedule(
                timeout.toMillis(),
                () -> thread.schedule(1, () -> {
                    if (!down && !greeted) {
                        if (takeHeard()) {
                            dropIfSilent(timeout);
                        } else {
                            drop(address + " does not answer");
                        }
                    }
                }));
    }

    /** Reports all further events to this listener instead. */
    void handTo(Listener next) {
        listener = next;
    }

    public NodeAddress address() {
        return address;
    }

    /** Returns the certificate of the peer; empty before the handshake, and without TLS. */
    public Optional<X509Certificate> certificate() {
        return connection == null ? Optional.empty() : connection.certificate();
    }

    /** Returns the access key of the hello; empty before it, and for a client without a key. */
    Optional<AccessKey> key() {
        return key;
    }

    /** Collects a frame; {@link #flush} sends what was collected. */
    public void send(ClientFrame frame) {
        if (frame instanceof ClientFrame.Submit submit
                && !submit.envelope().isAcknowledgement()
                && CommandLevels.of(submit.envelope()) > levels.node().number()) {
            answer(submit.correlation(), CommandLevels.notYet(submit.envelope(), earlierVersion()));
        } else {
            FrameCodec.encode(out, frame);
        }
    }

    private String earlierVersion() {
        return "the node at " + address + " runs FTQueue " + levels.node().versions();
    }

    /** As if the node had. Not at once: whoever sends is not done yet. */
    private void answer(long correlation, Outcome outcome) {
        thread.execute(() -> {
            if (!down) {
                listener.frame(new NodeFrame.Answer(correlation, outcome));
                listener.burstEnded();
            }
        });
    }

    public void flush() {
        if (out.length() > 0 && connection != null && !down) {
            connection.send(out.array(), 0, out.length());
        }
        out.release();
    }

    /** Whether the node belongs to the cluster that its address names; closes the link if that is not certain. */
    public boolean requireCluster(NodeFrame.Welcome welcome) {
        ClusterCheck.mismatch(address, welcome, address.clusterId()).ifPresent(this::drop);
        return !down;
    }

    /**
     * Returns whether the node has the id that its certificate says; closes the link if not. Only nodes check it, since they believe
     * members and no others.
     */
    public boolean requireCertifiedId(NodeFrame.Welcome welcome) {
        Caller certified = connection.caller();
        boolean asNode = secured().tls().filter(Tls::isNode).isPresent();
        if (asNode
                && certified.isNode()
                && !certified.name().equals(welcome.node().value())) {
            denied = true;
            drop(address + " answers as " + welcome.node() + ", with the certificate of " + certified);
        }
        return !down;
    }

    /** Closes it; {@link Listener#down} follows at once. */
    public void drop(String why) {
        whyDown = why;
        closed();
    }

    @Override
    public void opened(Connection opened) {
        connection = opened;
        if (down) {
            connection.close();
            return;
        }
        whyDown = "the connection to " + address + " broke";
        // With a key there is TLS, and the node has proved that it is one.
        key = address.tls().flatMap(Tls::key);
        String shown = key.map(AccessKey::text).orElse("");
        send(new ClientFrame.Hello(FrameCodec.VERSION, false, address.clusterId(), opened.proofOr(name), shown));
        flush();
    }

    @Override
    public void heard() {
        heard = true;
    }

    /** Whether the node has said something since this was last asked. */
    boolean takeHeard() {
        boolean something = heard;
        heard = false;
        return something;
    }

    @Override
    public void untrusted(String why) {
        denied = true;
        whyDown = address + ": " + why;
    }

    /** Whether the node would refuse the same again. */
    public boolean denied() {
        return denied;
    }

    @Override
    public void received(Connection.Received bytes) {
        if (down) {
            return;
        }
        heard = true;
        byte[] target = assembler.room(bytes.count());
        bytes.copyTo(target, assembler.writeAt());
        assembler.added(bytes.count());
        try {
            assembler.drain(this::frame);
        } catch (WireException e) {
            drop(address + " does not speak the binary protocol: " + e.getMessage());
        }
        if (!down) {
            listener.burstEnded();
        }
    }

    private void frame(WireReader in) {
        if (down) {
            return;
        }
        NodeFrame frame = FrameCodec.decodeNode(in);
        if (frame instanceof NodeFrame.Goodbye goodbye && isDenial(goodbye.reason())) {
            denied = true;
            drop(address + ": " + goodbye.hint());
        } else if (frame instanceof NodeFrame.Goodbye goodbye) {
            drop(address + " closed the connection: " + goodbye.reason() + ": " + goodbye.hint());
        } else if (entering.isPresent() && !isWanted(frame, entering.get())) {
            enter(frame, entering.get().entry());
        } else {
            entering = Optional.empty();
            greeted |= frame instanceof NodeFrame.Leader;
            if (frame instanceof NodeFrame.Welcome welcome) {
                levels = welcome.levels();
                // It leaves with the first request. An older node would hang up, and a starting node could not name it.
                if (levels.node().isAtLeast(Level.FOURTH)) {
                    send(new ClientFrame.WantDetails());
                }
            }
            listener.frame(frame);
        }
    }

    private static boolean isWanted(NodeFrame frame, NodeAddress.Relay relay) {
        return frame instanceof NodeFrame.Welcome welcome && relay.node().equals(Optional.of(welcome.node()));
    }

    /** Takes a frame of the node that is to relay. */
    private void enter(NodeFrame frame, HostAndPort entry) {
        if (frame instanceof NodeFrame.Welcome) {
            send(new ClientFrame.Relay(RELAY_CORRELATION, new HostAndPort(address.host(), address.port())));
            flush();
        } else if (frame instanceof NodeFrame.Answer answer && answer.outcome() instanceof Outcome.Rejected refusal) {
            denied = isDenial(refusal.reason());
            drop(entry + " does not relay to " + address + ": " + refusal.hint());
        } else if (frame instanceof NodeFrame.Answer) {
            entering = Optional.empty();
            listener.relayed();
            secured().connectInside(connection, this);
        }
    }

    private static boolean isDenial(Reason reason) {
        return reason == Reason.ACCESS_DENIED || reason == Reason.UNSUPPORTED_VERSION;
    }

    @Override
    public void congestion(boolean congested) {
        // Bounded by the operations outstanding.
    }

    @Override
    public void closed() {
        if (!down) {
            down = true;
            out.release();
            if (connection != null) {
                connection.close();
            }
            listener.down(whyDown);
        }
    }
}
