package org.ftqueue.statemachine.queue.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query.ListQueues;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueuePage;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.api.Right;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.report.Sight;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.machine.Glob;
import org.ftqueue.statemachine.queue.state.BatchTable;
import org.ftqueue.statemachine.queue.state.DoneItems;
import org.ftqueue.statemachine.queue.state.FairSteps;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.view.Diagnoser.Words;
import org.pcollections.TreePMap;

/** Lists queues of a frozen state, a page at a time. */
public record QueueListing(
        NavigableMap<Integer, QueueView> queues,
        NavigableMap<Integer, QueueView> done,
        TreePMap<Label, Integer> ids,
        BatchTable batches,
        long stampNanos,
        long dayMillis,
        QueueLimits limits,
        ItemStore store,
        Traffic traffic,
        Permissions caller) {
    /** Most queues looked at for one page, so that a pattern that matches nothing costs no more than one that does. */
    private static final int MAX_EXAMINED = 10_000;

    /** Returns all queues as they are now, for a caller who gets pages with what it may read; later changes do not show. */
    public static QueueListing of(QueueTable queues, long stampNanos, Traffic traffic, Permissions caller) {
        return new QueueListing(
                queues.freeze(),
                queues.freezeDone(),
                queues.ids(),
                queues.batches(),
                stampNanos,
                queues.timeOfDay().millis(),
                queues.limits(),
                queues.store(),
                traffic,
                caller);
    }

    /** Returns the listed queues in a sight, by id. Takes a moment for each queue, unless those are all. */
    NavigableMap<Integer, QueueView> queuesIn(Sight sight) {
        if (sight.isAll() && QueueTable.relayIds(ids).findAny().isEmpty()) {
            return queues;
        }
        NavigableMap<Integer, QueueView> seen = new TreeMap<>();
        queues.values().stream()
                .filter(queue -> queue.isListed() && sight.shows(queue.label()))
                .forEach(queue -> seen.put(queue.id(), queue));
        return seen;
    }

    /** Returns the checkpoints of the relays, in the order of their queues' ids. */
    Stream<OutboxReport.Entry> checkpoints() {
        return QueueTable.relayIds(ids).sorted().map(queues::get).map(this::checkpoint);
    }

    OutboxReport.Entry checkpoint(QueueView queue) {
        OutboxReport.State state =
                queue.readyCount() == 1 && queue.itemCount() == 1 ? OutboxReport.State.READY : OutboxReport.State.BUSY;
        if (queue.itemCount() == 0) {
            state = OutboxReport.State.EMPTY;
        }
        return new OutboxReport.Entry(
                queue.label(),
                queue.id(),
                queue.pushed() - 1,
                queue.settings().paused() ? OutboxReport.State.PAUSED : state,
                readyMillis(queue.readySinceNanos()),
                queue.database().name(),
                queue.database().inMemory());
    }

    /** Returns the outcomes of a queue since its creation, with its done items. */
    QueueOutcomes outcomes(QueueView queue) {
        return queue.ledger().outcomes(DoneItems.countIn(done.get(-queue.id())));
    }

    QueuePage page(ListQueues list) {
        Found<QueueSummary> found = find(list, QueueListing::summary);
        return new QueuePage(found.rows(), found.lastId(), found.more());
    }

    QueueDetails.Page detailsPage(ListQueues list) {
        Found<QueueDetails> found = find(list, queue -> details(queue, Words.NONE));
        return new QueueDetails.Page(found.rows(), found.lastId(), found.more());
    }

    private record Found<T>(List<T> rows, int lastId, boolean more) {}

    private <T> Found<T> find(ListQueues list, Function<QueueView, T> row) {
        Glob glob = new Glob(list.glob());
        List<T> rows = new ArrayList<>();
        int examined = 0;
        int lastId = list.afterId();
        // A key above Integer.MAX_VALUE cannot be asked for; there is no queue after it either.
        if (list.afterId() == Integer.MAX_VALUE) {
            return new Found<>(rows, lastId, false);
        }
        for (QueueView queue : queues.tailMap(list.afterId() + 1).values()) {
            if (rows.size() == list.rows() || examined == MAX_EXAMINED) {
                return new Found<>(rows, lastId, true);
            }
            examined++;
            lastId = queue.id();
            if (queue.isListed() && glob.matches(queue.label().toString()) && caller.has(Right.READ, queue.label())) {
                rows.add(row.apply(queue));
            }
        }
        return new Found<>(rows, lastId, false);
    }

    private static QueueSummary summary(QueueView queue) {
        return new QueueSummary(
                queue.id(), queue.label(), queue.readyCount(), queue.bytes(), pushed(queue), queue.popped());
    }

    /** Relays of 0.10.0 derive the number of their checkpoint from this figure. */
    private static long pushed(QueueView queue) {
        long arrivals = queue.arrivals();
        return arrivals < queue.pushed() && queue.isOfRelay() ? queue.pushed() : arrivals;
    }

    /** The names of tasks and workers are only for a caller who may read the queue's items. */
    QueueDetails details(QueueView queue, Words words) {
        QueueTraffic seen = trafficOf(queue, words == Words.ALL);
        if (traffic.standstills().isUnused()) {
            return details(queue, seen);
        }
        Diagnosis diagnosis = new Diagnoser(this, queue, seen).diagnosis(details(queue, seen), words);
        return details(queue, seen.withDiagnosis(Optional.of(diagnosis)));
    }

    /** Returns the cause alone, which costs less. */
    Diagnoser.Verdict verdict(QueueView queue) {
        return new Diagnoser(this, queue, trafficOf(queue, false)).verdict();
    }

    private QueueTraffic trafficOf(QueueView queue, boolean withNames) {
        return traffic.of(queue.id(), queue.arrivals(), QueueCounts.poppedForRate(queue))
                .with(traffic.jobs(queue.id(), queue.balance(), withNames));
    }

    private QueueDetails details(QueueView queue, QueueTraffic seen) {
        return new QueueDetails(
                summary(queue),
                queue.tracked().leasedCount(),
                queue.tracked().delayedCount(),
                dead(queue),
                readyMillis(queue.readySinceNanos()),
                queue.options(),
                seen,
                queue.settings(),
                outcomes(queue),
                queue.turns() == null ? 0 : queue.turns().groupsWithItems(),
                FairSteps.unconvertedItems(queue),
                orphaned(queue),
                queue.heldGroups().size());
    }

    /** Dead letters in this queue that count in the {@link #dead} of no queue. Passes over their origins, and over no items. */
    private long orphaned(QueueView holder) {
        long orphaned = 0;
        for (Map.Entry<Label, Long> origin : holder.ledger().deadByOrigin().entrySet()) {
            Optional<Label> current = Optional.ofNullable(ids.get(origin.getKey()))
                    .map(queues::get)
                    .flatMap(QueueView::deadLetters);
            if (!current.equals(Optional.of(holder.label()))) {
                orphaned += origin.getValue();
            }
        }
        return orphaned;
    }

    /** Items in its dead-letter queue, without those that are known to come from other queues. */
    long dead(QueueView queue) {
        return queue.deadLetters()
                .filter(label -> !label.equals(queue.label()))
                .map(ids::get)
                .map(queues::get)
                .map(dead -> dead.itemCount() - dead.ledger().deadOfOthersThan(queue.label()))
                .orElse(0L);
    }

    /** @param sinceNanos as in {@link QueueView#readySinceNanos} */
    long readyMillis(long sinceNanos) {
        return sinceNanos == Long.MAX_VALUE
                ? 0
                : Math.max(0, TimeUnit.NANOSECONDS.toMillis(stampNanos - sinceNanos + traffic.sinceNanos(stampNanos)));
    }
}
