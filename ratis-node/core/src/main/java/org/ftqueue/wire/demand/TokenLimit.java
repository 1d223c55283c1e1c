package org.ftqueue.wire.demand;

import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.wire.queue.SqsOps;

/** Fits the tables in which the cluster remembers SQS requests to the leader's heap. They cannot go to disk, and draining frees none. */
public final class TokenLimit {
    /** The tables at their full capacity take 110 MiB, which leaves an eighth of this. */
    private static final long FULL_CAPACITY_BYTES = 126L << 20;

    private TokenLimit() {}

    /** Returns the request with the capacity that fits a state of so many bytes, whatever its sender asked for. Any thread. */
    public static Envelope within(long stateBytes, Envelope request) {
        if (request.kind() != Envelope.Kind.COMMAND || request.machine() != Machine.QUEUE) {
            return request;
        }
        int halvings = 0;
        while (FULL_CAPACITY_BYTES >> halvings > stateBytes && halvings < SqsCommands.MAX_HALVINGS) {
            halvings++;
        }
        Optional<byte[]> changed = SqsOps.withHalvings(request.command(), halvings);
        return changed.isPresent() ? request.withCommand(changed.get()) : request;
    }
}
