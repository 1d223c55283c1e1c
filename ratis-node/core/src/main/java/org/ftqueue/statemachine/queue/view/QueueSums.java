package org.ftqueue.statemachine.queue.view;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.report.JobFigures;
import org.ftqueue.report.Sight;
import org.ftqueue.statemachine.queue.state.QueueView;

/** The figures of several queues together, as {@link org.ftqueue.report.QueueOverview} has them. */
record QueueSums(long pushed, long popped, QueueTraffic traffic, JobFigures jobs) {
    /** Returns the totals that the node keeps for all queues. */
    static QueueSums ofAll(QueueListing listing, FrozenTotals totals) {
        return new QueueSums(
                totals.pushed(),
                totals.popped(),
                listing.traffic().ofAll(totals.pushed(), totals.poppedForRate()),
                totals.jobs(listing.done().values()));
    }

    /** Adds up the queues in a sight. The counts begin at the creation of each queue. */
    static QueueSums of(Collection<QueueView> seen, Sight sight, QueueListing listing, FrozenTotals totals) {
        List<QueueTraffic> traffic = seen.stream()
                .map(queue -> listing.traffic().of(queue.id(), queue.arrivals(), QueueCounts.poppedForRate(queue)))
                .toList();
        List<BatchInfo.State> batches = totals.batches()
                .unfinished()
                .filter(batch -> sight.shows(batch.queue()))
                .map(batch -> batch.state())
                .toList();
        long failing = totals.schedules().stream()
                .filter(schedule -> schedule.isFailing()
                        && sight.shows(schedule.definition().queue()))
                .count();
        return new QueueSums(
                sum(seen, QueueView::arrivals),
                sum(seen, QueueView::popped),
                new QueueTraffic(
                        traffic.stream().mapToInt(QueueTraffic::waiting).sum(),
                        rate(traffic, QueueTraffic::pushesPerSecond),
                        rate(traffic, QueueTraffic::popsPerSecond)),
                new JobFigures(
                        outcomes(seen.stream().map(listing::outcomes).toList()),
                        failing,
                        batches.size(),
                        Collections.frequency(batches, BatchInfo.State.BLOCKED)));
    }

    private static QueueOutcomes outcomes(List<QueueOutcomes> each) {
        return new QueueOutcomes(
                sum(each, QueueOutcomes::acknowledged),
                sum(each, QueueOutcomes::failed),
                sum(each, QueueOutcomes::deadLettered),
                sum(each, QueueOutcomes::dropped),
                sum(each, QueueOutcomes::done),
                sum(each, QueueOutcomes::doneEvicted),
                sum(each, QueueOutcomes::cancelled));
    }

    private static <T> long sum(Collection<T> each, ToLongFunction<T> figure) {
        return each.stream().mapToLong(figure).sum();
    }

    private static OptionalDouble rate(List<QueueTraffic> each, Function<QueueTraffic, OptionalDouble> rate) {
        return each.stream().map(rate).flatMapToDouble(OptionalDouble::stream).reduce(Double::sum);
    }
}
