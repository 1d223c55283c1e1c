package org.ftqueue.ordering.leader.turns;

import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;

/**
 * A request that waits for its entry.
 *
 * @param items     the most items that it touches
 * @param itemBytes the estimated work for these items, as the length of a command that takes as long
 */
public record Waiting(Envelope envelope, Consumer<Outcome> answer, long sinceNanos, int items, int itemBytes) {
    /** About what a request costs beside its command. */
    private static final int ENVELOPE_BYTES = 64;

    private static final int LIGHT_COMMAND_BYTES = 4 << 10;
    private static final int LIGHT_ITEM_BYTES = 32 << 10;

    /** Returns its cost in bytes, by which sessions take turns. */
    public long costBytes() {
        return (long) ENVELOPE_BYTES + envelope.command().length + itemBytes;
    }

    /** Returns whether it adds next to nothing to the time of an entry. */
    public boolean isLight() {
        return envelope.command().length < LIGHT_COMMAND_BYTES && itemBytes < LIGHT_ITEM_BYTES;
    }
}
