package org.ftqueue.outbox.relay;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.outbox.relay.OutboxTable.Row;

/**
 * The groups whose oldest row is malformed, or refused by their limit of items. SQL cannot see the group in an encoded push, so each
 * later row is read once, and gets the mark of its group in {@code refusal}. A mark hides its row only from a relay that has the group
 * here, so it is never removed. One thread writes; any thread reads {@link #refused}.
 *
 * <p>The malformed rows of a queue that have no group count as one group. So any number of them holds back no valid row.
 */
final class WaitingGroups {
    /** Each is a parameter of every query. A further group holds back its queue. */
    private static final int MOST = 200;

    private static final String MALFORMED = "malformed rows";

    private final OutboxTable table;
    private final RefusedRows refused;

    WaitingGroups(OutboxTable table, Clock clock) {
        this.table = table;
        this.refused = new RefusedRows(clock);
    }

    RefusedRows refused() {
        return refused;
    }

    /** Returns the group that waits for this refused row; empty if the refusal is not about its group, or too many groups wait. */
    Optional<String> blamed(Row row, RejectedException refusal) {
        RejectionDetail detail = refusal.detail().orElse(null);
        boolean malformed = refusal.reason() == Reason.MALFORMED || detail instanceof RejectionDetail.DueTooLate;
        return nameOf(row, malformed)
                .filter(name -> malformed || detail instanceof RejectionDetail.GroupFull)
                .filter(name ->
                        refused.names().contains(name) || refused.names().size() < MOST);
    }

    /** Returns the waiting group to which this row belongs. */
    Optional<String> awaitedBy(Row row) {
        if (refused.names().isEmpty()) {
            return Optional.empty();
        }
        // Only the cluster finds some faults, such as a time that is too far ahead.
        boolean malformed = refused.waitsFor(name(row, Optional.empty(), true), row);
        return nameOf(row, malformed).filter(refused.names()::contains);
    }

    /** Marks a refused row if its group already waits for another one, and returns whether it does. */
    boolean setBehindAnother(String name, Row row) throws SQLException {
        boolean behind = refused.names().contains(name) && !refused.waitsFor(name, row);
        if (behind) {
            table.mark(List.of(row.key()), markOf(name));
        }
        return behind;
    }

    /** Returns the words of a warning for the rows that wait in this group. */
    static String laterRowsOf(String name) {
        return (name.startsWith(MALFORMED) ? "only other " : "later rows for ") + name;
    }

    /** Returns the marks of the rows that wait. */
    List<String> marks() {
        return refused.names().stream().map(WaitingGroups::markOf).toList();
    }

    /** Marks the rows that wait for their group, and returns the others. */
    List<Row> setAside(List<Row> rows) throws SQLException {
        List<Row> others = new ArrayList<>();
        Map<String, List<RowKey>> waiting = new TreeMap<>();
        for (Row row : rows) {
            awaitedBy(row)
                    .ifPresentOrElse(
                            name -> waiting.computeIfAbsent(name, first -> new ArrayList<>())
                                    .add(row.key()),
                            () -> others.add(row));
        }
        for (Map.Entry<String, List<RowKey>> group : waiting.entrySet()) {
            table.mark(group.getValue(), markOf(group.getKey()));
        }
        return others;
    }

    /** Returns the key of a name in {@link Relay#refusals}. Programs look a row without a group up by its queue. */
    static String keyOf(String name) {
        String prefix = MALFORMED + " of queue '";
        return name.startsWith(prefix) ? name.substring(prefix.length(), name.length() - 1) : name;
    }

    /** It is ASCII, so that every database stores and compares it alike. */
    private static String markOf(String name) {
        return (name.startsWith(MALFORMED)
                        ? "is malformed, and waits for an earlier malformed row"
                        : "waits for an earlier row of its group")
                + "; group id " + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the group and the queue of a push or a malformed plain row; empty for any other row, whose group is unknown. */
    private static Optional<String> nameOf(Row row, boolean malformed) {
        if (row.fault() != null) {
            // A member holds its batch instead.
            return row.batch() == null ? Optional.of(name(row, row.fault().group(), true)) : Optional.empty();
        }
        try {
            return QueueOps.decodeCommand(row.push()) instanceof QueueCommand.Push push
                    ? Optional.of(name(row, push.options().group(), malformed))
                    : Optional.empty();
        } catch (WireException unreadable) {
            return Optional.empty();
        }
    }

    private static String name(Row row, Optional<Label> group, boolean malformed) {
        return group.map(key -> "group '" + key + "'").orElse(malformed ? MALFORMED : "the unnamed group")
                + " of queue '" + row.queue() + "'";
    }
}
