package org.ftqueue.internal.wire.datagram;

import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;

/** Words the rejection of a command beyond {@link Envelope#MAX_GROUP_COMMAND_BYTES}. */
public final class FrameLimit {
    private FrameLimit() {}

    /** Returns the rejection of a command of this size. */
    public static Outcome refusal(int commandBytes) {
        return Outcome.rejected(
                Reason.TOO_LARGE,
                "the request takes " + commandBytes + " bytes, and a sequencer group carries at most "
                        + Envelope.MAX_GROUP_COMMAND_BYTES + "; send smaller items, or fewer at once");
    }
}
