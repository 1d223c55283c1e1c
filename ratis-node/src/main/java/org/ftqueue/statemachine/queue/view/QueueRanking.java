package org.ftqueue.statemachine.queue.view;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeSet;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOverview;
import org.ftqueue.api.QueueOverview.Others;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.statemachine.queue.state.QueueView;

/**
 * Tells the queues apart that matter most: half of them for what they hold, half for how long an item has been ready. Passes over
 * all queues, and over no items.
 */
public record QueueRanking(QueueListing listing, int most) {

    public QueueOverview overview(long pushed, long popped) {
        TreeSet<Integer> chosen = chosen();
        List<QueueDetails> queues =
                chosen.stream().map(listing.queues()::get).map(listing::details).toList();
        QueueTraffic traffic = listing.traffic().ofAll(pushed, popped);
        int waiting =
                queues.stream().mapToInt(queue -> queue.traffic().waiting()).sum();
        // Somebody may have begun to wait in between.
        Others others = others(chosen, Math.max(0, traffic.waiting() - waiting));
        return new QueueOverview(queues, others, pushed, popped, traffic);
    }

    private TreeSet<Integer> chosen() {
        if (listing.queues().size() <= most) {
            return new TreeSet<>(listing.queues().keySet());
        }
        TreeSet<Integer> chosen = new TreeSet<>();
        addFirst(most - most / 2, Comparator.comparingLong(QueueView::itemCount), chosen);
        addFirst(most / 2, Comparator.comparingLong(QueueRanking::sinceNanos).reversed(), chosen);
        return chosen;
    }

    /** Of equal queues the earlier ones, so that those that are shown stay the same while little happens. */
    private void addFirst(int count, Comparator<QueueView> order, TreeSet<Integer> chosen) {
        PriorityQueue<QueueView> kept = new PriorityQueue<>(
                order.thenComparing(Comparator.comparingInt(QueueView::id).reversed()));
        for (QueueView queue : listing.queues().values()) {
            kept.add(queue);
            if (kept.size() > count) {
                kept.poll();
            }
        }
        kept.forEach(queue -> chosen.add(queue.id()));
    }

    /** Dead letters wait for a person; for long, as a rule. */
    private static long sinceNanos(QueueView queue) {
        boolean forDeadLetters = queue.options().deadLetters().equals(Optional.of(queue.label()));
        return forDeadLetters ? Long.MAX_VALUE : queue.readySinceNanos();
    }

    private Others others(TreeSet<Integer> chosen, int waiting) {
        int count = 0;
        long ready = 0;
        long leased = 0;
        long delayed = 0;
        long dead = 0;
        long sinceNanos = Long.MAX_VALUE;
        for (QueueView queue : listing.queues().values()) {
            if (!chosen.contains(queue.id())) {
                count++;
                ready += queue.readyCount();
                leased += queue.tracked().leasedCount();
                delayed += queue.tracked().delayedCount();
                dead += listing.dead(queue);
                sinceNanos = Math.min(sinceNanos, sinceNanos(queue));
            }
        }
        return new Others(count, ready, leased, delayed, dead, listing.readyMillis(sinceNanos), waiting);
    }
}
