package org.ftqueue.lab.sequencer;

import java.util.List;
import org.ftqueue.internal.wire.datagram.Packet;

/** Rules 2, 3, 4 and 9: how a number is given, learnt, delivered and forgotten. */
final class OrderLog {
    private final SequencerSettings settings;
    private final Rules rules;
    private final Turns turns;
    private final SequenceState sequence;
    private final Frames frames;
    private final Alarms alarms;
    private final Progress progress;

    /** Of the number delivered last, and when that was. */
    private long stampNanos;

    private long deliveredAtNanos;

    /** The latest change of the members. */
    private MemberChange underWay;

    /** This member lets its turn wait. */
    private boolean holds;

    OrderLog(
            SequencerSettings settings,
            StartingPoint start,
            Rules rules,
            Turns turns,
            SequenceState sequence,
            Frames frames,
            Alarms alarms,
            long nowNanos) {
        this.settings = settings;
        this.rules = rules;
        this.turns = turns;
        this.sequence = sequence;
        this.frames = frames;
        this.alarms = alarms;
        progress = new Progress(turns.members(), start.number() + 1);
        stampNanos = start.stampNanos();
        deliveredAtNanos = nowNanos;
    }

    void hold(boolean hold) {
        holds = hold;
    }

    /** A member has delivered everything below {@code nextDelivered}. */
    void heardFrom(int member, long nextDelivered) {
        progress.raise(member, nextDelivered);
        sequence.heardOf(nextDelivered);
    }

    boolean hasTurn() {
        return rules.hasTurn(sequence.turn(), settings.self());
    }

    /** The ORDER of the next number, which is to be sent and learnt; null if it is not for this member to give now. */
    Packet.Order issue(long nowNanos) {
        boolean may = (frames.isReady() && !holds || turns.mustGoOn(sequence.nextOrdered()))
                && hasTurn()
                && rules.mayIssue(sequence.nextDelivered(), sequence.nextOrdered())
                && sequence.nextOrdered() - stable() < settings.history();
        if (!may) {
            return null;
        }
        long stamp = stampNanos + Math.max(0, nowNanos - deliveredAtNanos);
        return new Packet.Order(sequence.nextOrdered(), stamp, frames.nextOrder());
    }

    /**
     * Learns what a number stands for. Its giver had all before it and has it itself.
     *
     * @return null if it was known
     * @throws IllegalStateException if it contradicts what is known
     */
    Numbered learn(Packet.Order order) {
        long number = order.number();
        Numbered known = sequence.find(number);
        if (known != null) {
            known.requireSame(order);
            return null;
        }
        if (number < sequence.nextDelivered()) {
            return null;
        }
        Numbered learnt = frames.number(order);
        sequence.put(learnt);
        progress.raise(sequence.issuer(number), number + 1);
        for (Numbered next = nextInOrder(); next != null; next = nextInOrder()) {
            frames.ordered(next.order());
            sequence.ordered();
            alarms.ordered();
        }
        return learnt;
    }

    private Numbered nextInOrder() {
        return sequence.find(sequence.nextOrdered());
    }

    void deliver(long nowNanos, List<Action> actions) {
        while (sequence.nextDelivered() < sequence.nextOrdered()) {
            Numbered next = sequence.find(sequence.nextDelivered());
            if (next == null || !next.isComplete()) {
                return;
            }
            boolean mine = rules.replies(sequence.issuer(next.number()), settings.self());
            actions.add(new Action.Deliver(next.order(), next.data(), mine));
            stampNanos = next.order().stampNanos();
            deliveredAtNanos = nowNanos;
            sequence.delivered();
            changeMembers(next, actions);
            progress.raise(settings.self(), sequence.nextDelivered());
            alarms.delivered();
        }
    }

    /** Rule 15. */
    private void changeMembers(Numbered delivered, List<Action> actions) {
        int before = turns.members();
        if (turns.complete(sequence.nextDelivered()) && turns.members() < before) {
            progress.change(turns.members(), sequence.nextDelivered());
            actions.add(new Action.Change(underWay, true));
        }
        for (Frame frame : delivered.frames()) {
            MemberChange change = MemberChange.decode(frame.data().payload());
            if (change != null) {
                change(delivered.number(), change, actions);
            }
        }
    }

    private void change(long number, MemberChange change, List<Action> actions) {
        int before = turns.members();
        if (!turns.change(number, change)) {
            actions.add(new Action.Change(change, false));
            return;
        }
        underWay = change;
        sequence.makeRoom(SequencerSettings.ROUNDS_KEPT * turns.members());
        if (turns.members() > before) {
            progress.change(turns.members(), sequence.nextDelivered());
            actions.add(new Action.Change(change, true));
        }
    }

    /** Forgets what every member has delivered. */
    void forget() {
        while (sequence.forgottenBelow() < rules.forgetBelow(stable())) {
            Numbered everywhere = sequence.forget();
            if (everywhere != null) {
                frames.forget(everywhere);
            }
        }
    }

    long stable() {
        // An onlooker is none of the members, and has yet to deliver what all of them have.
        return Math.min(progress.stable(), sequence.nextDelivered());
    }

    /** Replicated time of the number that was delivered last. */
    long stampNanos() {
        return stampNanos;
    }
}
