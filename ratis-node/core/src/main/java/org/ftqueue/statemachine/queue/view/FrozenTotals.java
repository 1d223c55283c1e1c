package org.ftqueue.statemachine.queue.view;

import java.util.Collection;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.report.JobFigures;
import org.ftqueue.schedule.StoredSchedule;
import org.ftqueue.statemachine.queue.state.BatchTable;
import org.ftqueue.statemachine.queue.state.DoneItems;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.Totals;

/**
 * The {@link Totals}, schedules and batches of one moment. Any thread may evaluate them.
 *
 * @param outcomes without the done items
 */
public record FrozenTotals(
        long pushed,
        long popped,
        QueueOutcomes outcomes,
        long uncountedReturns,
        Collection<StoredSchedule> schedules,
        BatchTable batches) {
    /** Takes them in constant time, while the state does not change. */
    public static FrozenTotals of(QueueTable queues, Collection<StoredSchedule> schedules) {
        Totals totals = queues.totals();
        return new FrozenTotals(
                totals.pushed(),
                totals.popped(),
                totals.outcomes(0),
                totals.uncountedReturns(),
                schedules,
                queues.batches());
    }

    /** Returns the popped items without those that became dead letters. */
    public long poppedForRate() {
        return popped - outcomes.deadLettered();
    }

    /** Returns the figures, with the items in these queues of done items. */
    JobFigures jobs(Collection<QueueView> done) {
        long kept = done.stream().mapToLong(DoneItems::countIn).sum();
        long failing = schedules.stream().filter(StoredSchedule::isFailing).count();
        return new JobFigures(
                new QueueOutcomes(
                        outcomes.acknowledged(),
                        outcomes.failed(),
                        outcomes.deadLettered(),
                        outcomes.dropped(),
                        kept,
                        outcomes.doneEvicted(),
                        outcomes.cancelled()),
                uncountedReturns,
                failing,
                batches.unfinishedCount(),
                batches.blockedCount());
    }
}
