package org.ftqueue.wire.demand;

import java.util.List;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Machine;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.AcknowledgeAndKeep;
import org.ftqueue.api.QueueCommand.AcknowledgeUnkept;
import org.ftqueue.api.QueueCommand.AcknowledgeWith;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.TakeItems;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.CallOps;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.internal.wire.queue.TransactionOps;

/** Lets workers take items and give them back while the heap is full, without the reasons and names that would take memory. */
public final class FailureReasons {
    private FailureReasons() {}

    /** Returns the request without its reasons, results, progress and names of workers. The fingerprint stays, so a retry finds its answer. */
    public static Envelope without(Envelope request) {
        byte[] bytes = request.command();
        if (request.machine() != Machine.QUEUE
                || !(DeliveryOps.GIVE_BACK.begins(bytes)
                        || CallOps.GIVE_BACK_FORGETTING.begins(bytes)
                        || JobOps.ACK_WITH.begins(bytes)
                        || JobOps.ACK_AND_KEEP.begins(bytes)
                        || JobOps.CHECKPOINT.begins(bytes)
                        || DeliveryOps.TAKE_ITEMS.begins(bytes)
                        || DeliveryOps.TAKE_AHEAD.begins(bytes)
                        || SqsOps.RECEIVE.begins(bytes)
                        || TransactionOps.isTransaction(bytes))) {
            return request;
        }
        List<QueueCommand> steps;
        try {
            steps = QueueOps.steps(QueueOps.decodeCommand(bytes));
        } catch (WireException malformed) {
            return request;
        }
        if (steps.stream()
                .noneMatch(step -> step instanceof GiveBack
                        || step instanceof AcknowledgeWith
                        || step instanceof AcknowledgeAndKeep
                        || step instanceof Checkpoint
                        || step instanceof TakeItems
                        || step instanceof SqsCommands.SqsReceive)) {
            return request;
        }
        List<QueueCommand> bare = steps.stream().map(FailureReasons::without).toList();
        return request.withCommand(QueueOps.encode(
                TransactionOps.isTransaction(bytes) ? new QueueCommand.Transaction(bare) : bare.get(0)));
    }

    private static QueueCommand without(QueueCommand step) {
        if (step instanceof AcknowledgeWith ack) {
            return new AcknowledgeUnkept(ack.lease());
        } else if (step instanceof AcknowledgeAndKeep ack) {
            return new AcknowledgeUnkept(ack.lease(), true);
        } else if (step instanceof Checkpoint checkpoint && checkpoint.isProgress()) {
            return checkpoint.dropped();
        } else if (step instanceof TakeItems take) {
            return new TakeItems(take.take(), "", take.ahead());
        } else if (step instanceof SqsCommands.SqsReceive receive) {
            return new SqsCommands.SqsReceive(
                    receive.queue(),
                    receive.token(),
                    receive.count(),
                    receive.visibilitySeconds(),
                    "",
                    receive.halvings());
        }
        return step instanceof GiveBack back ? back.because("") : step;
    }
}
