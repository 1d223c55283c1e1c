package org.ftqueue.lab.sequencer;

import java.util.Optional;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.internal.cluster.Digest;

/** The state of this member as far as others may look at it beside the order. Any thread. */
public interface StateView {

    /** Answers a query from what was delivered so far; may take a while. */
    Outcome read(Machine machine, byte[] query);

    /** Returns the digests that a request under this number asked for; empty if there are none yet. Does not block. */
    default Optional<Digest> digestAt(long number) {
        return Optional.empty();
    }

    /** How much there is. Does not block for long. */
    Size size();

    /** What is open, and what is kept. */
    record Size(int sessions, int queues, long items) {
        public static final Size NOTHING = new Size(0, 0, 0);
    }
}
