package org.ftqueue.internal.udp;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.udp.OutstandingFrame.State;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.FrameLimit;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyList;
import org.ftqueue.internal.wire.datagram.RequestList;

/**
 * Gets requests ordered in one life of a group: packs them into frames, sends each frame to every member until one
 * replies, and says what became of each request. Pure: packets and time go in, actions come out. Not safe for use by
 * two threads.
 *
 * <p>Frames are numbered without a gap, because the group orders those of a client in that order. So a frame is sent
 * until it is answered; only one that every member has refused is nowhere, and other requests may take its place.
 */
public final class FrameSender {
    /** Of frames that are not answered, so many are sent again, the oldest: those behind them wait for them anyhow. */
    static final int RESENT_AT_ONCE = 16;

    /** After a rest, so long for whoever was refused to ask again, before a frame without requests closes the hole. */
    static final long HOLE_NANOS = ResendTimer.SHORTEST;

    /** The time that a long frame gets for each further datagram, so that its next copy does not queue behind this one. */
    static final long DATAGRAM_NANOS = 500_000;

    private int members;
    private boolean changed;
    private final int maxPayloadBytes;
    private final Randomness randomness;
    private final ResendTimer timer;
    private final RequestList.Builder payload;

    private final ArrayDeque<Request> waiting = new ArrayDeque<>();
    private final List<SenderAction> actions = new ArrayList<>();
    private FrameWindow window;

    /** Correlations of unanswered requests that were sent under an earlier name, and may have been executed under it. */
    private final Set<Long> sentBefore = new HashSet<>();

    /** Every member refused a frame not long ago; sending more before this moment would only make it worse. */
    private long restUntilNanos;

    private boolean resting;

    /** A request and the name that its answer is to bear. */
    record Request(long correlation, Envelope envelope) {}

    /**
     * @param members         how many there are
     * @param maxPayloadBytes the longest list of requests that one datagram carries
     */
    public FrameSender(int members, int maxPayloadBytes, Randomness randomness) {
        this.members = members;
        this.maxPayloadBytes = maxPayloadBytes;
        this.randomness = randomness;
        this.timer = new ResendTimer(randomness);
        this.payload = new RequestList.Builder(maxPayloadBytes);
        this.window = new FrameWindow(newClient());
    }

    /**
     * The members have changed.
     *
     * @param now  how many there are
     * @param left whether one may have left: it may have kept what it was sent, and handed it on
     */
    public void changeMembers(int now, boolean left) {
        members = now;
        changed = true;
        if (left) {
            window.first(State.SENT, FrameWindow.SIZE).forEach(OutstandingFrame::mayBeKept);
        }
    }

    private long newClient() {
        long id = randomness.bits64();
        return id == FrameId.GROUP ? 1 : id;
    }

    /** Whether the group is too busy, so that nothing new is sent for a while. */
    public boolean resting() {
        return resting;
    }

    /** Whether nothing waits for an answer. */
    public boolean quiet() {
        return waiting.isEmpty() && window.first(State.SENT, 1).isEmpty();
    }

    /** Takes a request, to be sent behind those before it. */
    public void add(long correlation, Envelope envelope) {
        waiting.add(new Request(correlation, envelope));
    }

    /** Sends what waits, as far as the window has room. */
    public List<SenderAction> flush(long nowNanos) {
        send(nowNanos);
        return taken();
    }

    /** A member says what became of a frame. */
    public List<SenderAction> onReply(int sender, Packet.Reply reply, long nowNanos) {
        OutstandingFrame frame = window.sent(reply.frame());
        // Whose a number was among changing members, only they can tell.
        if (frame != null && (changed || sender == reply.number() % members)) {
            frame.reply()
                    .add(reply.part(), reply.parts(), reply.bytes())
                    .ifPresent(whole -> answered(frame, whole, nowNanos));
        }
        return taken();
    }

    /** A member has not kept a frame, or cannot say any more what became of it. */
    public List<SenderAction> onRefusal(int sender, Packet.Refusal refusal, long nowNanos) {
        OutstandingFrame frame = window.sent(refusal.frame());
        if (frame != null) {
            refused(frame, sender, refusal, nowNanos);
        }
        return taken();
    }

    /** Time has passed. To be called at {@link #wakeAtNanos}. */
    public List<SenderAction> onTick(long nowNanos) {
        if (restUntilNanos - nowNanos <= 0) {
            resting = false;
        }
        send(nowNanos);
        if (!resting && restUntilNanos + HOLE_NANOS - nowNanos <= 0) {
            window.holes().forEach(hole -> fill(hole, List.of(), nowNanos));
        }
        for (OutstandingFrame frame : window.first(State.SENT, RESENT_AT_ONCE)) {
            if (frame.dueNanos() - nowNanos <= 0) {
                frame.again();
                transmit(frame, timer.next(frame.waitNanos()), nowNanos);
            }
        }
        return taken();
    }

    /** When {@link #onTick} has something to do; empty for never. */
    public Optional<Long> wakeAtNanos() {
        List<Long> moments = new ArrayList<>();
        window.first(State.SENT, RESENT_AT_ONCE).forEach(frame -> moments.add(frame.dueNanos()));
        if (resting) {
            moments.add(restUntilNanos);
        } else if (!window.holes().isEmpty()) {
            moments.add(restUntilNanos + HOLE_NANOS);
        }
        return moments.stream().min((a, b) -> Long.signum(a - b));
    }

    private List<SenderAction> taken() {
        List<SenderAction> taken = List.copyOf(actions);
        actions.clear();
        return taken;
    }

    // ---- sending

