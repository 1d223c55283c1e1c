package org.ftqueue.lab.sequencer.sim;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.datagram.Datagram;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyAddress;

/** A client as the protocol supposes it: sends every frame to all members, again and again until it is answered. */
final class Client implements Network.Endpoint {
    private static final long FIRST_WAIT_NANOS = 20 * Conditions.MILLI;
    static final long LONGEST_WAIT_NANOS = 1_000 * Conditions.MILLI;

    /** So often a client sends something until it knows that the members have changed. */
    private static final int LOOKS = 4;

    enum Kind {
        /** Goes on until all its frames are answered. */
        PATIENT,
        /** Gives a frame up when every member has refused it. */
        IMPATIENT,
        /** Ends in the middle of its work, and hears nothing any more. */
        DYING,
        /** Sends each frame once to one member, under a new name, and does not care. */
        ONCE;

        static Kind any(SplittableRandom random) {
            return values()[random.nextInt(values().length)];
        }
    }

    private final Simulation simulation;
    private final int address;
    private final Conditions.ClientPlan plan;
    private final SplittableRandom random;
    private final ClientWork work;
    private final Map<FrameId, Outgoing> open = new LinkedHashMap<>();
    private final TreeSet<Long> answeredBeyond = new TreeSet<>();
    private List<Integer> members = List.of();
    private long name;
    private long lastSequence;
    private long acknowledgedThrough;
    private SessionId session;
    private int framesLeft;
    private boolean held;
    private boolean dead;

    Client(Simulation simulation, int index, Conditions.ClientPlan plan, SplittableRandom random) {
        this.simulation = simulation;
        this.address = Header.MAX_MEMBERS + index;
        this.plan = plan;
        this.random = random;
        this.work = new ClientWork(index, random);
        this.framesLeft = plan.frames();
        newName();
    }

    int address() {
        return address;
    }

    void start() {
        if (plan.kind() == Kind.DYING) {
            simulation.time().after(random.nextLong(simulation.conditions().calmAtNanos()), this::die);
        }
        simulation.time().after(gap(), this::begin);
    }

    private void begin() {
        if (opensSession()) {
            send(List.of(work.open(now())));
        }
        simulation.time().after(gap(), this::offer);
    }

    private boolean opensSession() {
        return plan.kind() == Kind.PATIENT || plan.kind() == Kind.DYING;
    }

    private void die() {
        dead = true;
        open.clear();
        simulation.sent().abandon(name);
        simulation.trace().say(() -> this + " dies");
    }

    /** Whether nothing is to be expected any more. */
    boolean done() {
        return dead || framesLeft == 0 && open.isEmpty();
    }

    /** Sends the next frame if the window lets it, and the one after that some time later. */
    private void offer() {
        if (dead || framesLeft == 0) {
            return;
        }
        held = open.size() >= plan.window() || opensSession() && session == null;
        if (held) {
            return;
        }
        framesLeft--;
        if (plan.kind() == Kind.ONCE) {
            newName();
        }
        send(opensSession() ? work.commands(session, now()) : work.looks(now()));
        simulation.time().after(gap(), this::offer);
    }

    private long gap() {
        return random.nextLong(1 + plan.longestGapNanos());
    }

    // ---- frames

    private void newName() {
        simulation.sent().abandon(name);
        name = random.nextLong() | 1;
        lastSequence = 0;
        acknowledgedThrough = 0;
        answeredBeyond.clear();
    }

    private void send(List<Operation> operations) {
        FrameId id = new FrameId(name, ++lastSequence);
        byte[] payload = simulation.newFrame(id, operations);
        Outgoing frame = new Outgoing(id, operations, payload);
        if (plan.kind() == Kind.ONCE) {
            List<Integer> all = members();
            int member = all.get(random.nextInt(all.size()));
            transmit(frame, member, frame.nextAttempt(List.of(member)));
        } else {
            open.put(id, frame);
            transmit(frame, FIRST_WAIT_NANOS);
        }
    }

