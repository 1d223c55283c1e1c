package org.ftqueue.lab.causal.wire;

import java.util.Objects;
import org.ftqueue.lab.causal.config.LinkDelay;

/**
 * How a link stands that leads away from a data centre.
 *
 * @param onTheWay messages that are held back
 */
public record LinkStatus(int to, State state, LinkDelay delay, int onTheWay) {

    /** What it is doing. */
    public enum State {
        /** The other data centre has greeted this one. */
        UP,
        /** There is none to talk to yet, or no more; it is tried again and again. */
        CONNECTING,
        /** By an operator. */
        CUT
    }

    public LinkStatus {
        Objects.requireNonNull(state);
        Objects.requireNonNull(delay);
    }
}
