package org.ftqueue.statemachine.queue.view;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.report.QueueOverview;
import org.ftqueue.report.QueueOverview.Others;
import org.ftqueue.report.QueueOverview.Ranked;
import org.ftqueue.report.RecentOutcomes;
import org.ftqueue.report.Sight;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.view.Diagnoser.Verdict;

/**
 * Tells the queues apart that matter most: up to a fifth of them for recent failures, and as many for being stuck, and a tenth for finishing most; of the rest, half for what they hold, and half for
 * how long an item has been ready. Passes over all queues, and over no items.
 */
public final class QueueRanking {
    private final QueueListing listing;
    private final int most;
    private final Sight sight;

    /** The queues in the sight, by id. */
    private final NavigableMap<Integer, QueueView> seen;

    /** By queue id; only queues in which something went wrong. */
    private final Map<Integer, RecentOutcomes> recent = new TreeMap<>();

    private final Set<Integer> forDeadLetters = new TreeSet<>();

    /** By queue id; only queues whose work has stood still for long. */
    private final Map<Integer, Verdict> stuck = new TreeMap<>();

    public QueueRanking(QueueListing listing, int most, Sight sight) {
        this.listing = listing;
        this.most = most;
        this.sight = sight;
        this.seen = listing.queuesIn(sight);
        Optional<OutcomeCounts> earlier = listing.traffic().earlierOutcomes();
        for (QueueView queue : seen.values()) {
            earlier.map(counts -> counts.until(queue))
                    .filter(found -> !found.equals(RecentOutcomes.NONE))
                    .ifPresent(found -> recent.put(queue.id(), found));
            if (queue.itemCount() > 0
                    || queue.heldGroups().size() > 0
                    || listing.batches().blockedCount(queue.label()) > 0) {
                Optional.of(listing.verdict(queue))
                        .filter(Verdict::isStuck)
                        .ifPresent(found -> stuck.put(queue.id(), found));
            }
            // One that names a further dead-letter queue is a stage of retries, and has workers.
            queue.deadLetters()
                    .map(listing.ids()::get)
                    .map(listing.queues()::get)
                    .filter(dead ->
                            dead.options().deadLetters().orElse(dead.label()).equals(dead.label()))
                    .ifPresent(dead -> forDeadLetters.add(dead.id()));
        }
    }

    public QueueOverview overview(FrozenTotals totals) {
        TreeSet<Integer> chosen = chosen();
        List<Ranked> queues = chosen.stream()
                .map(listing.queues()::get)
                .map(queue -> new Ranked(
                        listing.details(queue, Diagnoser.Words.PUBLIC),
                        recentOf(queue),
                        forDeadLetters.contains(queue.id()),
                        GroupAges.of(queue, listing)))
                .toList();
        QueueSums sums =
                sight.isAll() ? QueueSums.ofAll(listing, totals) : QueueSums.of(seen.values(), sight, listing, totals);
        int waiting = queues.stream()
                .mapToInt(queue -> queue.details().traffic().waiting())
                .sum();
        // Somebody may have begun to wait in between.
        Others others = others(chosen, Math.max(0, sums.traffic().waiting() - waiting));
        return new QueueOverview(
                queues,
                others,
                sums.pushed(),
                sums.popped(),
                sums.traffic(),
                sums.jobs(),
                standstillsOfOthers(chosen),
                stuck.size(),
                listing.checkpoints()
                        .filter(each -> sight.shows(each.label()))
                        .sorted(Comparator.comparing(each -> !each.lacksRelay()))
                        .limit(most)
                        .toList());
    }

    private Map<String, Long> standstillsOfOthers(Set<Integer> chosen) {
        Map<String, Long> longest = new TreeMap<>();
        stuck.forEach((id, verdict) -> {
            if (!chosen.contains(id)) {
                longest.merge(verdict.cause().word(), verdict.stillMillis(), Math::max);
            }
        });
        return longest;
    }

