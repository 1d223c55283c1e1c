package org.ftqueue.lab.sequencer;

import java.util.List;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyAddress;

/** What the core wants done, in this order. */
public sealed interface Action {

    /** Send it to every other member. */
    record Multicast(Packet.Protocol packet) implements Action {}

    /** Send it to one other member. */
    record Send(int member, Packet.Protocol packet) implements Action {}

    /**
     * The next number is complete: apply its frames, and reply to their clients if it is this member's number.
     *
     * @param frames in their order under the number
     */
    record Deliver(Packet.Order order, List<Packet.Data> frames, boolean mine) implements Action {}

    /**
     * The list of members changes. Whoever comes is sent everything from now on: the number with the change was delivered.
     * Whoever goes is sent nothing any more: everything was delivered that it had to do with.
     *
     * @param holds false for a change that was ordered and has no effect, since another one came first
     */
    record Change(MemberChange change, boolean holds) implements Action {}

    /** Another member has everything that this one ever gave a number, and this one has no turn any more: it may end. */
    record Leave() implements Action {}

    /**
     * The client has not got the reply of a frame that was delivered before. Of no concern to a member that did not number
     * it.
     *
     * @param elseGone if this member does not have the reply, then nobody: whoever numbered the frame has left
     */
    record RepeatReply(FrameId frame, ReplyAddress to, boolean elseGone) implements Action {}

    /** Tell the client that this attempt of its frame was not kept. */
    record Refuse(FrameId frame, int attempt, ReplyAddress to, Refusal why) implements Action {}

    /** Why a frame is not kept. */
    enum Refusal {
        /** Too much is waiting for its turn. */
        BUSY,
        /** Frames of this client were ordered, and it was forgotten since: it has to begin anew. */
        UNKNOWN_CLIENT
    }
}
