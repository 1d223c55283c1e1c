package org.ftqueue.lab.sequencer;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;

/** What a group orders frames for. All calls come on the member's thread and must not block. */
public interface OrderedFrames {

    /** The payload of the first frame of all, which every member has in hand from the start; empty if there is none. */
    Optional<byte[]> founding(long epoch);

    /**
     * Why this payload must not be ordered; empty if it may. A function of the payload alone, so that every member says
     * the same and none keeps what another refuses.
     */
    Optional<String> objection(byte[] payload);

    /**
     * The next number. An exception means that this member can no longer follow the order: it halts.
     *
     * @param frames  in their order
     * @param own     says which of them are this member's own
     * @param replies where the replies go; empty if another member gave the number
     * @return how many requests were in the frames
     */
    int deliver(Packet.Order order, List<Packet.Data> frames, OwnFrames own, Optional<Replies> replies);

    /**
     * What was made of everything delivered so far, for a process that joins.
     *
     * @param arrived to be called when there is more of it, on any thread
     */
    StateSource freeze(Runnable arrived);

    /**
     * Takes the place of everything delivered so far. May take a while, on any thread; nothing is delivered meanwhile.
     *
     * @throws IOException if it cannot be read
     */
    void restore(List<byte[]> state) throws IOException;

    /** Takes the replies to the frames of one number. Member's thread only, during the delivery or later. */
    interface Replies {
        void answered(Packet.Data frame, byte[] reply);
    }

    /** Which frames are this member's own. */
    interface OwnFrames {
        boolean contains(FrameId frame);
    }
}
