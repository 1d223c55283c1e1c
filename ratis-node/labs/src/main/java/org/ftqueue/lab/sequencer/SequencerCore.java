package org.ftqueue.lab.sequencer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;

/**
 * The protocol of one member: what arrives goes in, what is to be done comes out. Pure: no thread, clock, socket or
 * chance but what is handed in, so that the same inputs give the same actions. Not safe for use by two threads.
 *
 * <p>Packets and actions are records and not views of pooled buffers, so that simulations and scenarios can compare, print and
 * keep them. That allocates about 1,400 bytes for a frame, nearly all of it the payload, which has to be kept anyhow.
 *
 * <p>{@code docs/labs/sequencer.md} has the rules; methods name them.
 */
public final class SequencerCore {
    private static final int PROBE_FRAMES = 8;
    private static final int PROBE_ORDERS = 8;

    private final SequencerSettings settings;
    private final Randomness randomness;
    private final Turns turns;
    private final SequenceState sequence;
    private final Frames frames;
    private final Repairs repairs;
    private final Alarms alarms;
    private final Intake intake;
    private final OrderLog orderLog;
    private final List<Action> actions = new ArrayList<>();
    private long nacksSent;
    private long probesSent;
    private long implausible;

    /**
     * A member that begins where another one stands. If the starting point does not count it as a member, it is to be
     * handed everything that follows, in order, and says nothing until a change under one of these numbers makes it one.
     *
     * @param randomness spreads repairs over members and repeats over time; seeded in simulation
     */
    public SequencerCore(SequencerSettings settings, StartingPoint start, Randomness randomness, long nowNanos) {
        this(settings, start, randomness, nowNanos, new Rules());
    }

    SequencerCore(SequencerSettings settings, StartingPoint start, Randomness randomness, long nowNanos, Rules rules) {
        this.settings = settings;
        this.randomness = randomness;
        turns = new Turns(start, settings.self(), rules);
        sequence = new SequenceState(turns, start.number() + 1);
        Refusals refusals = new Refusals(settings.maxWaitingFrames(), rules);
        frames = new Frames(settings, start, rules, refusals);
        repairs = new Repairs(settings, sequence, frames);
        alarms = new Alarms(settings.timers(), randomness, nowNanos);
        intake = new Intake(turns, sequence, frames, refusals, alarms, actions);
        orderLog = new OrderLog(settings, start, rules, turns, sequence, frames, alarms, nowNanos);
    }

    /**
     * A packet of this group and epoch arrived.
     *
     * @param sender        member id, or {@link org.ftqueue.internal.wire.datagram.Header#CLIENT}
     * @param nextDelivered from its header
     * @return what to do now, in order; valid until the next call
     * @throws IllegalStateException if two members contradict each other: this one must not go on
     */
    public List<Action> onPacket(int sender, long nextDelivered, Packet.Protocol packet, long nowNanos) {
        actions.clear();
        if (sender == Header.CLIENT) {
            if (packet instanceof Packet.Data data && data.id().client() != FrameId.GROUP) {
                intake.take(data, Intake.Source.CLIENT, nowNanos);
            } else {
                implausible++;
            }
        } else if (nextDelivered >= turns.leavesAt()) {
            actions.add(new Action.Leave());
            return actions;
        } else if (isPlausible(sender, nextDelivered)) {
            long heardOf = sequence.highest();
            orderLog.heardFrom(sender, nextDelivered);
            onMemberPacket(sender, packet, nowNanos);
            if (showsLoss(packet, heardOf)) {
                ask(sender, repairs.missing());
            }
        } else {
            implausible++;
        }
        finish(nowNanos);
        return actions;
    }

    /**
     * Rules 7 and 8: whoever probes, or says where it stands, has waited. What it tells of for the first time is lost, not
     * late; and while it waits for this member, whatever was missing here before is best asked of it, which can be reached.
     *
     * @param heardOf {@code highest} before the packet came
     */
    private boolean showsLoss(Packet.Protocol packet, long heardOf) {
        return packet instanceof Packet.Status
                ? sequence.highest() > heardOf
                : packet instanceof Packet.Probe && sequence.nextDelivered() < heardOf;
    }

