package org.ftqueue.client;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.ftqueue.FreePorts;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.ClusterChange;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.PlainPort;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameAssembler;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.LevelCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.StatusCodec;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** Speaks the binary protocol like a node and answers as a test says. Sessions open at 5-0. */
public final class FakeNode implements AutoCloseable {
    public static final Position SESSION = new Position(5, 0);
    public static final String CLUSTER = "fake";
    public static final Optional<UUID> CLUSTER_ID = Optional.of(new UUID(7, 7));
    private static final NodeId LEADER = new NodeId("n1");

    /** Answers the n-th numbered request that arrives, counted from 1; empty for silence. */
    public interface Script extends BiFunction<Integer, Envelope, Optional<Outcome>> {}

    /** Opens the port of a fake node, and returns what closes it with all its connections. */
    public interface Port {
        Runnable open(String host, int port, Supplier<Connection.Handler> handlers) throws IOException;
    }

    private final Runnable closing;
    private final List<Envelope> received = new CopyOnWriteArrayList<>();
    private final BlockingQueue<ClientFrame> watches = new LinkedBlockingQueue<>();
    private final NodeAddress address;
    private final String leaderAddress;
    private final Script script;
    private volatile Supplier<Outcome> changeAnswers =
            () -> new Outcome.Applied(Position.NONE, LevelCodec.encode(Level.NEWEST));
    private volatile Function<ClientFrame, Optional<NodeFrame>> override = frame -> Optional.empty();
    private volatile Client latest;
    private volatile String denial;
    private volatile long term = 1;
    private volatile String state = "running";

    private final List<ClusterChange> changes = new CopyOnWriteArrayList<>();
    private final AtomicInteger greeted = new AtomicInteger();
    private volatile NodeId id = LEADER;
    private volatile String cluster = CLUSTER;
    private volatile Optional<UUID> clusterId = CLUSTER_ID;
    private volatile List<Member> members = List.of();
    private volatile NodeLevels levels = new NodeLevels(Level.NEWEST, Level.NEWEST);
    private volatile Function<HostAndPort, Connection.Handler> relays;

    /** @param leader whom it calls the leader; empty for itself */
    public FakeNode(Optional<NodeAddress> leader, Script script) throws IOException {
        this(Optional.empty(), leader, script);
    }

    /** @param port empty for one without TLS */
    public FakeNode(Optional<Port> port, Optional<NodeAddress> leader, Script script) throws IOException {
        this(freeAddress(), port, leader, script);
    }

    FakeNode(NodeAddress own, Optional<Port> port, Optional<NodeAddress> leader, Script script) throws IOException {
        address = own;
        this.leaderAddress = leader.orElse(address).toString();
        this.script = script;
        closing = port.orElse(PlainPort::open).open(address.host(), address.port(), Client::new);
    }

    /** Where nobody listens yet. */
    public static NodeAddress freeAddress() {
        return new NodeAddress("127.0.0.1", FreePorts.take());
    }

    public NodeAddress address() {
        return address;
    }

    /** From now on it says that it belongs to this cluster; without an id, to one that is not founded yet. */
    public void belongTo(String name, Optional<UUID> newId) {
        cluster = name;
        clusterId = newId;
    }

    /** From now on it answers a frame with what this returns, unless that is empty. */
    public void override(Function<ClientFrame, Optional<NodeFrame>> answers) {
        override = answers;
    }

    /** From now on it has this id; n1 leads. */
    public void beNode(NodeId newId) {
        id = newId;
    }

    /** From now on it greets with this term. */
    public void beInTerm(long newTerm) {
        term = newTerm;
    }

