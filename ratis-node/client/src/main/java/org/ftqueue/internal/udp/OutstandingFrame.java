package org.ftqueue.internal.udp;

import java.util.List;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.Reassembler;
import org.ftqueue.internal.wire.datagram.ReplyAddress;

/** One sequence number of a client and what is in its frame now. */
final class OutstandingFrame {
    /** What the frame waits for. */
    enum State {
        /** It was sent; some member may have kept it. */
        SENT,
        /** Every member has refused every copy, so it is nowhere: its requests were given back. */
        VACANT,
        ANSWERED
    }

    private final FrameId id;
    private final Reassembler reply = new Reassembler();
    private State state = State.SENT;
    private List<FrameSender.Request> requests;
    private byte[] payload;
    private int attempt;
    private int firstAttempt;
    private boolean sentOnce = true;
    private long sentNanos;
    private long waitNanos;
    private long dueNanos;
    private long refusedBy;
    private boolean mayBeKept;

    OutstandingFrame(FrameId id, List<FrameSender.Request> requests, byte[] payload) {
        this.id = id;
        this.requests = requests;
        this.payload = payload;
    }

    State state() {
        return state;
    }

    List<FrameSender.Request> requests() {
        return requests;
    }

    /** Returns 0 unless it is sent and unanswered. */
    int payloadBytes() {
        return payload.length;
    }

    int attempt() {
        return attempt;
    }

    /** That of the first copy of what is in the frame now; a refusal of an earlier one is about something else. */
    int firstAttempt() {
        return firstAttempt;
    }

    Reassembler reply() {
        return reply;
    }

    /** How long to wait after the latest copy. */
    long waitNanos() {
        return waitNanos;
    }

    long sentNanos() {
        return sentNanos;
    }

    /** Whether there was one copy only, so that an answer tells the round trip. */
    boolean sentOnce() {
        return sentOnce;
    }

    /** When to send again. */
    long dueNanos() {
        return dueNanos;
    }

    Packet.Data packet(long acknowledgedThrough) {
        return new Packet.Data(id, acknowledgedThrough, attempt, ReplyAddress.NONE, payload);
    }

    void sent(long nowNanos, long wait, long due) {
        sentNanos = nowNanos;
        waitNanos = wait;
        dueNanos = due;
    }

    /** The next copy is another attempt: what was refused until now was refused of earlier ones. */
    void again() {
        attempt++;
        sentOnce = false;
        refusedBy = 0;
    }

    /** It is nowhere, so something else can be sent in its place. */
    void fill(List<FrameSender.Request> others, byte[] otherPayload) {
        requests = others;
        payload = otherPayload;
        state = State.SENT;
        again();
        firstAttempt = attempt;
    }

    /** @return whether all members have refused the latest attempt now, and with it all before */
    boolean refused(int member, int members) {
        refusedBy |= 1L << member;
        long all = -1L >>> Long.SIZE - members;
        return !mayBeKept && (refusedBy & all) == all;
    }

    /** A member that has left can have kept it: only a reply says what becomes of it. */
    void mayBeKept() {
        mayBeKept = true;
    }

    void vacate() {
        state = State.VACANT;
        end();
    }

    void answered() {
        state = State.ANSWERED;
        end();
    }

    private void end() {
        requests = List.of();
        payload = new byte[0];
    }
}
