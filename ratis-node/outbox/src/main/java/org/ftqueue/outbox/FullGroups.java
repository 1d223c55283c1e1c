package org.ftqueue.outbox;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.env.Clock;
import org.ftqueue.outbox.OutboxTable.Row;
import org.ftqueue.wire.WireException;
import org.ftqueue.wire.queue.QueueOps;

/**
 * The groups of fair queues whose oldest row is refused by their limit of items. SQL cannot see the group in an encoded push, so each
 * later row is read once, and gets the mark of its group in {@code refusal}. A mark hides its row only from a relay that has the group
 * here, so it is never removed. One thread writes; any thread reads {@link #refused}.
 */
final class FullGroups {
    /** Each is a parameter of every query. A further full group holds back its queue. */
    private static final int MOST = 200;

    private final OutboxTable table;
    private final RefusedRows refused;

    FullGroups(OutboxTable table, Clock clock) {
        this.table = table;
        this.refused = new RefusedRows(clock);
    }

    RefusedRows refused() {
        return refused;
    }

    /** Returns the group that waits for this refused row; empty if the refusal is not about its group, or too many groups wait. */
    Optional<String> blamed(Row row, Reason reason, String hint) {
        return nameOf(row)
                .filter(name -> reason == Reason.LIMIT_EXCEEDED && hint.endsWith("--group-max-items"))
                .filter(name ->
                        refused.names().contains(name) || refused.names().size() < MOST);
    }

    /** Returns the full group for which this row waits. */
    Optional<String> awaitedBy(Row row) {
        return refused.names().isEmpty() ? Optional.empty() : nameOf(row).filter(refused.names()::contains);
    }

    /** Returns the marks of the rows that wait. */
    List<String> marks() {
        return refused.names().stream().map(FullGroups::markOf).toList();
    }

    /** Marks the rows that wait for a full group, and returns the others. */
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

    /** It is ASCII, so that every database stores and compares it alike. */
    private static String markOf(String name) {
        return "waits for an earlier row of its group; group id "
                + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the group and the queue of a push; empty for any other row. */
    private static Optional<String> nameOf(Row row) {
        try {
            return row.fault() == null && QueueOps.decodeCommand(row.push()) instanceof QueueCommand.Push push
                    ? Optional.of(push.options()
                                    .group()
                                    .map(group -> "group '" + group + "'")
                                    .orElse("the unnamed group")
                            + " of queue '" + row.queue() + "'")
                    : Optional.empty();
        } catch (WireException malformed) {
            return Optional.empty();
        }
    }
}
