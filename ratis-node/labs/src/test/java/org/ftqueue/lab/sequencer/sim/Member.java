package org.ftqueue.lab.sequencer.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.Datagram;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.RefusalReason;
import org.ftqueue.internal.wire.datagram.ReplyAddress;
import org.ftqueue.lab.sequencer.Action;
import org.ftqueue.lab.sequencer.SequencerCore;
import org.ftqueue.lab.sequencer.SequencerSettings;
import org.ftqueue.lab.sequencer.StartingPoint;

/** One member: the real core between virtual sockets and a real state machine, and all that must hold of it. */
final class Member implements Network.Endpoint {
    private static final int SOCKET_BUFFER_DATAGRAMS = 200;
    private static final int REPLY_PORT = 1;
    private static final long NOT_PLANNED = Long.MAX_VALUE;

    private final Simulation simulation;
    private final int address;
    private final SequencerSettings settings;
    private final SequencerCore core;
    private final MemberState state;
    private final long first;

    /** Where each member is reached, in the order of their ids. */
    private final List<Integer> addresses;

    private final ReplyCache replies;
    private final Repairs repairs;
    private final Deque<Arrival> socketBuffer = new ArrayDeque<>();
    private boolean paused;

    /** Others know of it. */
    private boolean joined;

    private boolean leaving;

    /** It has left. */
    private boolean ended;

    private long tickPlannedNanos = NOT_PLANNED;

    private record Arrival(byte[] datagram, int from) {}

    /** One that was there from the start. */
    Member(Simulation simulation, int id, Randomness randomness) {
        this(
                simulation,
                id,
                id,
                StartingPoint.founding(simulation.conditions().members()),
                new MemberState(),
                simulation.order().memberships().latest(),
                randomness);
    }

    private Member(
            Simulation simulation,
            int address,
            int id,
            StartingPoint start,
            MemberState state,
            List<Integer> addresses,
            Randomness randomness) {
        this.simulation = simulation;
        this.address = address;
        this.state = state;
        this.first = start.number() + 1;
        this.addresses = new ArrayList<>(addresses);
        this.joined = addresses.contains(address);
        this.settings = simulation.conditions().settings(id);
        this.core = simulation.build().core(settings, start, randomness, clockNanos());
        this.replies = new ReplyCache(simulation.conditions().repliesKept());
        this.repairs = new Repairs(settings, simulation.order());
    }

    /** A process that wants to be the next member begins with what this one knows; empty if it cannot tell now. */
    Optional<Member> startAnother(int newAddress, Randomness randomness) {
        return core.startingPoint()
                .filter(start -> !paused)
                .map(start -> new Member(
                        simulation, newAddress, start.members(), start, state.copy(), addresses, randomness));
    }

    int id() {
        return settings.self();
    }

    int address() {
        return address;
    }

    /** The first number that it has ever had. */
    long first() {
        return first;
    }

    /** Whether others know of it, or did before it left. */
    boolean hasJoined() {
        return joined;
    }

    /** Whether it is a member and stays one, as far as it knows. */
    boolean takesPart() {
        return addresses.contains(address);
    }

    /** It came too late to become a member. */
    void end() {
        ended = true;
    }

    boolean hasEnded() {
        return ended;
    }

    /** Another member hands it the next number, which it has to know before it is a member. */
    void follow(int donor, Packet.Order order, List<Packet.Data> frames) {
        perform(core.onPacket(donor, order.number() + 1, order, clockNanos()));
        frames.forEach(frame -> perform(core.onPacket(donor, order.number() + 1, frame, clockNanos())));
    }

    /** Prepares to leave; whether it would go now without anything that only it has. */
    boolean mayLeave() {
        leaving = true;
        core.accept(false);
        return core.isIdle();
    }

    void stays() {
        leaving = false;
        core.accept(true);
    }

    boolean isLeaving() {
        return leaving;
    }

    SequencerCore.Figures figures() {
        return core.figures();
    }

    /** Whether it keeps numbers, because it does not know that everybody has them. */
    boolean remembers() {
        return core.figures().stable() < core.figures().nextDelivered();
    }

