package org.ftqueue.lab.causal.wire;

import java.util.Objects;
import org.ftqueue.lab.causal.config.LinkDelay;

/** What an operator does to a link that leads away from a data centre. */
public sealed interface LinkChange {

    /** From now on each message is held back for so long; what is on its way stays as it was. */
    record Delay(LinkDelay delay) implements LinkChange {
        public Delay {
            Objects.requireNonNull(delay);
        }
    }

    /** The connection is dropped with what is on its way, and none is made until {@link Heal}. */
    record Cut() implements LinkChange {}

    /** A connection is made again; what the other has not got is sent. Nothing happens if the link is not cut. */
    record Heal() implements LinkChange {}
}