    private boolean isPlausible(int sender, long nextDelivered) {
        return sender >= 0
                && sender < turns.members()
                && sender != settings.self()
                && sequence.isPlausible(nextDelivered);
    }

    private void onMemberPacket(int sender, Packet.Protocol packet, long nowNanos) {
        if (packet instanceof Packet.Data data) {
            intake.take(data, Intake.Source.MEMBER, nowNanos);
        } else if (packet instanceof Packet.Order order) {
            onOrder(sender, order);
        } else if (packet instanceof Packet.Nack nack) {
            onNack(sender, nack, nowNanos);
        } else if (packet instanceof Packet.Probe probe) {
            onProbe(sender, probe, nowNanos);
        } else if (packet instanceof Packet.Status status) {
            hearOf(status.highest());
        }
    }

    /** Time has passed. To be called at {@link #wakeAtNanos} or before. */
    public List<Action> onTick(long nowNanos) {
        actions.clear();
        alarms.nackRings(nowNanos).ifPresent(this::ask);
        if (alarms.probeRings(nowNanos)) {
            probe();
        }
        if (alarms.statusRings(nowNanos)) {
            multicast(status());
        }
        finish(nowNanos);
        return actions;
    }

    /** Where this member stands, for another one. */
    public Packet.Status status() {
        return new Packet.Status(sequence.nextOrdered(), sequence.highest(), frames.waiting());
    }

    /** A frame of this member itself, or one that every member holds from the start. Multicast says whether the others need it. */
    public List<Action> submit(Packet.Data frame, boolean multicast, long nowNanos) {
        actions.clear();
        if (intake.take(frame, Intake.Source.SELF, nowNanos) && multicast) {
            multicast(frame);
        }
        finish(nowNanos);
        return actions;
    }

    /** Whether this member lets its turn wait, though something is ready. */
    public List<Action> hold(boolean hold, long nowNanos) {
        actions.clear();
        orderLog.hold(hold);
        finish(nowNanos);
        return actions;
    }

    /** Whether frames are kept that a client itself sends. A member that wants to leave must not be the only one that has them. */
    public void accept(boolean fromClients) {
        intake.accept(fromClients);
    }

    /** Whether no frame is kept here that could be ordered. */
    public boolean isIdle() {
        return !frames.isReady();
    }

    private void onOrder(int sender, Packet.Order order) {
        long number = order.number();
        if (!sequence.isPlausible(number + 1)) {
            implausible++;
            return;
        }
        boolean fillsGap = number < sequence.highest() - 1;
        Numbered learnt = orderLog.learn(order);
        if (learnt == null) {
            return;
        }
        if (fillsGap) {
            alarms.filled();
        }
        if (repairs.wasAskedFor(number) && !learnt.isComplete()) {
            ask(sender, repairs.missing(learnt));
        }
    }

    /** Rule 5. The member that gave the newest number held everything before it, so it can repair all; at times another is asked. */
    private void ask(int ring) {
        int newest = sequence.issuer(sequence.highest() - 1);
        ask(ring % 2 == 1 && newest != settings.self() ? newest : anotherMember(), repairs.missing());
    }

    private void ask(int member, List<Packet.Nack> nacks) {
        for (Packet.Nack nack : nacks) {
            actions.add(new Action.Send(member, nack));
            nacksSent++;
        }
    }

    private int anotherMember() {
        int members = turns.members();
        int others = settings.self() < members ? members - 1 : members;
        return (settings.self() + 1 + randomness.below(others)) % members;
    }

    /** Rule 6. */
    private void onNack(int sender, Packet.Nack nack, long nowNanos) {
        for (Packet.Range range : nack.orders()) {
            hearOf(range.from() + range.count());
        }
        repairs.answer(sender, nack, nowNanos, actions);
    }