    MemberState state() {
        return state;
    }

    /** What this member's monotonic clock shows. */
    private long clockNanos() {
        return simulation.conditions().originNanos() + simulation.time().nowNanos();
    }

    /** Begins with a frame that every member has in hand. */
    void start(Packet.Data founding) {
        perform(core.submit(founding, false, clockNanos()));
    }

    /** Hands it a frame of its own. Whether it has it now. */
    boolean submit(Packet.Data frame) {
        if (paused) {
            return false;
        }
        List<Action> asked = core.submit(frame, true, clockNanos());
        boolean refused = asked.stream()
                .anyMatch(action ->
                        action instanceof Action.Refuse no && no.frame().equals(frame.id()));
        perform(asked);
        if (!refused) {
            simulation.kept().add(frame.id(), core.figures().nextOrdered());
        }
        return !refused;
    }

    /** What the core keeps is waiting then, or has a number. */
    private void arrives(FrameId frame, Supplier<List<Action>> arrival) {
        int waitingBefore = core.figures().waiting();
        perform(arrival.get());
        if (core.figures().waiting() > waitingBefore) {
            simulation.kept().add(frame, core.figures().nextOrdered());
        }
    }

    // ---- what happens to it

    void pause() {
        paused = true;
        simulation.trace().say(() -> this + " is stopped");
    }

    void resume() {
        paused = false;
        simulation.trace().say(() -> this + " goes on");
        while (!socketBuffer.isEmpty()) {
            Arrival arrival = socketBuffer.poll();
            receive(arrival.datagram(), arrival.from());
        }
        tick();
    }

    @Override
    public void receive(byte[] bytes, int from) {
        if (paused) {
            if (socketBuffer.size() < SOCKET_BUFFER_DATAGRAMS) {
                socketBuffer.add(new Arrival(bytes, from));
            }
            return;
        }
        Datagram datagram = Wire.decode(bytes);
        Header header = datagram.header();
        Packet.Protocol packet = (Packet.Protocol) datagram.packet();
        if (ended || !joined) {
            return;
        }
        if (header.sender() != Header.CLIENT && !isMember(header.sender(), from)) {
            // It has left, and has to know whether everything is here that was its to give.
            simulation.send(address, from, bytes(core.status()));
            return;
        }
        if (packet instanceof Packet.Data data && header.sender() == Header.CLIENT) {
            packet = seenFrom(from, data);
            replies.acknowledged(data.id().client(), data.acknowledgedThrough());
        }
        Packet.Protocol arrived = packet;
        simulation.trace().say(() -> this + " <- " + from + "  " + arrived);
        Supplier<List<Action>> arrival =
                () -> core.onPacket(header.sender(), header.nextDelivered(), arrived, clockNanos());
        if (arrived instanceof Packet.Data data && header.sender() == Header.CLIENT) {
            arrives(data.id(), arrival);
        } else {
            perform(arrival.get());
        }
        if (arrived instanceof Packet.Nack nack) {
            long askerDelivered = simulation.member(from).state().delivered();
            repairs.check(
                    nack,
                    from,
                    state.delivered(),
                    askerDelivered,
                    simulation.time().nowNanos());
        }
    }

    private boolean isMember(int id, int from) {
        return id < addresses.size() && addresses.get(id) == from;
    }

    private static Packet.Data seenFrom(int address, Packet.Data data) {
        ReplyAddress client = new ReplyAddress(0, address, REPLY_PORT);
        return new Packet.Data(data.id(), data.acknowledgedThrough(), data.attempt(), client, data.payload());
    }

    private void tick() {
        if (!paused && !ended) {
            perform(core.onTick(clockNanos()));
            Violation.unless(core.wakeAtNanos() > clockNanos(), "%s wants to be woken again at once", this);
        }
    }

    private void planTick() {
        long wakeNanos = core.wakeAtNanos() - simulation.conditions().originNanos();
        if (wakeNanos < tickPlannedNanos) {
            tickPlannedNanos = wakeNanos;
            simulation.time().after(wakeNanos - simulation.time().nowNanos(), () -> plannedTick(wakeNanos));
        }
    }

