package org.ftqueue.outbox.relay;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;

/**
 * Makes the command of a row that a plain INSERT has written. An option that is empty or 0 counts as NULL, since Go and many ORMs write
 * these for a field that is not set. No message quotes a value, which may be secret or unprintable.
 */
final class ReadableRow {
    /** The columns whose length the table does not bound. */
    static final List<String> LARGE_COLUMNS = List.of("body", "body_bytes", "attributes");

    private static final List<String> NAME_COLUMNS = List.of("group_key", "unique_key", "dedup_key", "follow_up_queue");
    private static final List<String> NUMBER_COLUMNS =
            List.of("delay_ms", "due_at_ms", "ttl_ms", "dedup_ms", "within_ms");

    /** This attribute is an option, so the tables of earlier releases need no new column. */
    private static final String UNTIL = "ftqueue.until";

    private final Dialect dialect;
    private final ResultSet row;

    ReadableRow(Dialect dialect, ResultSet row) {
        this.dialect = dialect;
        this.row = row;
    }

    /** Returns the part of a SELECT for the other columns that {@link #command} reads, beside {@code queue} and {@code batch}. */
    static String smallColumns(Dialect dialect) {
        return NAME_COLUMNS.stream()
                .map(name -> dialect.selected(name) + " AS " + name)
                .collect(Collectors.joining(", ", "closes, replaces, ", ", " + String.join(", ", NUMBER_COLUMNS)));
    }

    /** @throws IllegalArgumentException if the row is malformed */
    QueueCommand command() throws SQLException {
        if (row.getBoolean("closes")) {
            return new QueueCommand.CloseBatch(batchWithOnly("closes", Set.of()));
        }
        Optional<Label> followUpQueue = label("follow_up_queue");
        if (followUpQueue.isPresent()) {
            BatchDefinition batch = new BatchDefinition(
                    batchWithOnly("opens", Set.of("follow_up_queue", "body", "body_bytes", "within_ms", "attributes")),
                    followUpQueue.get(),
                    body(),
                    millis("within_ms").orElse(BatchDefinition.DEFAULT_WITHIN_MILLIS),
                    Optional.empty());
            return new QueueCommand.OpenBatch(isAlways() ? batch.withAlways() : batch);
        }
        require(!has("within_ms"), "within_ms needs follow_up_queue");
        require(has("queue"), "queue must not be empty");
        return new QueueCommand.Push(QueueRef.of(label("queue").orElseThrow()), List.of(body()), options());
    }

    /** Returns the group, also of a malformed row; empty if the row has none, or one that no item can have. */
    Optional<Label> group() throws SQLException {
        try {
            return label("group_key");
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** A row without attributes means what it meant to the releases that had only this kind of batch. */
    private boolean isAlways() throws SQLException {
        Map<String, String> given = text("attributes")
                .map(AttributesJson::parse)
                .orElse(Attributes.NONE)
                .values();
        boolean onlyIfDone = given.equals(Map.of("always", "false"));
        require(
                onlyIfDone || given.isEmpty() || given.equals(Map.of("always", "true")),
                "a row that opens a batch must have no attributes but \"always\", which is true or false");
        return !onlyIfDone;
    }

    private Label batchWithOnly(String verb, Set<String> allowed) throws SQLException {
        String kind = "a row that " + verb + " a batch ";
        require(OutboxTable.NO_QUEUE.equals(dialect.text(row, "queue")), kind + "must have '' as its queue");
        require(has("batch"), kind + "must name it in batch");
        require(!row.getBoolean("replaces"), kind + "must not set replaces");
        for (List<String> columns : List.of(LARGE_COLUMNS, NAME_COLUMNS, NUMBER_COLUMNS)) {
            for (String column : columns) {
                require(allowed.contains(column) || !has(column), kind + "must not set " + column);
            }
        }
        return label("batch").orElseThrow();
    }

    private PushOptions options() throws SQLException {
        require(has("dedup_key") == has("dedup_ms"), "dedup_key and dedup_ms must be set together");
        require(has("unique_key") || !row.getBoolean("replaces"), "replaces needs unique_key");
        long delayMillis = millis("delay_ms").orElse(0L);
        require(delayMillis == 0 || !has("due_at_ms"), "delay_ms and due_at_ms exclude each other");
        Map<String, String> attributes = new TreeMap<>(text("attributes")
                .map(AttributesJson::parse)
                .orElse(Attributes.NONE)
                .values());
        String until = attributes.remove(UNTIL);
        require(
                until == null || (until.equals("done") && has("unique_key") && !row.getBoolean("replaces")),
                "the attribute " + UNTIL + " must be done, and needs unique_key without replaces");
        return new PushOptions(
                delayMillis,
                label("dedup_key"),
                millis("dedup_ms").orElse(0L),
                new Attributes(attributes),
                number("due_at_ms").map(Instant::ofEpochMilli),
                millis("ttl_ms").orElse(0L),
                label("group_key"),
                label("unique_key"),
                row.getBoolean("replaces"),
                label("batch"),
                until != null);
    }

    private byte[] body() throws SQLException {
        String text = dialect.text(row, "body");
        byte[] bytes = row.getBytes("body_bytes");
        boolean hasBytes = bytes != null && (text == null || bytes.length > 0);
        require(hasBytes ? !has("body") : text != null, "exactly one of body and body_bytes must be set");
        byte[] body = hasBytes || text == null ? bytes : Item.of(text);
        require(body.length <= Item.MAX_BYTES, "the body has more than " + Item.MAX_BYTES + " bytes");
        return body;
    }

    private Optional<Label> label(String column) throws SQLException {
        try {
            return text(column).map(Label::of);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(column + " must have 1 to " + Label.MAX_BYTES + " bytes of UTF-8", e);
        }
    }

    private Optional<Long> millis(String column) throws SQLException {
        Optional<Long> millis = number(column);
        require(
                millis.filter(value -> value < 0 || value > PushOptions.MAX_MILLIS)
                        .isEmpty(),
                column + " must be between 0 ms and 366 days");
        return millis;
    }

    private Optional<Long> number(String column) throws SQLException {
        long value = row.getLong(column);
        boolean isPast = value < 0 && (column.equals("delay_ms") || column.equals("due_at_ms"));
        return value == 0 || isPast ? Optional.empty() : Optional.of(value);
    }

    private Optional<String> text(String column) throws SQLException {
        return Optional.ofNullable(dialect.text(row, column)).filter(text -> !text.isEmpty());
    }

    private boolean has(String column) throws SQLException {
        if (column.equals("body_bytes")) {
            byte[] bytes = row.getBytes(column);
            return bytes != null && bytes.length > 0;
        }
        return (NUMBER_COLUMNS.contains(column) ? number(column) : text(column)).isPresent();
    }

    private static void require(boolean condition, String fault) {
        if (!condition) {
            throw new IllegalArgumentException(fault);
        }
    }
}