    /** Rule 7. The owner may not know that it is one, if it has not heard of the number before. */
    private void probe() {
        int owner = sequence.turn();
        actions.add(new Action.Send(owner, new Packet.Probe(sequence.nextOrdered())));
        Numbered before = sequence.find(sequence.nextOrdered() - 1);
        if (before != null) {
            actions.add(new Action.Send(owner, before.order()));
        }
        for (Packet.Data data : frames.firstReady(PROBE_FRAMES)) {
            actions.add(new Action.Send(owner, data));
        }
        probesSent++;
    }

    private void onProbe(int sender, Packet.Probe probe, long nowNanos) {
        if (hearOf(probe.number())) {
            repairs.sendOrders(sender, probe.number(), probe.number() + PROBE_ORDERS, nowNanos, actions);
        }
    }

    /** All numbers below this one were given, says another member; not if this one would have had to give one of them. */
    private boolean hearOf(long next) {
        boolean plausible = sequence.isPlausible(next);
        if (plausible) {
            sequence.heardOf(next);
        } else {
            implausible++;
        }
        return plausible;
    }

    private void multicast(Packet.Protocol packet) {
        if (turns.members() > 1 || settings.self() > 0) {
            actions.add(new Action.Multicast(packet));
        }
    }

    /** What any event may have made possible, or necessary. */
    private void finish(long nowNanos) {
        orderLog.deliver(nowNanos, actions);
        for (Packet.Order order = orderLog.issue(nowNanos); order != null; order = orderLog.issue(nowNanos)) {
            multicast(order);
            orderLog.learn(order);
            orderLog.deliver(nowNanos, actions);
            orderLog.forget();
        }
        orderLog.forget();
        if (turns.isOnlooker()) {
            actions.removeIf(action -> action instanceof Action.Send || action instanceof Action.Multicast);
        }
        alarms.set(sequence.isSomethingMissing(), frames.isReady() && !orderLog.hasTurn(), nowNanos);
    }

    /** When {@link #onTick} has something to do at the latest. */
    public long wakeAtNanos() {
        return alarms.earliestNanos();
    }

    /** Everything below was delivered; goes into the header of every packet sent. */
    public long nextDelivered() {
        return sequence.nextDelivered();
    }

    /** How often the members have changed. */
    public long view() {
        return turns.view();
    }

    /** Where another member can begin; empty while a number is incomplete, or a change of members under way. */
    public Optional<StartingPoint> startingPoint() {
        boolean complete = sequence.nextDelivered() == sequence.nextOrdered() && turns.changesAt() == Turns.NEVER;
        return complete
                ? Optional.of(new StartingPoint(
                        sequence.nextDelivered() - 1,
                        orderLog.stampNanos(),
                        turns.view(),
                        turns.members(),
                        frames.clients()))
                : Optional.empty();
    }

    /** Where this member stands. */
    public Figures figures() {
        return new Figures(
                sequence.nextDelivered(),
                sequence.nextOrdered(),
                sequence.highest(),
                orderLog.stable(),
                sequence.turn(),
                frames.waiting(),
                sequence.missing(),
                nacksSent,
                repairs.sent(),
                probesSent,
                intake.refused(),
                implausible + intake.implausible());
    }

    /**
     * Where a member stands, and what it has done since it started.
     *
     * @param nextDelivered lowest number not delivered
     * @param nextOrdered   lowest number whose ORDER is not known
     * @param highest       one above the highest number heard of
     * @param stable        every member has delivered everything below
     * @param turn          whose turn it is: {@code nextOrdered mod n}
     * @param waiting       frames without a number
     * @param missing       numbers below {@code highest} whose ORDER or data is missing
     * @param nacksSent     negative acknowledgements sent
     * @param repairsSent   packets sent again because another member asked
     * @param probesSent    probes sent
     * @param refused       frames refused
     * @param implausible   packets dropped, or parts of them ignored, since no member or client that keeps to the rules sends them
     */
    public record Figures(
            long nextDelivered,
            long nextOrdered,
            long highest,
            long stable,
            int turn,
            int waiting,
            int missing,
            long nacksSent,
            long repairsSent,
            long probesSent,
            long refused,
            long implausible) {}
}