    private void plannedTick(long plannedNanos) {
        if (tickPlannedNanos != plannedNanos) {
            return;
        }
        tickPlannedNanos = NOT_PLANNED;
        if (core.wakeAtNanos() <= clockNanos()) {
            tick();
        } else {
            planTick();
        }
    }

    // ---- what it does

    private void perform(List<Action> asked) {
        for (Action action : simulation.build().done(settings, asked)) {
            if (ended) {
                return;
            }
            if (!(action instanceof Action.RepeatReply)) {
                simulation.trace().say(() -> this + " -> " + action);
            }
            perform(action);
        }
        simulation.bounds().check(this, settings.maxWaitingFrames());
        planTick();
    }

    private void perform(Action action) {
        if (action instanceof Action.Multicast multicast) {
            byte[] datagram = bytes(multicast.packet());
            for (int other : addresses) {
                if (other != address) {
                    simulation.send(address, other, datagram);
                }
            }
        } else if (action instanceof Action.Send send) {
            int to = addresses.get(send.member());
            Violation.unless(to != address, "%s sends to itself", this);
            repairs.sent(to, send.packet(), simulation.time().nowNanos());
            simulation.send(address, to, bytes(send.packet()));
        } else if (action instanceof Action.Deliver delivery) {
            deliver(delivery);
        } else if (action instanceof Action.Change change) {
            change(change);
        } else if (action instanceof Action.Leave) {
            ended = true;
            simulation.tally().count("left");
        } else if (action instanceof Action.RepeatReply repeat) {
            Packet again = replies.again(repeat.frame(), repeat.elseGone());
            if (again != null) {
                answer(repeat.to(), again);
            }
        } else if (action instanceof Action.Refuse refuse && !OwnFrames.isOwn(refuse.frame())) {
            RefusalReason why = RefusalReason.valueOf(refuse.why().name());
            answer(refuse.to(), new Packet.Refusal(refuse.frame(), refuse.attempt(), why, "refused"));
        }
    }

    private void change(Action.Change change) {
        if (!change.holds()) {
            simulation.tally().count("changes without effect");
        } else if (change.change().members() > addresses.size()) {
            addresses.add((int) change.change().address().low());
            joined |= takesPart();
            ended |= !joined && addresses.size() > id();
        } else {
            addresses.remove(addresses.size() - 1);
        }
    }

    private byte[] bytes(Packet.Protocol packet) {
        if (packet instanceof Packet.Order order) {
            heard(order);
        }
        return Wire.encode(id(), core.nextDelivered(), packet);
    }

    private void heard(Packet.Order order) {
        if (simulation.order().heard(address, order)) {
            Violation.unless(
                    order.number() <= core.nextDelivered(), "%s issues %d before it has all", this, order.number());
            order.frames().forEach(simulation::ordered);
        }
    }

    private void deliver(Action.Deliver delivery) {
        heard(delivery.order());
        long number = state.delivered() + 1;
        simulation.order().delivered(address, number, delivery);
        List<Packet.Reply> answers = state.apply(delivery);
        simulation.order().agree(address, number, state.chain());
        for (int i = 0; delivery.mine() && i < answers.size(); i++) {
            Packet.Data frame = delivery.frames().get(i);
            if (frame.id().client() != FrameId.GROUP && !OwnFrames.isOwn(frame.id())) {
                replies.add(answers.get(i));
                answer(frame.replyTo(), answers.get(i));
            }
        }
    }

    private void answer(ReplyAddress client, Packet packet) {
        Violation.unless(!client.equals(ReplyAddress.NONE), "%s does not know where to send %s", this, packet);
        simulation.trace().say(() -> this + " -> " + client.low() + " " + packet);
        simulation.send(address, (int) client.low(), Wire.encode(id(), core.nextDelivered(), packet));
    }

    @Override
    public String toString() {
        return "member " + id() + (id() == address ? "" : " at " + address);
    }
}
