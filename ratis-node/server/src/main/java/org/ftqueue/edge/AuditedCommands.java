package org.ftqueue.edge;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.IfUnchanged;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Seen;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.internal.wire.queue.SqsOps;

/** The commands that leave a line in the audit log: those that change rights or settings, or repair, move, delete or stop items. */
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
            "pause-schedule",
            "resume-schedule",
            "remove-batch",
            "close-batch-always",
            "delete",
            "cancel",
            "retry",
            "move",
            "move-group",
            "sqs-start-move",
            "sqs-cancel-move",
            "repair",
            "if-unchanged",
            "configure",
            "set-options",
            "set-group",
            "unset-group",
            "add-schedule",
            "sqs-set-queue");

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
                    : text(QueueOps.steps(QueueOps.decodeCommand(request.command()))
                            .get(0));
            return text.map(line -> line
                    + (outcome instanceof Outcome.Applied applied
                            ? leftAlone(request, applied.reply()) + deleted(request, applied)
                            : " (outcome unknown)"));
        } catch (WireException unreadable) {
            // A leader of a later version may know more fields.
            return Optional.of(operation + " (unreadable for this node)");
        }
    }

    /** The purge or move of a group has many steps, and one line. The only payload of a group's command is its name. */
    private static Optional<String> text(QueueCommand command) {
        return (command instanceof PurgeGroup purge && purge.end() != GroupStep.FIRST)
                        || (command instanceof GroupCommand.MoveGroup move && move.end() != GroupStep.FIRST)
                ? Optional.empty()
                : Optional.of(QueueOps.describe(
                        command,
                        command instanceof GroupCommand
                                || command instanceof QueueCommand.SetGroup
                                || command instanceof QueueCommand.UnsetGroup));
    }

    /** Returns the end of the line of a purge or destruction, with what is needed to undo it; empty for other commands. */
    private static String deleted(Envelope request, Outcome.Applied applied) {
        if (request.machine() != Machine.QUEUE) {
            return "";
        }
        String entry = "; log entry " + applied.position().index();
        if (ManagementOps.PURGE.begins(request.command()) || ManagementOps.DESTROY.begins(request.command())) {
            return "; items deleted: " + QueueReplies.decodeNumber(applied.reply()) + entry;
        }
        // Its reply has no count.
        return SqsOps.CLEAR.begins(request.command()) ? entry : "";
    }

    /** Returns the end of a line, with the jobs that had changed since they were seen; empty if there are none. */
    private static String leftAlone(Envelope request, byte[] reply) {
        if (request.machine() != Machine.QUEUE) {
            return "";
        }
        QueueCommand command = QueueOps.decodeCommand(request.command());
        if (command instanceof Repair repair) {
            return leftAlone(repair.ids(), ItemOps.REPAIR.decodeReply(reply), Repair.Verdict.CHANGED::equals);
        }
        return command instanceof IfUnchanged guarded && guarded.seen() instanceof Seen.Jobs jobs
                ? leftAlone(jobs.ids(), ItemCodec.decodeStates(reply), Optional::isPresent)
                : "";
    }

    private static <T> String leftAlone(List<ItemId> ids, List<T> answers, Predicate<T> reached) {
        String left = IntStream.range(0, ids.size())
                .filter(i -> !reached.test(answers.get(i)))
                .mapToObj(i -> " " + ids.get(i))
                .collect(Collectors.joining());
        return left.isEmpty() ? "" : "; left alone:" + left;
    }
}
