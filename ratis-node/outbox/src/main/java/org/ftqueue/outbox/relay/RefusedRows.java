package org.ftqueue.outbox.relay;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.Clock;

/** The queues, or the groups, whose oldest row the cluster has refused. Each waits for a pause that doubles. One thread writes; any thread reads. */
final class RefusedRows {
    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int RETRIES_OF_A_ROUND = 20;

    private final Map<String, Refusal> byName = new ConcurrentHashMap<>();
    private final Clock clock;

    private record Refusal(RowKey row, String reason, Reason code, long atNanos, long pauseNanos) {}

    RefusedRows(Clock clock) {
        this.clock = clock;
    }

    /** Notes a refusal, and returns whether it is the first one of this row. */
    boolean add(String name, OutboxTable.Row row, String reason, Reason code) {
        Refusal before = byName.get(name);
        long pauseNanos = before == null ? FIRST_PAUSE_NANOS : Math.min(2 * before.pauseNanos(), LONGEST_PAUSE_NANOS);
        byName.put(name, new Refusal(row.key(), reason, code, clock.monotonicNanos(), pauseNanos));
        return before == null || !before.row().equals(row.key());
    }

    /** Returns whether this row was last refused for this reason. */
    boolean has(String name, OutboxTable.Row row, String reason) {
        Refusal last = byName.get(name);
        return last != null && last.row().equals(row.key()) && last.reason().equals(reason);
    }

    /** Returns whether this name waits for this row. */
    boolean waitsFor(String name, OutboxTable.Row row) {
        Refusal last = byName.get(name);
        return last != null && last.row().equals(row.key());
    }

    /** Returns whether an older row of this row's queue is refused. */
    boolean holdsBack(OutboxTable.Row row) {
        Refusal refusal = byName.get(row.queue());
        return refusal != null && refusal.row().id() < row.key().id();
    }

    /** Ends the wait of this row's queue, if it waits for this row. */
    void removeIfItIs(OutboxTable.Row row) {
        byName.computeIfPresent(row.queue(), (queue, refusal) -> refusal.row().equals(row.key()) ? null : refusal);
    }

    /** Returns a view; a name that is removed from it no longer waits. */
    Set<String> names() {
        return byName.keySet();
    }

    /** Returns the refused rows of a few names whose pause has ended. They take turns, so that new rows wait for no more than these. */
    Map<String, RowKey> due() {
        long nowNanos = clock.monotonicNanos();
        return byName.entrySet().stream()
                .filter(each ->
                        nowNanos - each.getValue().atNanos() >= each.getValue().pauseNanos())
                .sorted(Comparator.comparingLong(
                        each -> each.getValue().atNanos() + each.getValue().pauseNanos() - nowNanos))
                .limit(RETRIES_OF_A_ROUND)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().row()));
    }

    /** Lets this name wait for another pause, since its row cannot be tried now. */
    void postpone(String name) {
        byName.computeIfPresent(
                name,
                (same, last) ->
                        new Refusal(last.row(), last.reason(), last.code(), clock.monotonicNanos(), last.pauseNanos()));
    }

    List<RowKey> rows() {
        return byName.values().stream().map(Refusal::row).toList();
    }

    /** Returns the names that were last refused with this code. */
    Set<String> refusedWith(Reason code) {
        return byName.entrySet().stream()
                .filter(each -> each.getValue().code() == code)
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    Map<String, String> reasons() {
        Map<String, String> reasons = new TreeMap<>();
        byName.forEach(
                (name, refusal) -> reasons.put(name, "row " + refusal.row().id() + ": " + refusal.reason()));
        return reasons;
    }
}
