package org.ftqueue.outbox.relay;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.outbox.relay.OutboxTable.Held;

/**
 * Chooses which of the rows that were refused for their batches are tried again. There can be any number of them, so they are marked in
 * the table, and take turns a page at a time. For one thread, except {@link #reasons} and {@link #denied}.
 */
final class HeldBatches {
    private static final int PAGE_ROWS = 50;
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final OutboxTable table;
    private final Clock clock;

    /** The batches that were last refused for lack of a right. Their rows have only the hint. */
    private final Set<String> denied = ConcurrentHashMap.newKeySet();

    private String lastBatch = "";
    private long dueAtNanos;
    private volatile List<Held> reported = List.of();

    HeldBatches(OutboxTable table, Clock clock) {
        this.table = table;
        this.clock = clock;
        this.dueAtNanos = clock.monotonicNanos();
    }

    /** Returns whether {@link #due} has rows. If it has none, a pause begins. */
    boolean isDue() throws SQLException {
        if (clock.monotonicNanos() - dueAtNanos < 0) {
            return false;
        }
        readReasons();
        if (reported.isEmpty()) {
            dueAtNanos = clock.monotonicNanos() + PAUSE_NANOS;
        }
        return !reported.isEmpty();
    }

    /** Returns the next page and begins a pause; returns no rows during a pause. */
    List<Held> due() throws SQLException {
        if (clock.monotonicNanos() - dueAtNanos < 0) {
            return List.of();
        }
        dueAtNanos = clock.monotonicNanos() + PAUSE_NANOS;
        readReasons();
        List<Held> page = lastBatch.isEmpty() ? reported : table.heldAfter(lastBatch, PAGE_ROWS);
        lastBatch = page.size() < PAGE_ROWS ? "" : page.get(PAGE_ROWS - 1).batch();
        return page;
    }

    void endPause() {
        dueAtNanos = clock.monotonicNanos();
    }

    void refused(String batch, Reason reason) {
        if (reason == Reason.ACCESS_DENIED) {
            denied.add(batch);
        } else {
            denied.remove(batch);
        }
    }

    void readReasons() throws SQLException {
        reported = table.heldAfter("", PAGE_ROWS);
        denied.retainAll(reported.stream().map(Held::batch).toList());
    }

    void forgetReasons() {
        reported = List.of();
    }

    /** Returns the first page as it was last read. */
    Map<String, String> reasons() {
        Map<String, String> reasons = new TreeMap<>();
        reported.forEach(
                row -> reasons.putIfAbsent(nameOf(row), "row " + row.key().id() + ": " + row.refusal()));
        return reasons;
    }

    /** Returns those keys of {@link #reasons} for which the client lacks a right. */
    List<String> denied() {
        return reported.stream()
                .filter(row -> denied.contains(row.batch()))
                .map(HeldBatches::nameOf)
                .toList();
    }

    private static String nameOf(Held row) {
        return "batch '" + row.batch() + "'";
    }
}
