package org.ftqueue.internal.worker;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.worker.WorkerHistory.Delivery;

/**
 * What must hold for each job at the end of a {@link WorkerSimulation}. Adds each violation to the history.
 *
 * @param arrived the items that have reached any target
 * @param corrections as {@link SimulatedWorkers#corrections}
 */
record WorkerChecks(
        WorkerSimulation.Conditions conditions, WorkerHistory history, List<String> arrived, Set<String> corrections) {

    /** @param left the job in its queue or among the dead letters; empty if it is done or cancelled */
    void check(RandomJob job, Optional<QueuedItem> left, boolean cancelled) {
        boolean done = left.isEmpty() && !cancelled;
        List<Delivery> deliveries = history.deliveries().stream()
                .filter(each -> each.script().equals(job.script()))
                .toList();
        require(!done || !job.neverSucceeds(), job, "is done, although its handler always fails");
        left.ifPresent(item -> checkLeft(job, item));
        checkResults(job, done);
        checkEffects(job, deliveries, done);
        deliveries.forEach(each -> checkEnds(job, each));
        long reports =
                deliveries.stream().filter(each -> each.ends().contains("done")).count();
        require(reports <= (done ? 1 : 0), job, "is reported as done more often than it was acknowledged");
        require(
                left.isPresent()
                        || deliveries.stream().noneMatch(each -> each.ends().contains("dead")),
                job,
                "was reported as dead, and is no dead letter");
    }

    private void checkLeft(RandomJob job, QueuedItem left) {
        if (left.state() == ItemState.DEAD) {
            boolean usedUp = conditions.maxDeliveries() > 0 && left.deliveries() >= conditions.maxDeliveries();
            require(usedUp || job.trouble().equals("reject"), job, "is dead too early");
        } else {
            require(false, job, "is stuck in the state " + left.state());
        }
    }

    private void checkResults(RandomJob job, boolean done) {
        job.pages().forEach(text -> requireArrivals(job, text, done ? 1 : 0, 1));
        job.last().forEach(text -> requireArrivals(job, text, done ? 1 : 0, done ? 1 : 0));
    }

    /** A push of once is a row of the outbox, whose relay is outside the simulation. */
    private void checkEffects(RandomJob job, List<Delivery> deliveries, boolean done) {
        List<String> committed =
                deliveries.stream().flatMap(each -> each.effects().stream()).toList();
        require(Set.copyOf(committed).size() == committed.size(), job, "has committed an effect twice");
        require(!done || committed.containsAll(job.effects()), job, "is done without an effect");
        committed.forEach(text -> requireArrivals(job, text, 0, 1));
    }

    private void checkEnds(RandomJob job, Delivery delivery) {
        List<String> ends = delivery.ends();
        boolean corrected = ends.size() == 2
                && Set.of("failed", "returned").contains(ends.get(0))
                && corrections.contains(ends.get(1));
        require(ends.size() == 1 || corrected, job, "has the ends " + ends + " in delivery " + delivery.lease());
        // If the cluster refuses to take a job back, its lease expires, and the listener hears of a failure.
        require(
                job.mayFail(delivery.isFirst())
                        || ends.contains("unsettled")
                        || !(ends.contains("failed") || ends.contains("dead")),
                job,
                "has failed without a cause in delivery " + delivery.lease());
        require(
                !conditions.isCalm() || !ends.contains("lost") || (job.isDeaf() && delivery.isFirst()),
                job,
                "has lost the lease " + delivery.lease() + " without an outage");
    }

    private void requireArrivals(RandomJob job, String text, int least, int most) {
        int count = Collections.frequency(arrived, text);
        require(least <= count && count <= most, job, "has pushed " + text + " " + count + " times");
    }

    private void require(boolean holds, RandomJob job, String otherwise) {
        if (!holds) {
            history.violated("job " + job.name() + " " + otherwise);
        }
    }
}
