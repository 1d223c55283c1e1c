package org.ftqueue.ordering.raft;

import java.util.List;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.wire.WireException;
import org.ftqueue.wire.queue.QueueOps;

/** Lets workers give items back while the heap is full: the items matter more than the reasons, which would take memory. */
final class FailureReasons {
    private FailureReasons() {}

    /** Returns the request without the reasons of its failures. The fingerprint stays, so a retry finds the first answer. */
    static Envelope without(Envelope request) {
        byte[] bytes = request.command();
        if (request.machine() != Machine.QUEUE
                || !(QueueOps.GIVE_BACK.begins(bytes) || QueueOps.TRANSACTION.begins(bytes))) {
            return request;
        }
        List<QueueCommand> steps;
        try {
            steps = QueueOps.steps(QueueOps.decodeCommand(bytes));
        } catch (WireException malformed) {
            return request;
        }
        if (steps.stream().noneMatch(GiveBack.class::isInstance)) {
            return request;
        }
        List<QueueCommand> bare = steps.stream().map(FailureReasons::without).toList();
        return new Envelope(
                request.kind(),
                request.machine(),
                request.session(),
                request.number(),
                request.acknowledgedThrough(),
                request.fingerprint(),
                QueueOps.encode(QueueOps.TRANSACTION.begins(bytes) ? new QueueCommand.Transaction(bare) : bare.get(0)),
                request.caller());
    }

    private static QueueCommand without(QueueCommand step) {
        return step instanceof GiveBack back ? new GiveBack(back.lease(), back.how(), back.delayMillis(), "") : step;
    }
}