    private void send(long nowNanos) {
        if (resting || waiting.isEmpty()) {
            return;
        }
        for (OutstandingFrame vacant : window.first(State.VACANT, FrameWindow.SIZE)) {
            List<Request> requests = pack();
            if (!requests.isEmpty()) {
                fill(vacant, requests, nowNanos);
            }
        }
        while (!waiting.isEmpty() && !window.full(maxPayloadBytes)) {
            List<Request> requests = pack();
            if (!requests.isEmpty()) {
                transmit(window.add(requests, payload.finishWantingDetails()), timer.firstWait(), nowNanos);
            }
        }
    }

    /** Takes as many requests from the front as one datagram carries, or one longer request, into {@link #payload}. */
    private List<Request> pack() {
        List<Request> requests = new ArrayList<>();
        while (!waiting.isEmpty() && payload.add(waiting.peek().envelope())) {
            requests.add(waiting.poll());
        }
        if (requests.isEmpty() && !waiting.isEmpty()) {
            Request tooLarge = waiting.poll();
            int bytes = tooLarge.envelope().command().length;
            actions.add(new SenderAction.Answer(tooLarge.correlation(), FrameLimit.refusal(bytes)));
        }
        return requests;
    }

    private void fill(OutstandingFrame vacant, List<Request> requests, long nowNanos) {
        vacant.fill(requests, payload.finishWantingDetails());
        transmit(vacant, timer.next(vacant.waitNanos()), nowNanos);
    }

    private void transmit(OutstandingFrame frame, long wait, long nowNanos) {
        int furtherParts = Math.max(0, frame.payloadBytes() - 1) / maxPayloadBytes;
        frame.sent(nowNanos, wait, nowNanos + timer.jittered(wait) + furtherParts * members * DATAGRAM_NANOS);
        actions.add(new SenderAction.SendToAll(frame.packet(window.acknowledgedThrough())));
    }

    // ---- what comes back

    private void answered(OutstandingFrame frame, byte[] reply, long nowNanos) {
        if (frame.sentOnce()) {
            timer.answered(nowNanos - frame.sentNanos());
        }
        List<Outcome> outcomes = outcomes(reply, frame.requests().size());
        for (int i = 0; i < outcomes.size(); i++) {
            answer(frame.requests().get(i), outcomes.get(i));
        }
        settled(frame, nowNanos);
    }

    private static List<Outcome> outcomes(byte[] reply, int count) {
        String wrong;
        try {
            List<Outcome> outcomes = ReplyList.decode(reply);
            if (outcomes.size() == count) {
                return outcomes;
            }
            wrong = outcomes.size() + " answers to " + count + " requests";
        } catch (WireException e) {
            wrong = e.getMessage();
        }
        Outcome unknown = new Outcome.Unknown("the group's answer cannot be understood: " + wrong);
        return Collections.nCopies(count, unknown);
    }

    private void settled(OutstandingFrame frame, long nowNanos) {
        frame.answered();
        window.acknowledgeAnswered();
        send(nowNanos);
    }

    private void refused(OutstandingFrame frame, int sender, Packet.Refusal refusal, long nowNanos) {
        switch (refusal.why()) {
            case BUSY -> {
                if (refusal.attempt() >= frame.attempt() && frame.refused(sender, members)) {
                    vacate(frame, Outcome.rejected(Reason.BUSY, refusal.hint()), nowNanos);
                }
            }
            case MALFORMED -> {
                if (refusal.attempt() >= frame.firstAttempt()) {
                    vacate(frame, Outcome.rejected(Reason.MALFORMED, refusal.hint()), nowNanos);
                }
            }
            case UNKNOWN_CLIENT -> beginAnew(nowNanos);
            case REPLY_GONE -> {
                answerAll(frame, new Outcome.Unknown("the request was executed, but its answer is no longer stored"));
                settled(frame, nowNanos);
            }
            // Of no consequence for this frame; what the group is like is found out by a hello.
            case OTHER_EPOCH, JOINING, HALTED -> {}
        }
    }

    /** The frame is nowhere and will be nowhere. */
    private void vacate(OutstandingFrame frame, Outcome why, long nowNanos) {
        answerAll(frame, why);
        frame.vacate();
        resting = true;
        restUntilNanos = nowNanos + timer.jittered(frame.waitNanos());
    }

    private void answerAll(OutstandingFrame frame, Outcome outcome) {
        frame.requests().forEach(request -> answer(request, outcome));
    }

    /** A refusal that is not the remembered answer says nothing of what happened under an earlier name. */
    private void answer(Request request, Outcome outcome) {
        boolean unknown = !sentBefore.isEmpty()
                && sentBefore.remove(request.correlation())
                && outcome instanceof Outcome.Rejected refusal
                && (refusal.position().isEmpty() || refusal.reason() == Reason.SESSION_EXPIRED);
        actions.add(new SenderAction.Answer(
                request.correlation(), unknown ? new Outcome.Unknown("the retry was rejected: " + outcome) : outcome));
    }

    /** The group has forgotten this client: what was not answered is asked under another name. */
    private void beginAnew(long nowNanos) {
        List<OutstandingFrame> unanswered = window.first(State.SENT, FrameWindow.SIZE);
        for (int i = unanswered.size() - 1; i >= 0; i--) {
            List<Request> requests = unanswered.get(i).requests();
            for (int j = requests.size() - 1; j >= 0; j--) {
                waiting.addFirst(requests.get(j));
                sentBefore.add(requests.get(j).correlation());
            }
        }
        window = new FrameWindow(newClient());
        resting = false;
        send(nowNanos);
    }
}
