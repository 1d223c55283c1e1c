package org.ftqueue.internal.connection;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DatagramEndpoint;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.NameResolver;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.udp.FrameSender;
import org.ftqueue.internal.udp.GroupHandshake;
import org.ftqueue.internal.udp.GroupHandshake.Group;
import org.ftqueue.internal.udp.LocalReads;
import org.ftqueue.internal.udp.SenderAction;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.datagram.Datagram;
import org.ftqueue.internal.wire.datagram.Epoch;
import org.ftqueue.internal.wire.datagram.FrameLimit;
import org.ftqueue.internal.wire.datagram.FrameParts;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.PacketCodec;

/**
 * Reaches a sequencer group: every frame goes to every member, and one of them replies. There is no connection and no
 * leader to look for, so silence is answered by sending again, never by going elsewhere. Confined to one thread.
 */
final class GroupRoute implements Route, DatagramEndpoint.Handler {
    private static final int KEEP_BYTES = 1 << 16;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final String QUEUES_ONLY =
            "a sequencer group orders queues only; chat and access control need a Raft cluster";

    private final EventThread thread;
    private final Listener listener;
    private final Clock clock = Clock.system();
    private final Randomness randomness = Randomness.system();
    private final WireWriter out = new WireWriter(2048);
    private final FrameParts frameParts = new FrameParts();
    private final GroupHandshake handshake;
    private final Set<NodeAddress> addresses;
    private final ArrayDeque<SenderAction.Answer> answers = new ArrayDeque<>();

    private DatagramEndpoint endpoint;
    private List<MemberAddress> members = List.of();
    private FrameSender frames;
    private LocalReads reads;

    /** The addresses lead to two groups, and nobody knows which was meant. */
    private boolean ambiguous;

    private boolean wasReady;
    private boolean wasQuiet = true;
    private Optional<Long> tickNanos = Optional.empty();
    private long ticksPlanned;
    private boolean closed;

    GroupRoute(ClientOptions options, EventThread thread, Listener listener) {
        this.thread = thread;
        this.listener = listener;
        this.handshake = new GroupHandshake(clock.monotonicNanos());
        this.addresses = new LinkedHashSet<>(options.nodes());
    }

    @Override
    public void open() {
        ClientThreads.SOCKETS.openDatagrams(thread, this);
        for (NodeAddress address : List.copyOf(addresses)) {
            NameResolver.system().addresses(address.host()).exceptionally(unknown -> {
                thread.execute(() -> listener.unreachable("no address is known for the host " + address.host()));
                return List.of();
            });
        }
    }

    @Override
    public void opened(DatagramEndpoint opened) {
        endpoint = opened;
        if (closed) {
            endpoint.close();
        } else {
            tick();
        }
    }

    @Override
    public void failed(String why) {
        listener.unreachable(why);
    }

    @Override
    public boolean isReady() {
        return frames != null && !frames.resting() && !ambiguous && !closed;
    }

    @Override
    public NodeAddress address() {
        return addresses.iterator().next();
    }

    @Override
    public Optional<Outcome> tooLarge(int commandBytes) {
        return commandBytes > Envelope.MAX_GROUP_COMMAND_BYTES
                ? Optional.of(FrameLimit.refusal(commandBytes))
                : Optional.empty();
    }

    private int datagramBytes() {
        return handshake.group().orElseThrow().datagramBytes();
    }

    @Override
    public void leave(String why) {
        // Every member is asked already, and asked again.
    }

    @Override
    public void close() {
        closed = true;
        if (endpoint != null) {
            endpoint.close();
        }
    }

    // ---- out

    @Override
    public void send(ClientFrame frame) {
        if (frame instanceof ClientFrame.Submit submit) {
            if (submit.envelope().machine() != Machine.QUEUE) {
                refuse(submit.correlation(), QUEUES_ONLY);
            } else {
                frames.add(submit.correlation(), submit.envelope());
            }
        } else if (frame instanceof ClientFrame.StaleRead read) {
            if (read.machine() != Machine.QUEUE) {
                refuse(read.correlation(), QUEUES_ONLY);
            } else {
                perform(reads.add(read.correlation(), read.machine(), read.query(), clock.monotonicNanos()));
            }
        } else if (frame instanceof ClientFrame.Watch watch) {
            refuse(watch.correlation(), QUEUES_ONLY);
        }
    }

    private void refuse(long correlation, String hint) {
        answers.add(new SenderAction.Answer(correlation, Outcome.rejected(Reason.MALFORMED, hint)));
    }

    @Override
    public void flush() {
        if (frames == null || closed) {
            return;
        }
        long now = clock.monotonicNanos();
        perform(frames.flush(now));
        if (wasQuiet && !quiet()) {
            handshake.postpone(now);
        }
        plan();
        if (!answers.isEmpty()) {
            // Not at once: who sends does not expect an answer before it is done.
            thread.execute(this::deliver);
        }
    }

    private boolean quiet() {
        return frames.quiet() && reads.quiet();
    }

    private void perform(List<SenderAction> actions) {
        for (SenderAction action : actions) {
            if (action instanceof SenderAction.SendToAll all) {
                frameParts.cut(all.frame(), datagramBytes()).forEach(packet -> transmit(packet, members));
            } else if (action instanceof SenderAction.SendTo one) {
                transmit(one.read(), List.of(members.get(one.member())));
            } else if (action instanceof SenderAction.Answer answer) {
                answers.add(answer);
            }
        }
    }

