package org.ftqueue.ordering.leader.admission;

import java.util.List;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SessionInfo;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.StateMemory;
import org.ftqueue.ordering.leader.admission.EntryAdmission.Admit;
import org.ftqueue.ordering.leader.admission.EntryAdmission.Decision;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.Pressure;
import org.ftqueue.ordering.space.Reserve;
import org.ftqueue.ordering.space.Threshold;
import org.ftqueue.wire.SessionCodec;
import org.ftqueue.wire.demand.Demand;

/** Limits sessions and their remembered answers. Their owner is an identity, and no queue. */
record SessionAdmission(NodeId self, StateMemory state, AnswerShortage shortage) {
    private static final String ACKNOWLEDGE =
            "acknowledge all earlier answers of the session, and send this request again";

    private static final EntryAdmission.Refuse TOO_MANY_ANSWERS = Refusals.busy("sessions hold too many answers");

    static final Decision ACKNOWLEDGE_FIRST = new EntryAdmission.Refuse(
            Outcome.rejected(Reason.BUSY, "the sessions of this identity hold too many answers; " + ACKNOWLEDGE));

    /** Returns whether the caller's sessions have used their share, and this command would leave one more answer. */
    boolean mustAcknowledgeFirst(Pressure pressure, Envelope request) {
        return request.kind() == Envelope.Kind.COMMAND && !acknowledgesAll(request) && exceedsShare(pressure, request);
    }

    /** Decides about a new session, while the requests in flight may add so many bytes. */
    Decision open(Pressure pressure, Envelope open, long pendingBytes) {
        StateMemory.Usage usage = pressure.usage();
        long free = pressure.heap().secondLimitBytes() - withOneAnswerEach(usage.heldBytes(), usage.sessions());
        if (exceedsShare(pressure, open) && state.shareOfCaller(open).sessions() >= SessionInfo.RESERVE) {
            return replacing(pressure, open, "for this identity");
        } else if (pendingBytes < free || usage.sessions() < pressure.heap().leastSessions()) {
            return new Admit(open);
        }
        return free > 0 ? EntryAdmission.DEFER : replacing(pressure, open, "than " + usage.sessions());
    }

    private Decision replacing(Pressure pressure, Envelope open, String limit) {
        String remedy = "; after 'ftq cluster upgrade' a new session replaces an idle one";
        return pressure.usage().sessionsEvictable()
                ? new Admit(SessionCodec.replacingOpen(open))
                : refuse(pressure, Reason.NO_SPACE, "it opens no more sessions " + limit + remedy);
    }

    /** Decides whether the heap has space to remember the answer of a command. */
    Decision answer(Pressure pressure, Envelope command, Demand demand, List<Claim> claims) {
        HeapBudget heap = pressure.heap();
        if (pressure.usage().heldBytes() < heap.secondLimitBytes()) {
            shortage.end();
            return new Admit(command);
        } else if (command.kind() != Envelope.Kind.COMMAND) {
            return new Admit(command);
        }
        Reserve ofHeap = pressure.reserves().get(pressure.reserves().size() - 1);
        List<Claim> answers = claims.stream()
                .filter(claim -> claim.purpose() == Claim.Purpose.ANSWER)
                .toList();
        if (answers.isEmpty()
                ? demand.kind() == Demand.Kind.LARGE_ANSWER
                : !answers.stream().allMatch(ofHeap::fitsWholeQueue)) {
            return largeAnswer(pressure, command, demand);
        }
        return pressure.usage().sessionBytes() < heap.part(Threshold.SMALL_ANSWERS) || acknowledgesAll(command)
                ? new Admit(command)
                : refuse(pressure, Reason.BUSY, ACKNOWLEDGE);
    }

    /** A refused request would not free what it acknowledges, and live consumers would block each other for good. */
    private Decision largeAnswer(Pressure pressure, Envelope command, Demand demand) {
        long acknowledged = state.acknowledgedBytes(command);
        if (pressure.usage().sessionBytes() - acknowledged < pressure.heap().part(Threshold.ITEM_ANSWERS)) {
            shortage.end();
            return new Admit(command);
        } else if (acknowledged > 0) {
            return new EntryAdmission.Instead(SessionCodec.acknowledgementOf(command), TOO_MANY_ANSWERS.outcome());
        } else if (demand.kind() == Demand.Kind.LARGE_ANSWER && !shortage.lastsAfterRefusal()) {
            // Not for a take: it would keep its number, and the extensions of its worker would wait behind it.
            return TOO_MANY_ANSWERS;
        }
        String remedy = pressure.usage().sessionsEvictable()
                ? "'ftq session list' shows them"
                : "after 'ftq cluster upgrade' it closes idle ones";
        return refuse(pressure, Reason.NO_SPACE, "it delivers no items until sessions hold less; " + remedy);
    }

    private static boolean acknowledgesAll(Envelope command) {
        return command.acknowledgedThrough() == command.number() - 1 || command.isAcknowledgement();
    }

    /** Each session counts with one small answer, since that is never refused. */
    private static long withOneAnswerEach(long bytes, int sessions) {
        return bytes + (long) sessions * Demand.SMALL_ANSWER_BYTES;
    }

    /** Looks the caller up only if all sessions together exceed one share. */
    private boolean exceedsShare(Pressure pressure, Envelope request) {
        long most = Threshold.SESSIONS_OF_IDENTITY.of(pressure.heap().firstLimitBytes());
        StateMemory.Usage usage = pressure.usage();
        if (request.caller().isEmpty() || withOneAnswerEach(usage.sessionBytes(), usage.sessions()) < most) {
            return false;
        }
        StateMemory.Share share = state.shareOfCaller(request);
        return withOneAnswerEach(share.bytes(), share.sessions()) >= most;
    }

    private Decision refuse(Pressure pressure, Reason reason, String consequence) {
        String held = pressure.heap().describe(pressure.usage().heldBytes());
        return reason == Reason.NO_SPACE && pressure.spilling()
                ? Refusals.SPILLING
                : new EntryAdmission.Refuse(
                        Outcome.rejected(reason, "node " + self + " has " + held + "; " + consequence));
    }
}
