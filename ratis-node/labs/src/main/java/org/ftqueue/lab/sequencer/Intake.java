package org.ftqueue.lab.sequencer;

import java.util.List;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;

/** Rule 1: what becomes of a frame that arrives. */
final class Intake {
    /** Shares of the room for waiting frames: clients fill the first, what members forward finds room in a second. */
    private static final int OF_CLIENT = 1;

    private static final int OF_MEMBER = 2;

    /** Who hands a frame in: its client and this member itself hear what becomes of it, a member that sends it again does not. */
    enum Source {
        CLIENT,
        SELF,
        MEMBER
    }

    /** By then the member that has the reply has had several occasions to send it. */
    private static final int ASKED_OFTEN = 4;

    private final Turns turns;
    private final SequenceState sequence;
    private final Frames frames;
    private final Refusals refusals;
    private final Alarms alarms;
    private final List<Action> actions;
    private boolean accepting = true;
    private long refused;
    private long implausible;

    Intake(Turns turns, SequenceState sequence, Frames frames, Refusals refusals, Alarms alarms, List<Action> actions) {
        this.turns = turns;
        this.sequence = sequence;
        this.frames = frames;
        this.refusals = refusals;
        this.alarms = alarms;
        this.actions = actions;
    }

    /**
     * Takes a frame.
     *
     * @return whether it was not known and is kept now
     */
    boolean take(Packet.Data data, Source source, long nowNanos) {
        Frame known = frames.find(data.id());
        if (known != null && known.isWaiting()) {
            takeWaiting(known, data, source);
        } else if (known != null) {
            takeNumbered(known, data, source);
        } else if (frames.isOrdered(data.id())) {
            repeatReply(data, source);
        } else if (frames.isTooFarAhead(data)) {
            implausible++;
        } else if (isForgotten(data.id(), data.acknowledgedThrough(), sequence.nextOwn())) {
            refuse(data, source, Action.Refusal.UNKNOWN_CLIENT);
        } else {
            return keep(data, source, nowNanos);
        }
        return false;
    }

    /**
     * Whether the client has had replies that the order knows nothing of: it was forgotten, and has to begin anew. Nobody
     * gives a number above {@code nextOwn} before this member has given that. So when everything below it is known,
     * everything is that was given when this acknowledgement arrived.
     *
     * @param nextOwn number that this member was to give next when the acknowledgement arrived
     */
    private boolean isForgotten(FrameId id, long acknowledgedThrough, long nextOwn) {
        return sequence.nextOrdered() >= nextOwn && acknowledgedThrough >= frames.next(id.client());
    }

    private void takeWaiting(Frame known, Packet.Data data, Source source) {
        if (!isForgotten(known.id(), known.acknowledgedThrough, known.nextOwnThen)
                && data.acknowledgedThrough() > known.acknowledgedThrough) {
            acknowledged(known, data);
        }
        if (frames.isBlocked(known) && isForgotten(known.id(), known.acknowledgedThrough, known.nextOwnThen)) {
            frames.drop(known);
            refuse(data, source, Action.Refusal.UNKNOWN_CLIENT);
        } else if (source == Source.CLIENT) {
            known.replyTo(data.replyTo());
        }
    }

    private void acknowledged(Frame waiting, Packet.Data data) {
        waiting.acknowledgedThrough = data.acknowledgedThrough();
        waiting.nextOwnThen = sequence.nextOwn();
    }

    private void takeNumbered(Frame known, Packet.Data data, Source source) {
        if (known.isMissing()) {
            fill(known, data, source);
        } else if (known.numbered().number() < sequence.nextDelivered()) {
            repeatReply(data, source);
        } else if (source == Source.CLIENT) {
            known.replyTo(data.replyTo());
        }
    }

    /** A client that was refused everywhere may have put something else into the frame since. */
    private void fill(Frame missing, Packet.Data data, Source source) {
        if (!wasRefused(data, source)) {
            missing.numbered().fill(missing, data);
            alarms.filled();
        }
    }

    /** Another member forwards only what it has kept, so its client was not refused everywhere. */
    private boolean wasRefused(Packet.Data data, Source source) {
        return source == Source.CLIENT && refusals.cover(data.id(), data.attempt());
    }

    /** Whether anything is kept that a client itself sends. */
    void accept(boolean fromClients) {
        accepting = fromClients;
    }

    private boolean keep(Packet.Data data, Source source, long nowNanos) {
        Frame kept = wasRefused(data, source) || !accepting && source == Source.CLIENT
                ? null
                : frames.keep(data, source == Source.MEMBER ? OF_MEMBER : OF_CLIENT);
        if (kept != null) {
            acknowledged(kept, data);
        } else if (source != Source.CLIENT || refusals.remember(data.id(), data.attempt(), nowNanos)) {
            refuse(data, source, Action.Refusal.BUSY);
        }
        return kept != null;
    }

    private void repeatReply(Packet.Data data, Source source) {
        if (source != Source.MEMBER) {
            boolean isGone = turns.speaksForLeavers() && data.attempt() >= ASKED_OFTEN;
            actions.add(new Action.RepeatReply(data.id(), data.replyTo(), isGone));
        }
    }

    private void refuse(Packet.Data data, Source source, Action.Refusal why) {
        if (source != Source.MEMBER) {
            actions.add(new Action.Refuse(data.id(), data.attempt(), data.replyTo(), why));
            refused++;
        }
    }

    long refused() {
        return refused;
    }

    long implausible() {
        return implausible;
    }
}
