package org.ftqueue.statemachine;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Machine;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.QueueOps;

/** Tells which queues a request will probably give a ready item. A wrong guess costs an empty take, or a second entry. */
final class PushedQueues {
    /** Decoding copies the items. */
    private static final int MOST_BYTES = 16 << 10;

    private static final int MOST_QUEUES = 8;

    private PushedQueues() {}

    /** Returns each such queue once; none for a long or malformed request. */
    static List<QueueRef> of(Envelope request) {
        if (request.kind() != Envelope.Kind.COMMAND
                || request.machine() != Machine.QUEUE
                || request.command().length > MOST_BYTES
                || request.isAcknowledgement()) {
            return List.of();
        }
        List<QueueRef> queues = new ArrayList<>();
        try {
            collect(QueueOps.decodeCommand(request.command()), queues);
        } catch (WireException malformed) {
            return List.of();
        }
        return queues;
    }

    private static void collect(QueueCommand command, List<QueueRef> queues) {
        if (command instanceof QueueCommand.Transaction transaction) {
            transaction.operations().forEach(operation -> collect(operation, queues));
        } else if (command instanceof QueueCommand.PushForIds forIds) {
            collect(forIds.push(), queues);
        } else if (command instanceof JobCommand.RememberedPush remembered) {
            collect(remembered.push(), queues);
        } else if (command instanceof SqsCommands.PushJobs push) {
            push.jobs().forEach(job -> collect(job, queues));
        } else if (command instanceof SqsCommands.SqsSend send) {
            queues.add(QueueRef.of(send.queue()));
        } else if (command instanceof QueueCommand.Push push
                && push.options().delayMillis() == 0
                && push.options().dueAt().isEmpty()
                && queues.size() < MOST_QUEUES
                && !queues.contains(push.queue())) {
            queues.add(push.queue());
        }
    }
}
