package org.ftqueue.edge.binary;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.edge.Forwarding;
import org.ftqueue.edge.LargeAnswers;
import org.ftqueue.edge.NodeDirectory;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.env.BufferLimit;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.OutputBudget;
import org.ftqueue.internal.env.Sockets;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameAssembler;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.level.CommandLevels;
import org.ftqueue.ordering.Recipient;

/**
 * One multiplexed connection to the node that leads, over which this node forwards the envelopes of its clients.
 * Connects when first used and again after it broke. Confined to one thread but for {@link #forward} and
 * {@link #abandon}.
 */
final class LeaderLink implements Connection.Handler {
    private static final int CONNECT_MILLIS = 1_000;
    private static final int MAX_OUTSTANDING = 65_536;
    private static final long MAX_OUTSTANDING_BYTES = BufferLimit.WAITING_REQUESTS.bytes();

    private final Sockets sockets;
    private final NodeId leader;
    private final HostAndPort address;
    private final NodeDirectory self;
    private final EventThread thread;

    private final ConcurrentLinkedQueue<Forwarded> incoming = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    private final Map<Long, Forwarded> awaitingAnswer = new HashMap<>();
    private final ArrayDeque<Forwarded> beforeWelcome = new ArrayDeque<>();
    private final WireWriter out = new WireWriter(0);
    private FrameAssembler assembler = new FrameAssembler();
    private Connection connection;
    private boolean connecting;
    private boolean welcomed;
    private Level newest = Level.FIRST;
    private boolean abandoned;

    /** What the leader said when it closed the last connection. */
    private Optional<String> refusal = Optional.empty();

    private long lastCorrelation;
    private long outstandingBytes;

    private record Forwarded(Envelope envelope, Consumer<Outcome> answer) {}

    LeaderLink(Sockets sockets, NodeId leader, HostAndPort address, NodeDirectory self) {
        this.sockets = sockets;
        this.leader = leader;
        this.address = address;
        this.self = self;
        this.thread = sockets.nextThread();
    }

    /** Any thread; envelopes of one thread are sent in its order. */
    void forward(Envelope envelope, Consumer<Outcome> answer) {
        incoming.add(new Forwarded(envelope, answer));
        if (scheduled.compareAndSet(false, true)) {
            thread.execute(this::sendIncoming);
        }
    }

    /** The node no longer leads: whatever waits for it is answered, and so is whatever still comes. Any thread. */
    void abandon() {
        thread.execute(() -> {
            abandoned = true;
            if (connection != null) {
                connection.close();
            }
        });
    }

    private void sendIncoming() {
        scheduled.set(false);
        Forwarded next;
        while ((next = incoming.poll()) != null) {
            if (abandoned && connection == null && !connecting) {
                next.answer().accept(notSent());
                continue;
            }
            if (!Recipient.waits(next.answer())) {
                next.answer().accept(Recipient.DROPPED);
                continue;
            }
            if (awaitingAnswer.size() + beforeWelcome.size() >= MAX_OUTSTANDING
                    || outstandingBytes >= MAX_OUTSTANDING_BYTES) {
                next.answer().accept(Forwarding.LINK_FULL);
                continue;
            }
            if (next.envelope().kind() == Envelope.Kind.READ
                    && OutputBudget.ofProcess().room() < 0) {
                next.answer().accept(LargeAnswers.NO_MEMORY);
                continue;
            }
            outstandingBytes += next.envelope().command().length;
            if (welcomed) {
                send(next);
            } else {
                beforeWelcome.add(next);
            }
        }
        flush();
        if (connection == null && !connecting && !beforeWelcome.isEmpty()) {
            connect();
        }
    }

    private void connect() {
        connecting = true;
        sockets.connect(thread, address.host(), address.port(), CONNECT_MILLIS, this);
    }

    private void send(Forwarded forwarded) {
        if (CommandLevels.of(forwarded.envelope()) > newest.number()
                && CommandLevels.of(forwarded.envelope()) != CommandLevels.UNKNOWN) {
            // During a rolling upgrade: the leader would only call the request malformed.
            outstandingBytes -= forwarded.envelope().command().length;
            forwarded
                    .answer()
                    .accept(CommandLevels.notYet(
                            forwarded.envelope(),
                            "the leader, " + leader + ", runs FTQueue " + newest.versions()
                                    + "; upgrade all nodes, then run 'ftq cluster upgrade'"));
            return;
        }
        long correlation = ++lastCorrelation;
        awaitingAnswer.put(correlation, forwarded);
        FrameCodec.encode(out, new ClientFrame.Forward(correlation, forwarded.envelope()));
    }

    private void flush() {
        if (out.length() > 0 && connection != null) {
            connection.send(out.array(), 0, out.length());
        }
        out.release();
    }

    // ---- the connection

    @Override
    public void opened(Connection opened) {
        connecting = false;
        connection = opened;
        if (abandoned) {
            // A process that is stopped accepts connections, too, and would never answer.
            opened.close();
            return;
        }
        if (opened.caller().isNode() && !opened.caller().name().equals(leader.value())) {
            refusal = Optional.of(address + " is " + opened.caller());
            opened.close();
            return;
        }
        assembler = new FrameAssembler();
        FrameCodec.encode(
                out,
                new ClientFrame.Hello(
                        FrameCodec.VERSION,
                        true,
                        self.clusterId(),
                        opened.proofOr("node " + self.self().value())));
        flush();
    }

    @Override
    public void untrusted(String why) {
        refusal = Optional.of(why);
    }

    @Override
    public void received(Connection.Received bytes) {
        byte[] target = assembler.room(bytes.count());
        bytes.copyTo(target, assembler.writeAt());
        assembler.added(bytes.count());
        try {
            assembler.drain(this::frame);
        } catch (WireException e) {
            connection.close();
        }
        flush();
    }

    private void frame(WireReader in) {
        NodeFrame frame = FrameCodec.decodeNode(in);
        if (frame instanceof NodeFrame.Answer answer) {
            Forwarded waiting = awaitingAnswer.remove(answer.correlation());
            if (waiting != null) {
                outstandingBytes -= waiting.envelope().command().length;
                waiting.answer().accept(answer.outcome());
            }
        } else if (frame instanceof NodeFrame.Goodbye goodbye) {
            refusal = Optional.of(goodbye.hint());
        } else if (frame instanceof NodeFrame.Welcome welcome) {
            welcomed = true;
            newest = welcome.levels().node();
            refusal = Optional.empty();
            Forwarded next;
            while ((next = beforeWelcome.poll()) != null) {
                send(next);
            }
        }
    }

    @Override
    public void congestion(boolean congested) {
        // What waits here is bounded by MAX_OUTSTANDING.
    }

    @Override
    public void closed() {
        connecting = false;
        welcomed = false;
        connection = null;
        List<Forwarded> sent = List.copyOf(awaitingAnswer.values());
        List<Forwarded> unsent = List.copyOf(beforeWelcome);
        awaitingAnswer.clear();
        beforeWelcome.clear();
        outstandingBytes = 0;
        Outcome unknown = new Outcome.Unknown("the link to the leader broke after the request was sent");
        sent.forEach(forwarded -> forwarded.answer().accept(unknown));
        unsent.forEach(forwarded -> forwarded.answer().accept(notSent()));
    }

    private Outcome notSent() {
        return Outcome.rejected(
                Reason.NO_LEADER,
                "the leader " + leader
                        + refusal.map(why -> " has closed the connection: " + why)
                                .orElse(" cannot be reached"));
    }
}
