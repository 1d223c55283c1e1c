package org.ftqueue.statemachine;

import java.util.Arrays;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.jspecify.annotations.Nullable;

/**
 * Lets equal reads of queues that are neighbours in an entry share one reply, since neither state nor time changes between them. A copy
 * of a large item for each reader makes the leader collect garbage for longer than its followers wait.
 */
final class RepeatedRead {
    private RepeatedRead() {}

    /** Returns the outcome of a read that repeats the request just before it; null if it has to be evaluated. */
    static @Nullable Outcome outcome(Position at, Envelope read, Envelope previous, Outcome ofPrevious) {
        return ofPrevious instanceof Outcome.Applied applied
                        && previous.kind() == Envelope.Kind.READ
                        && previous.machine() == Machine.QUEUE
                        && read.machine() == Machine.QUEUE
                        && Arrays.equals(read.command(), previous.command())
                        && read.caller().equals(previous.caller())
                ? new Outcome.Applied(at, applied.reply())
                : null;
    }
}
