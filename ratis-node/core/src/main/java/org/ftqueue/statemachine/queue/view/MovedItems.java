package org.ftqueue.statemachine.queue.view;

import java.util.List;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.report.RejectionHints;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.command.Result;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;

/** Tells a moved item from one that has ended, for a status. It does not name the queue, which the caller may have no right to know. */
record MovedItems(List<QueueView> targets) {
    static final MovedItems NONE = new MovedItems(List.of());

    /** Must be called while applying, after the queues were frozen. */
    static MovedItems of(QueueTable queues) {
        return queues.follows(LevelRule.STATUS_REPORTS_MOVE) ? new MovedItems(queues.moveTargets()) : NONE;
    }

    /** Returns the rejection, with the hint of {@link RejectionDetail.Moved} if a queue has the item. Any thread; may wait for the disk. */
    RejectedException explain(Result.Rejected absent, ItemId id, ColdReader reader) {
        boolean moved = targets.stream()
                .map(target -> reader.find(target, id))
                .anyMatch(item -> item != null && item.extras().id() != null);
        return new RejectedException(absent.reason(), moved ? RejectionHints.moved(id) : absent.hint());
    }
}