    /** From now on it says that n1, n2 and so on are at these addresses. */
    public void report(NodeAddress... addresses) {
        members = IntStream.range(0, addresses.length)
                .mapToObj(i -> new Member(
                        new NodeId("n" + (i + 1)),
                        1,
                        new Endpoints(
                                "127.0.0.1:1",
                                addresses[i].toString(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty())))
                .toList();
    }

    /** From now on its cluster is at this level. */
    public void beAtLevel(Level level) {
        levels = new NodeLevels(level, Level.NEWEST);
    }

    /** From now on its status has this state. */
    public void beInState(String newState) {
        state = newState;
    }

    /** From now on it relays, by handing the client's connection to what this makes for the address. */
    public void relayWith(Function<HostAndPort, Connection.Handler> newRelays) {
        relays = newRelays;
    }

    /** Returns when it has welcomed so many connections. */
    public void awaitGreeted(int times) {
        Awaitility.await().until(() -> greeted() >= times);
    }

    /** How many connections it has welcomed. */
    public int greeted() {
        return greeted.get();
    }

    /** CHANGE frames in the order in which they arrived. */
    public List<ClusterChange> changes() {
        return changes;
    }

    /** Sets what it answers to each change of the cluster from now on. */
    public void answerChanges(Supplier<Outcome> answers) {
        changeAnswers = answers;
    }

    private NodeStatus status() {
        List<NodeStatus.Peer> peers = members.stream()
                .map(member -> new NodeStatus.Peer(member.id(), member.endpoints(), 0))
                .toList();
        String role = id.equals(LEADER) ? "leader" : "follower";
        return new NodeStatus(
                cluster,
                clusterId,
                id,
                1,
                "0",
                state,
                role,
                1,
                Optional.of(LEADER),
                0,
                0,
                -1,
                0,
                0,
                0,
                0,
                0,
                peers,
                levels);
    }

    /** Numbered requests in the order in which they arrived. */
    public List<Envelope> received() {
        return received;
    }

    /** WATCH and CANCEL_WATCH in the order in which they arrived, each to be taken once. */
    BlockingQueue<ClientFrame> watches() {
        return watches;
    }

    /** Sends frames, all at once, to the client that connected last. */
    public void push(NodeFrame... frames) {
        Client client = latest;
        client.connection.thread().execute(() -> client.send(frames));
    }

    /** From now on it hangs up on whoever says anything, as a node does on a key that was revoked. */
    public void deny(String why) {
        denial = why;
    }

    /** Breaks the connection of the client that connected last. */
    public void drop() {
        Client client = latest;
        client.connection.thread().execute(client.connection::close);
    }

    @Override
    public void close() {
        closing.run();
    }

    private final class Client implements Connection.Handler {
        private final FrameAssembler assembler = new FrameAssembler();
        private Connection connection;
        private Connection.Handler relay;
        private boolean wantsDetails;

        @Override
        public void opened(Connection opened) {
            connection = opened;
            latest = this;
        }

        @Override
        public void refused(Connection caller, String why) {
            connection = caller;
            send(new NodeFrame.Goodbye(Reason.ACCESS_DENIED, why));
            caller.close();
        }

        @Override
        public void received(Connection.Received bytes) {
            if (relay != null) {
                relay.received(bytes);
                return;
            }
            byte[] target = assembler.room(bytes.count());
            bytes.copyTo(target, assembler.writeAt());
            assembler.added(bytes.count());
            assembler.drain(this::frame);
        }

        private void frame(WireReader in) {
            ClientFrame frame = FrameCodec.decodeClient(in);
            Optional<NodeFrame> special = override.apply(frame);
            if (special.isPresent()) {
                send(special.get());
            } else if (frame instanceof ClientFrame.WantDetails) {
                wantsDetails = true;
            } else if (denial != null) {
                refused(connection, denial);
            } else if (frame instanceof ClientFrame.Hello) {
                send(new NodeFrame.Welcome(FrameCodec.VERSION, id, clusterId, cluster, levels));
                send(new NodeFrame.Leader(term, Optional.of(new NodeId("n1")), leaderAddress));
                greeted.incrementAndGet();
            } else if (frame instanceof ClientFrame.AskStatus ask) {
                reply(ask.correlation(), StatusCodec.encode(status(), FrameCodec.VERSION, ask.withSqs()));
            } else if (frame instanceof ClientFrame.AskMembers ask && !members.isEmpty()) {
                reply(
                        ask.correlation(),
                        StatusCodec.encode(new Membership(new UUID(0, 1), 0, false, members, Set.of())));
            } else if (frame instanceof ClientFrame.Relay asked) {
                relay = relays.apply(asked.address());
                relay.opened(connection);
                reply(asked.correlation(), new byte[0]);
            } else if (frame instanceof ClientFrame.Change change) {
                changes.add(change.change());
                send(new NodeFrame.Answer(change.correlation(), changeAnswers.get()));
            } else if (frame instanceof ClientFrame.Submit submit) {
                answer(submit.envelope())
                        .ifPresent(outcome -> send(new NodeFrame.Answer(submit.correlation(), outcome)));
            } else if (frame instanceof ClientFrame.Watch || frame instanceof ClientFrame.CancelWatch) {
                watches.add(frame);
            }
        }

        private void reply(long correlation, byte[] reply) {
            send(new NodeFrame.Answer(correlation, new Outcome.Applied(Position.NONE, reply)));
        }

        private Optional<Outcome> answer(Envelope envelope) {
            if (envelope.kind() != Envelope.Kind.COMMAND) {
                return Optional.of(new Outcome.Applied(SESSION, new byte[0]));
            }
            received.add(envelope);
            return script.apply(received.size(), envelope);
        }

        private void send(NodeFrame... frames) {
            WireWriter out = new WireWriter();
            for (NodeFrame frame : frames) {
                if (frame instanceof NodeFrame.Answer answer) {
                    FrameCodec.answer(
                            out,
                            answer.correlation(),
                            !wantsDetails && answer.outcome() instanceof Outcome.Rejected refusal
                                    ? new Outcome.Rejected(refusal.position(), refusal.reason(), refusal.hint())
                                    : answer.outcome());
                } else {
                    FrameCodec.encode(out, frame);
                }
            }
            connection.send(out.array(), 0, out.length());
        }

        @Override
        public void congestion(boolean congested) {}

        @Override
        public void closed() {
            if (relay != null) {
                relay.closed();
            }
        }
    }
}
