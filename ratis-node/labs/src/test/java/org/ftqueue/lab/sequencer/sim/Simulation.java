package org.ftqueue.lab.sequencer.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import org.ftqueue.EventQueue;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyAddress;
import org.ftqueue.internal.wire.datagram.RequestList;
import org.ftqueue.wire.Founding;

/** A group and its clients in virtual time. Everything that happens follows from the seed. */
final class Simulation {
    /** Long enough for every member to hear from every other that nothing is missing. */
    private static final long QUIET_NANOS = 1_000 * Conditions.MILLI;

    /** Several rounds of probes and repairs, with some dozens of numbers to be given before. */
    private static final long LONGEST_OWED_NANOS = 2_000 * Conditions.MILLI;

    private static final FrameId FOUNDING = new FrameId(FrameId.GROUP, 1);

    private final Conditions conditions;
    private final Build build;
    private final EventQueue time = new EventQueue();
    private final Trace trace;
    private final Network network;
    private final SentFrames sent = new SentFrames();
    private final AgreedOrder order;
    private final KeptFrames kept;
    private final Replies replies;
    private final Bounds bounds;
    private final List<Member> members = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private final OwnFrames ownFrames;
    private final MemberChanges changes;
    private final Tally tally = new Tally();

    /** Makes the network's fate. */
    interface FateSource {
        Network.Fate fate(Conditions conditions, SplittableRandom random, EventQueue time);
    }

    Simulation(Conditions conditions, long seed, Build build, FateSource fate, boolean traced) {
        this.conditions = conditions;
        this.build = build;
        SplittableRandom random = new SplittableRandom(seed);
        this.trace = new Trace(traced, time);
        this.network = new Network(time, fate.fate(conditions, random.split(), time), trace);
        this.order = new AgreedOrder(conditions, sent);
        this.kept = new KeptFrames(order, time);
        this.replies = new Replies(order);
        this.bounds = new Bounds(members, order);
        for (int id = 0; id < conditions.members(); id++) {
            Member member = new Member(this, id, Randomness.seeded(random.nextLong()));
            members.add(member);
            network.attach(id, member);
        }
        for (int i = 0; i < conditions.clients().size(); i++) {
            Client client = new Client(this, i, conditions.clients().get(i), random.split());
            clients.add(client);
            network.attach(client.address(), client);
        }
        this.ownFrames = new OwnFrames(this, random.split());
        this.changes = new MemberChanges(this, random.split());
    }

    // ---- the run

    /**
     * Lets everything happen, and checks that all of it is done in time and was right.
     *
     * @throws Violation if something was not
     */
    Tally run() {
        runUntilDone();
        long quietUntilNanos = time.nowNanos() + QUIET_NANOS;
        while (time.nowNanos() < quietUntilNanos) {
            step(quietUntilNanos);
        }
        checkEnd();
        checkStates();
        return tally;
    }

    /** As {@link #run}, but ends when nothing is left to be remembered, and does not compare states byte by byte. */
    void runBriefly() {
        runUntilDone();
        long patientUntilNanos = time.nowNanos() + QUIET_NANOS;
        for (Member member : present()) {
            while (member.remembers()) {
                step(patientUntilNanos);
            }
        }
        checkEnd();
    }

    private void runUntilDone() {
        begin();
        long patientUntilNanos = conditions.calmAtNanos() + conditions.patienceNanos();
        while (time.nowNanos() < conditions.calmAtNanos() || !done()) {
            step(patientUntilNanos);
        }
        tally.recoveredAfter(time.nowNanos() - conditions.calmAtNanos());
    }

    private void step(long patientUntilNanos) {
        Violation.unless(time.nowNanos() <= patientUntilNanos, "it is not done: %s", this);
        Violation.unless(time.next(), "nothing happens any more: %s", this);
    }

