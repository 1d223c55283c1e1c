package org.ftqueue.outbox;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.ftqueue.env.Clock;

/** The queues whose oldest row the cluster has refused. Each waits for a pause that doubles. One thread writes; any thread reads. */
final class RefusedQueues {
    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Map<String, Refusal> byQueue = new ConcurrentHashMap<>();
    private final Clock clock;

    private record Refusal(RowKey row, String reason, boolean missing, long atNanos, long pauseNanos) {}

    RefusedQueues(Clock clock) {
        this.clock = clock;
    }

    /** Notes a refusal, and returns whether it is the first one of this row. */
    boolean add(OutboxTable.Row row, String reason, boolean queueIsMissing) {
        Refusal before = byQueue.get(row.queue());
        long pauseNanos = before == null ? FIRST_PAUSE_NANOS : Math.min(2 * before.pauseNanos(), LONGEST_PAUSE_NANOS);
        byQueue.put(row.queue(), new Refusal(row.key(), reason, queueIsMissing, clock.monotonicNanos(), pauseNanos));
        return before == null || !before.row().equals(row.key());
    }

    /** Returns whether this row was last refused for this reason. */
    boolean has(OutboxTable.Row row, String reason) {
        Refusal last = byQueue.get(row.queue());
        return last != null && last.row().equals(row.key()) && last.reason().equals(reason);
    }

    /** Returns a view; a queue that is removed from it no longer waits. */
    Set<String> queues() {
        return byQueue.keySet();
    }

    /** Returns the refused row of each queue whose pause has ended. */
    Map<String, RowKey> due() {
        return byQueue.entrySet().stream()
                .filter(each -> clock.monotonicNanos() - each.getValue().atNanos()
                        >= each.getValue().pauseNanos())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().row()));
    }

    Set<String> missing() {
        return byQueue.entrySet().stream()
                .filter(each -> each.getValue().missing())
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    Map<String, String> reasons() {
        Map<String, String> reasons = new TreeMap<>();
        byQueue.forEach(
                (queue, refusal) -> reasons.put(queue, "row " + refusal.row().id() + ": " + refusal.reason()));
        return reasons;
    }
}
