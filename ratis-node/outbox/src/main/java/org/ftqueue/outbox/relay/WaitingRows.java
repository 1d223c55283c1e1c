package org.ftqueue.outbox.relay;

import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Lists and deletes the committed rows of {@code ftq_outbox}. For FTQueue's own shell, not for applications. Methods block.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
public final class WaitingRows {
    private final OutboxTable table;

    /**
     * One row.
     *
     * @param queue empty if the row opens or closes a batch
     * @param age since its transaction began, by the database's clock
     * @param refusal what a relay has last written there
     */
    public record Row(
            long id, long token, String queue, Optional<String> batch, Duration age, Optional<String> refusal) {}

    public WaitingRows(DataSource database) {
        this.table = new OutboxTable(database);
    }

    /** Returns whether the database has an outbox. */
    public boolean exist() throws SQLException {
        return table.statements().find().isPresent();
    }

    /** Returns at most so many rows, the oldest first. */
    public List<Row> oldest(int most) throws SQLException {
        return select("TRUE", most);
    }

    /** Returns empty if no row has this id. */
    public Optional<Row> find(long id) throws SQLException {
        return select("id = " + id, 1).stream().findFirst();
    }

    private List<Row> select(String condition, int most) throws SQLException {
        if (!exist()) {
            return List.of();
        }
        OutboxName name = table.statements().name();
        Dialect dialect = name.dialect();
        return table.statements()
                .query(
                        "SELECT id, token, " + dialect.selected("queue") + " AS queue, " + dialect.selected("batch")
                                + " AS batch, " + dialect.ageMicros("created_at") + " AS age, "
                                + dialect.selected("refusal") + " AS refusal FROM " + name.rows() + " WHERE "
                                + condition + " AND " + dialect.onPrimary() + " ORDER BY id LIMIT " + most,
                        row -> new Row(
                                row.getLong("id"),
                                row.getLong("token"),
                                Objects.requireNonNull(dialect.text(row, "queue")),
                                Optional.ofNullable(dialect.text(row, "batch")).filter(batch -> !batch.isEmpty()),
                                Duration.of(Math.max(0, row.getLong("age")), ChronoUnit.MICROS),
                                Optional.ofNullable(dialect.text(row, "refusal"))));
    }

    /** Deletes a row, and returns false if it had gone before. A relay that has just read the row may still push it. */
    public boolean drop(Row row) throws SQLException {
        boolean waits = find(row.id()).filter(now -> now.token() == row.token()).isPresent();
        table.delete(List.of(new RowKey(row.id(), row.token())));
        return waits;
    }
}
