package org.ftqueue.statemachine.queue;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.statemachine.queue.items.ElapsedTime;
import org.ftqueue.statemachine.queue.items.Pace;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.state.Batch;
import org.ftqueue.statemachine.queue.state.BatchTable;
import org.ftqueue.statemachine.queue.state.Bookkeeping;
import org.ftqueue.statemachine.queue.state.Departure;
import org.ftqueue.statemachine.queue.state.NumberJump;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.Timer;
import org.ftqueue.statemachine.queue.view.QueueContents;

/** The queues of a state that was read from a backup, and that no log drives yet. Used by one thread. */
public final class RestoredQueues {
    private final QueueTable queues;
    private final Bookkeeping bookkeeping;
    private final long nowNanos;

    RestoredQueues(QueueTable queues, Bookkeeping bookkeeping, long nowNanos) {
        this.bookkeeping = bookkeeping;
        this.nowNanos = nowNanos;
        this.queues = queues;
    }

    /** Returns the cluster's time of day at the last entry; empty below level 3, whose entries have none. */
    public Optional<Instant> timeOfDay() {
        long millis = queues.timeOfDay().millis();
        return millis == TimeOfDay.UNKNOWN ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
    }

    /** Returns the outage that a cluster counts if it starts from this state at this time; zero below level 9. */
    public Duration outageUntil(Instant start) {
        ElapsedTime before = queues.elapsed();
        return Duration.ofMillis(before.after(nowNanos, start.toEpochMilli()).outageMillis() - before.outageMillis());
    }

    /** Returns the labels of the paused queues, in the order of their ids. */
    public List<Label> paused() {
        return queues.freeze().values().stream()
                .filter(queue -> queue.isListed() && queue.settings().paused())
                .map(QueueView::label)
                .toList();
    }

    /** Returns whether relays have checkpoints that only {@code ftq outbox adopt --restored} lets them use. */
    public boolean needsAdoption() {
        return queues.ofRelays().stream().anyMatch(queue -> !queue.isListed());
    }

    /** Notes the log's era before a raise. In a cluster that was restored before, the first ids then differ from the numbers of lost items. */
    public void noteEra(long logEra, int tag) {
        queues.idEra().entryBegins(logEra, tag);
    }

    /** Pauses every queue. */
    public void pauseAll() {
        for (int id : queues.ids().values()) {
            Queue queue = queues.write(id);
            queue.setSettings(queue.settings().withPaused(true));
        }
    }

    /**
     * Lets waiting jobs keep their unique keys in the new cluster. A key counts only in the era of its job's id, so that era continues,
     * and the numbers jump now. Correct only if the state has every confirmed request.
     */
    public void keepUniqueKeys(long logEra, int random) {
        if (queues.idEra().continueAfter(logEra)) {
            queues.skipNumbers(new NumberJump(random));
        }
    }

    /** Returns the labels of the queues in which jobs wait with unique keys. */
    public List<Label> withUniqueKeys() {
        return queues.freeze().values().stream()
                .filter(queue -> queue.ledger().uniqueKeys().size() > 0)
                .map(QueueView::label)
                .toList();
    }

    /** Returns the jobs of a queue; empty if there is no such queue. */
    public Optional<QueueContents> contents(Label label) {
        return Optional.ofNullable(queues.read(QueueRef.of(label)))
                .map(queue -> new QueueContents(queues, queue, nowNanos));
    }

    /**
     * Purges and pauses a queue that exists. Returns the names of the batches that count some of its jobs as failed now.
     *
     * @param failed the timers that have thrown in this queue; their push keys, done items or SQS tasks go too
     */
    public List<Label> empty(Label label, Set<Timer> failed) {
        BatchTable before = queues.batches();
        bookkeeping.beginCommand();
        Queue queue = queues.write(queues.existing(QueueRef.of(label)));
        queue.removeAll(Departure.PURGED);
        queue.setSettings(queue.settings().withPaused(true));
        queue.setPace(Pace.FREE);
        while (failed.contains(Timer.KEY) && queue.keys().size() > 0) {
            queue.forgetFirstKey();
        }
        if (failed.contains(Timer.SQS) && queue.sqs().isUsed()) {
            queue.setSqs(queue.sqs().withoutProgress());
        }
        if (failed.contains(Timer.DONE)) {
            queues.write(-queue.id()).removeAll(Departure.PURGED);
        }
        bookkeeping.afterChange();
        return before.after(Optional.empty())
                .filter(batch -> !batch.equals(queues.batches().get(batch.name())))
                .map(Batch::name)
                .toList();
    }

    /** Returns the jobs that time ends also in a paused queue, the soonest first, if the cluster starts at this time. Passes over all tracked items. */
    public List<EndingJobs> endingJobs(Instant start) {
        ElapsedTime elapsed = queues.elapsed().after(nowNanos, start.toEpochMilli());
        long dayNanos = queues.timeOfDay().nanos() + outageUntil(start).toNanos();
        return queues.freeze().values().stream()
                .flatMap(queue -> EndingJobs.in(queue, nowNanos, dayNanos, elapsed))
                .sorted(Comparator.comparing(EndingJobs::firstAfter))
                .toList();
    }
}