    private void transmit(Packet packet, List<MemberAddress> to) {
        if (closed) {
            return;
        }
        int group = handshake.group().map(Group::id).orElse(Header.ANY_GROUP);
        long epoch = handshake.group().map(Group::epoch).orElse(0L);
        out.reset(KEEP_BYTES);
        PacketCodec.encode(out, new Header(group, epoch, Header.CLIENT, 0), packet);
        for (MemberAddress member : to) {
            for (InetSocketAddress socket : member.sockets()) {
                endpoint.send(out.array(), 0, out.length(), socket);
            }
        }
    }

    // ---- in

    @Override
    public void received(byte[] bytes, int count) {
        int group = handshake.group().map(Group::id).orElse(Header.ANY_GROUP);
        if (closed || !(PacketCodec.decode(bytes, 0, count, group) instanceof Datagram datagram)) {
            return;
        }
        Header header = datagram.header();
        if (datagram.packet() instanceof Packet.Welcome welcome) {
            welcome(header, welcome);
        } else if (frames != null) {
            ofGroup(header, datagram.packet(), clock.monotonicNanos());
        }
    }

    private void ofGroup(Header header, Packet packet, long nowNanos) {
        long known = handshake.group().orElseThrow().epoch();
        if (!Epoch.isSameLife(header.epoch(), known)) {
            handshake.hurry();
            return;
        }
        handshake.postpone(nowNanos);
        if (Epoch.isNewer(header.epoch(), known)) {
            // The members have changed; what this one says holds all the same.
            handshake.hurry();
        }
        if (packet instanceof Packet.Reply reply) {
            perform(frames.onReply(header.sender(), reply, nowNanos));
        } else if (packet instanceof Packet.Refusal refusal) {
            perform(frames.onRefusal(header.sender(), refusal, nowNanos));
        } else if (packet instanceof Packet.LocalAnswer answer) {
            perform(reads.onAnswer(answer));
        }
    }

    @Override
    public void burstEnded() {
        if (closed) {
            return;
        }
        deliver();
        // A refusal may have begun a rest, and who is not told of its beginning is not told of its end.
        announceReady();
        listener.burstEnded();
        plan();
    }

    private void deliver() {
        SenderAction.Answer answer;
        while ((answer = answers.poll()) != null) {
            listener.answered(answer.correlation(), answer.outcome());
        }
    }

    private void welcome(Header header, Packet.Welcome welcome) {
        List<NodeAddress> named;
        try {
            named = welcome.members().stream()
                    .map(member -> NodeAddress.parse("udp://" + member))
                    .toList();
        } catch (IllegalArgumentException noAddress) {
            return;
        }
        Optional<Group> before = handshake.group();
        switch (handshake.onWelcome(header, welcome)) {
            case NONE -> {}
            case CHANGED -> change(named, before.orElseThrow().epoch());
            case WAITING -> listener.unreachable(welcome.hint());
            case FOUND -> begin(named);
            case RESTARTED -> {
                begin(named);
                listener.restarted("the group was restarted and has lost its data");
            }
            case ANOTHER -> {
                ambiguous = true;
                listener.unreachable("the addresses belong to two groups, "
                        + String.join(",", handshake.group().orElseThrow().members()) + " and "
                        + String.join(",", welcome.members()) + ": name members of one only");
            }
        }
        announceReady();
    }

    private void change(List<NodeAddress> named, long epochBefore) {
        boolean oneCame = named.size() == members.size() + 1
                && handshake.group().orElseThrow().epoch() == Epoch.next(epochBefore);
        addresses.addAll(named);
        members = named.stream().map(MemberAddress::new).toList();
        frames.changeMembers(members.size(), !oneCame);
        reads.changeMembers(members.size());
    }

    private void begin(List<NodeAddress> named) {
        addresses.addAll(named);
        members = named.stream().map(MemberAddress::new).toList();
        frames = new FrameSender(members.size(), datagramBytes() - PacketCodec.DATA_OVERHEAD_BYTES, randomness);
        reads = new LocalReads(members.size(), randomness);
        answers.clear();
        wasReady = false;
    }

    /** Tells when requests can be sent (again). */
    private void announceReady() {
        boolean ready = isReady();
        if (ready && !wasReady) {
            wasReady = true;
            listener.ready();
        }
        wasReady = ready;
    }

    // ---- time

    private void tick() {
        tickNanos = Optional.empty();
        if (closed) {
            return;
        }
        long now = clock.monotonicNanos();
        if (greets() && handshake.due(now)) {
            transmit(
                    new Packet.ClientHello(),
                    addresses.stream().map(MemberAddress::new).toList());
        }
        if (frames != null) {
            perform(frames.onTick(now));
            perform(reads.onTick(now));
            deliver();
            announceReady();
        }
        plan();
    }

    /** While something waits for an answer, the group may be another one by now. */
    private boolean greets() {
        return frames == null || !quiet();
    }

    /** Plans the next tick, unless an earlier one is planned. */
    private void plan() {
        wasQuiet = frames == null || quiet();
        long now = clock.monotonicNanos();
        Optional<Long> next = greets() ? Optional.of(handshake.dueNanos()) : Optional.empty();
        if (frames != null) {
            next = earlier(earlier(next, frames.wakeAtNanos()), reads.wakeAtNanos());
        }
        if (next.isPresent()
                && !next.equals(tickNanos)
                && earlier(next, tickNanos).equals(next)) {
            tickNanos = next;
            long number = ++ticksPlanned;
            long millis = Math.max(1, (next.get() - now) / NANOS_PER_MILLI + 1);
            thread.schedule(millis, () -> {
                if (number == ticksPlanned) {
                    tick();
                }
            });
        }
    }

    private static Optional<Long> earlier(Optional<Long> a, Optional<Long> b) {
        return a.isEmpty() || b.isPresent() && b.get() - a.get() < 0 ? b : a;
    }
}
