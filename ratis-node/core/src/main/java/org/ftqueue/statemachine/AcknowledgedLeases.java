package org.ftqueue.statemachine;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.QueueOps;

/** Recognises a request that acknowledges jobs and does nothing else. */
final class AcknowledgedLeases {
    /** Decoding copies the results. */
    private static final int MOST_BYTES = 4 << 10;

    private AcknowledgedLeases() {}

    /** Returns the leases of such a request; none for any other, and for a long or malformed one. */
    static List<Lease> of(Envelope request) {
        if (request.kind() != Envelope.Kind.COMMAND
                || request.machine() != Machine.QUEUE
                || request.command().length > MOST_BYTES) {
            return List.of();
        }
        QueueCommand command;
        try {
            command = QueueOps.decodeCommand(request.command());
        } catch (WireException malformed) {
            return List.of();
        }
        List<Lease> leases = new ArrayList<>();
        for (QueueCommand operation :
                command instanceof QueueCommand.Transaction transaction ? transaction.operations() : List.of(command)) {
            if (operation instanceof QueueCommand.Acknowledge plain) {
                leases.add(plain.lease());
            } else if (operation instanceof QueueCommand.AcknowledgeWith withResult) {
                leases.add(withResult.lease());
            } else {
                return List.of();
            }
        }
        return leases;
    }
}
