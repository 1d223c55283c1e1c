package org.ftqueue.edge;

import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.wire.AccessCodec;
import org.ftqueue.wire.WireException;
import org.ftqueue.wire.queue.QueueOps;

/** The commands that leave a line in the audit log: those that change rights, or remove or stop many items at once. */
final class AuditedCommands {
    /** By {@link OperationName}. None of them can be a step of a transaction. */
    static final Set<String> OF_QUEUES = Set.of(
            "purge",
            "destroy",
            "pause",
            "resume",
            "purge-group",
            "pause-group",
            "resume-group",
            "skip-lost",
            "set-limits",
            "sqs-clear",
            "remove-schedule",
            "remove-batch");

    private AuditedCommands() {}

    /** Returns the text for a request that was not rejected; empty if it is not audited. It has no items and no secrets. */
    static Optional<String> line(String operation, Envelope request, Outcome outcome) {
        boolean access = request.machine() == Machine.ACCESS;
        if (request.kind() != Envelope.Kind.COMMAND || !(access || OF_QUEUES.contains(operation))) {
            return Optional.empty();
        }
        try {
            Optional<String> text = access
                    ? Optional.of("access: " + AccessCodec.decodeCommand(request.command()))
                    : text(QueueOps.decodeCommand(request.command()));
            return outcome instanceof Outcome.Applied ? text : text.map(line -> line + " (outcome unknown)");
        } catch (WireException unreadable) {
            // A leader of a later version may know more fields.
            return Optional.of(operation + " (unreadable for this node)");
        }
    }

    /** The purge of a group has many steps, and one line. The only payload of a group's command is its name. */
    private static Optional<String> text(QueueCommand command) {
        return command instanceof PurgeGroup purge && purge.end() != GroupStep.FIRST
                ? Optional.empty()
                : Optional.of(QueueOps.describe(command, command instanceof GroupCommand));
    }
}