    private void transmit(Outgoing frame, long waitNanos) {
        if (!open.containsKey(frame.id())) {
            return;
        }
        if (waitNanos == LONGEST_WAIT_NANOS && now() >= simulation.conditions().calmAtNanos()) {
            // After so much silence a client asks for the members (rule 14), and by now nothing is lost.
            members = simulation.order().memberships().latest();
        }
        List<Integer> all = members();
        int attempt = frame.nextAttempt(all);
        for (int member : all) {
            transmit(frame, member, attempt);
        }
        long nextWait = Math.min(2 * waitNanos, LONGEST_WAIT_NANOS);
        simulation.time().after(waitNanos / 2 + random.nextLong(waitNanos), () -> transmit(frame, nextWait));
    }

    /** As they were when this client last had a look. */
    private List<Integer> members() {
        List<Integer> latest = simulation.order().memberships().latest();
        if (!members.equals(latest) && (members.isEmpty() || random.nextInt(LOOKS) == 0)) {
            members = latest;
        }
        return members;
    }

    private void transmit(Outgoing frame, int member, int attempt) {
        Packet.Data data =
                new Packet.Data(frame.id(), acknowledgedThrough, attempt, ReplyAddress.NONE, frame.payload());
        simulation.send(address, member, Wire.encode(Header.CLIENT, 0, data));
    }

    /** Everything that is not answered, once more as another client. */
    private void beginAnew() {
        List<Outgoing> unanswered = new ArrayList<>(open.values());
        open.clear();
        newName();
        simulation.trace().say(() -> this + " begins anew");
        unanswered.forEach(frame -> send(frame.operations()));
    }

    private void closed(FrameId frame) {
        open.remove(frame);
        if (frame.client() == name) {
            answeredBeyond.add(frame.sequence());
            while (answeredBeyond.remove(acknowledgedThrough + 1)) {
                acknowledgedThrough++;
            }
        }
    }

    // ---- answers

    @Override
    public void receive(byte[] bytes, int from) {
        Datagram datagram = Wire.decode(bytes);
        simulation.trace().say(() -> this + " <- " + from + "  " + datagram.packet());
        if (datagram.packet() instanceof Packet.Reply reply) {
            simulation.replies().received(reply, from);
            Outgoing frame = open.get(reply.frame());
            if (frame != null) {
                answered(frame, reply);
            }
        } else if (datagram.packet() instanceof Packet.Refusal refusal && open.containsKey(refusal.frame())) {
            refused(open.get(refusal.frame()), refusal, from);
        }
        if (held) {
            offer();
        }
    }

    private void answered(Outgoing frame, Packet.Reply reply) {
        List<Outcome> outcomes = Wire.outcomes(reply);
        for (int i = 0; i < outcomes.size(); i++) {
            frame.operations().get(i).answer(outcomes.get(i), now());
        }
        closed(frame.id());
        if (opensSession() && session == null) {
            session = new SessionId(Operation.position(outcomes.get(0)));
        }
    }

    private void refused(Outgoing frame, Packet.Refusal refusal, int from) {
        switch (refusal.why()) {
            case BUSY -> {
                simulation.tally().count("busy");
                frame.refused(from, refusal.attempt());
                if (plan.kind() == Kind.IMPATIENT && frame.refusedForGood()) {
                    simulation.tally().count("given up");
                    simulation.order().refusedForGood(frame.id());
                    open.remove(frame.id());
                    beginAnew();
                }
            }
            case UNKNOWN_CLIENT -> {
                simulation.tally().count("unknown client");
                Violation.unless(simulation.order().wasForgotten(frame.id().client()), "nobody has forgotten %s", this);
                beginAnew();
            }
            case REPLY_GONE -> {
                simulation.tally().count("reply gone");
                closed(frame.id());
                send(frame.operations());
            }
            default -> throw new Violation(this + " hears " + refusal);
        }
    }

    private long now() {
        return simulation.time().nowNanos();
    }

    @Override
    public String toString() {
        return "client " + Long.toHexString(name);
    }
}