    /** The causes take turns, so that many queues without a worker do not hide one that fails. */
    private void addStuck(TreeSet<Integer> chosen) {
        Map<Cause, PriorityQueue<Map.Entry<Integer, Verdict>>> byCause = new TreeMap<>();
        Comparator<Map.Entry<Integer, Verdict>> longest = Map.Entry.<Integer, Verdict>comparingByValue(
                        Comparator.comparingLong(verdict -> -verdict.stillMillis() / Diagnosis.STUCK_MILLIS))
                .thenComparing(Map.Entry.comparingByKey());
        for (Map.Entry<Integer, Verdict> queue : stuck.entrySet()) {
            byCause.computeIfAbsent(queue.getValue().cause(), cause -> new PriorityQueue<>(longest))
                    .add(queue);
        }
        int left = Math.min(most / 5, stuck.size());
        while (left > 0) {
            for (PriorityQueue<Map.Entry<Integer, Verdict>> queues : byCause.values()) {
                if (left > 0 && !queues.isEmpty()) {
                    chosen.add(queues.remove().getKey());
                    left--;
                }
            }
        }
    }

    private RecentOutcomes recentOf(QueueView queue) {
        return recent.getOrDefault(queue.id(), RecentOutcomes.NONE);
    }

    private TreeSet<Integer> chosen() {
        if (seen.size() <= most) {
            return new TreeSet<>(seen.keySet());
        }
        TreeSet<Integer> chosen = new TreeSet<>();
        addWorst(RecentOutcomes::failureRatio, chosen);
        addWorst(found -> (double) (found.deadLettered() + found.dropped()), chosen);
        addStuck(chosen);
        addBusiest(chosen);
        int rest = most - chosen.size();
        addFirst(rest - rest / 2, Comparator.comparingLong(QueueView::itemCount), chosen);
        addFirst(rest / 2, Comparator.comparingLong(this::sinceNanos).reversed(), chosen);
        return chosen;
    }

    /** A queue whose workers keep up holds no more than an idle one. */
    private void addBusiest(TreeSet<Integer> chosen) {
        listing.traffic()
                .earlierOutcomes()
                .ifPresent(earlier -> seen.values().stream()
                        .filter(queue -> earlier.acknowledgedUntil(queue) > 0)
                        .sorted(Comparator.comparingLong(earlier::acknowledgedUntil)
                                .reversed())
                        .limit(most / 10)
                        .forEach(queue -> chosen.add(queue.id())));
    }

    private void addWorst(ToDoubleFunction<RecentOutcomes> figure, TreeSet<Integer> chosen) {
        recent.entrySet().stream()
                .filter(queue -> figure.applyAsDouble(queue.getValue()) > 0)
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparingDouble(figure).reversed()))
                .limit(most / 10)
                .forEach(queue -> chosen.add(queue.getKey()));
    }

    /** Of equal queues the earlier ones, so that those that are shown stay the same while little happens. */
    private void addFirst(int count, Comparator<QueueView> order, TreeSet<Integer> chosen) {
        PriorityQueue<QueueView> kept = new PriorityQueue<>(
                order.thenComparing(Comparator.comparingInt(QueueView::id).reversed()));
        for (QueueView queue : seen.values()) {
            if (kept.size() < count || (count > 0 && order.compare(queue, kept.element()) > 0)) {
                kept.add(queue);
            }
            if (kept.size() > count) {
                kept.poll();
            }
        }
        kept.forEach(queue -> chosen.add(queue.id()));
    }

    /** Dead letters wait for a person; for long, as a rule. */
    private long sinceNanos(QueueView queue) {
        return forDeadLetters.contains(queue.id()) ? Long.MAX_VALUE : queue.readySinceNanos();
    }

    private Others others(TreeSet<Integer> chosen, int waiting) {
        int count = 0;
        long ready = 0;
        long leased = 0;
        long delayed = 0;
        long dead = 0;
        RecentOutcomes theirs = RecentOutcomes.NONE;
        long sinceNanos = Long.MAX_VALUE;
        for (QueueView queue : seen.values()) {
            if (!chosen.contains(queue.id())) {
                count++;
                ready += queue.readyCount();
                leased += queue.tracked().leasedCount();
                delayed += queue.tracked().delayedCount();
                dead += listing.dead(queue);
                theirs = theirs.and(recentOf(queue));
                sinceNanos = Math.min(sinceNanos, sinceNanos(queue));
            }
        }
        return new Others(count, ready, leased, delayed, dead, listing.readyMillis(sinceNanos), waiting, theirs);
    }
}