    private void begin() {
        Operation founding = new Operation(
                Envelope.found(new Founding(new UUID(1, 2), QueueLimits.DEFAULT).encode()), time.nowNanos());
        byte[] payload = newFrame(FOUNDING, List.of(founding));
        members.forEach(member -> member.start(new Packet.Data(FOUNDING, 0, 0, ReplyAddress.NONE, payload)));
        clients.forEach(Client::start);
        ownFrames.start();
        changes.start();
        for (Conditions.Pause pause : conditions.pauses()) {
            Member member = members.get(pause.member());
            time.after(pause.when().fromNanos(), member::pause);
            time.after(pause.when().toNanos(), member::resume);
        }
    }

    private boolean done() {
        if (!changes.done()) {
            return false;
        }
        for (Member member : present()) {
            if (member.state().delivered() < order.size()) {
                return false;
            }
        }
        for (Client client : clients) {
            if (!client.done()) {
                return false;
            }
        }
        return ownFrames.allSubmitted() && kept.noneIsOwed();
    }

    private void checkEnd() {
        for (Member member : present()) {
            Violation.unless(!member.remembers(), "%s never forgets: %s", member, member.figures());
            Violation.unless(member.figures().missing() == 0, "%s misses nothing: %s", member, member.figures());
            Violation.unless(
                    member.figures().waiting() <= sent.orphaned(order),
                    "%s keeps frames: %s",
                    member,
                    member.figures());
            tally.add(member.figures());
        }
        QueueHistory.check(order, sent);
        tally.ran(order.size(), network.sent());
    }

    private void checkStates() {
        byte[] first = members.get(0).state().snapshot();
        for (Member member : present()) {
            Violation.unless(Arrays.equals(member.state().snapshot(), first), "%s has become different", member);
        }
    }

    /** Where everybody stands. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("order of " + order.size());
        members.forEach(member -> text.append("; ").append(member).append(' ').append(member.figures()));
        clients.forEach(client -> text.append("; ").append(client).append(client.done() ? " is done" : " is not done"));
        return text.append("; ").append(kept).toString();
    }

    // ---- what members and clients need

    /** A client has made a frame; its bytes. */
    byte[] newFrame(FrameId frame, List<Operation> operations) {
        byte[] payload =
                RequestList.encode(operations.stream().map(Operation::envelope).toList());
        sent.add(frame, payload, operations);
        return payload;
    }

    /** A frame was given its number; in a group that hardly anything disturbs, soon after a member had it. */
    void ordered(FrameId frame) {
        long owedNanos = kept.ordered(frame);
        if (conditions.nearlyUndisturbed()) {
            tally.waited(owedNanos);
            Violation.unless(owedNanos <= LONGEST_OWED_NANOS, "%s had to wait for %d ns", frame, owedNanos);
        }
    }

    void send(int from, int to, byte[] datagram) {
        network.send(from, to, datagram);
    }

    Member member(int address) {
        return members.get(address);
    }

    /** The members of now. */
    private List<Member> present() {
        return order.memberships().latest().stream().map(members::get).toList();
    }

    /** A new process that wants to be a member begins with the state of one; empty if that cannot tell it now. */
    Optional<Member> startAnother(Member asked, Randomness randomness) {
        Optional<Member> another = asked.startAnother(members.size(), randomness);
        another.ifPresent(newcomer -> {
            members.add(newcomer);
            network.attach(newcomer.address(), newcomer);
        });
        return another;
    }

    OwnFrames ownFrames() {
        return ownFrames;
    }

    Conditions conditions() {
        return conditions;
    }

    Build build() {
        return build;
    }

    EventQueue time() {
        return time;
    }

    Trace trace() {
        return trace;
    }

    SentFrames sent() {
        return sent;
    }

    AgreedOrder order() {
        return order;
    }

    KeptFrames kept() {
        return kept;
    }

    Replies replies() {
        return replies;
    }

    Bounds bounds() {
        return bounds;
    }

    Tally tally() {
        return tally;
    }
}
