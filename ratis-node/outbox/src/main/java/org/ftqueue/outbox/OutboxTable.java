package org.ftqueue.outbox;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.env.Randomness;
import org.jspecify.annotations.Nullable;

/** All SQL of the outbox. Each statement of a relay commits by itself, so a relay that freezes holds no lock. Thread-safe. */
final class OutboxTable {
    /** The queue of a row that opens or closes a batch. */
    static final String NO_QUEUE = "";

    /** A row of a batch waits for an earlier one that is held. A row that closes the batch waits for all earlier ones. */
    private static final String NOT_WAITING_FOR_ITS_BATCH = """
            CASE WHEN batch IS NULL THEN TRUE
                 WHEN id >= (SELECT min(e.id) FROM ftq_outbox e WHERE e.held = TRUE AND e.batch = o.batch) THEN FALSE
                 WHEN closes THEN id = (SELECT min(e.id) FROM ftq_outbox e WHERE e.held = FALSE AND e.batch = o.batch)
                 ELSE TRUE END""";

    /** With {@link #ROUND_BYTES} or one largest push, their keys still fit one command. */
    private static final int ROUND_ROWS = 500;

    private static final int ROUND_BYTES = 1 << 20;

    /** Longer pushes are read one by one, which bounds the memory of a query. */
    private static final int INLINE_BYTES = 8 << 10;

    private static final int TIMEOUT_SECONDS = 30;

    private final DataSource database;
    private volatile @Nullable Dialect dialect;

    /**
     * The only row of {@code ftq_outbox_identity}.
     *
     * @param copied whether it was written in a database or schema of another name
     */
    record Identity(Label checkpointQueue, boolean copied) {}

    /**
     * A committed command.
     *
     * @param push the command, in the bytes of the binary protocol
     * @param held whether it was refused for its batch
     */
    record Row(
            RowKey key, String queue, byte[] push, @Nullable String batch, boolean held) {}

    /** A row that was refused for its batch. */
    record Held(RowKey key, String batch, String refusal) {}

    @FunctionalInterface
    private interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    OutboxTable(DataSource database) {
        this.database = database;
    }

    static void insert(
            Connection transaction, long token, String queue, @Nullable String batch, boolean closes, byte[] push)
            throws SQLException {
        try (PreparedStatement insert = transaction.prepareStatement(
                "INSERT INTO ftq_outbox (token, queue, push, batch, closes) SELECT ?, ?, ?, ?, ? WHERE "
                        + Dialect.of(transaction).durably())) {
            insert.setLong(1, token);
            insert.setString(2, queue);
            insert.setBytes(3, push);
            insert.setString(4, batch);
            insert.setBoolean(5, closes);
            insert.executeUpdate();
        }
    }

    private Dialect dialect() throws SQLException {
        Dialect known = dialect;
        if (known == null) {
            try (Connection connection = database.getConnection()) {
                known = Dialect.of(connection);
            }
            dialect = known;
        }
        return known;
    }

    void create() throws SQLException {
        // Refuses other databases.
        dialect();
        try {
            update("SELECT 1 FROM ftq_outbox, ftq_outbox_identity WHERE 1 = 0");
        } catch (SQLException missing) {
            for (String statement : schema().strip().split(";")) {
                try {
                    update(statement);
                } catch (SQLException createdMeanwhile) {
                    update(statement);
                }
            }
        }
    }

    private static String schema() {
        try (InputStream in = Objects.requireNonNull(OutboxTable.class.getResourceAsStream("schema.sql"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the identity, which the first relay of a database chooses. */
    Identity identity() throws SQLException {
        List<Identity> found = identities();
        if (!found.isEmpty()) {
            return found.get(0);
        }
        try {
            update(
                    "INSERT INTO ftq_outbox_identity (id, checkpoint_queue, place) SELECT 1, ?, "
                            + dialect().place() + " WHERE " + dialect().durably(),
                    newLabel());
        } catch (SQLException e) {
            if (identities().isEmpty()) {
                throw e;
            }
        }
        return identities().get(0);
    }

    /** Chooses a new identity, unless another relay has replaced this one. */
    void replace(Identity old) throws SQLException {
        update(
                "UPDATE ftq_outbox_identity SET checkpoint_queue = ?, place = "
                        + dialect().place() + " WHERE checkpoint_queue = ? AND "
                        + dialect().durably(),
                newLabel(),
                old.checkpointQueue().toString());
    }

    private static String newLabel() {
        return "ftq.outbox." + HexFormat.of().toHexDigits(Randomness.system().bits64());
    }

    private List<Identity> identities() throws SQLException {
        return query(
                "SELECT checkpoint_queue, place <> " + dialect().place() + " FROM ftq_outbox_identity WHERE "
                        + dialect().onPrimary(),
                row -> new Identity(Label.of(row.getString(1)), row.getBoolean(2)));
    }

    boolean isEmpty() throws SQLException {
        return query(
                        "SELECT id FROM ftq_outbox WHERE " + dialect().onPrimary() + " ORDER BY id LIMIT 1",
                        row -> row.getLong(1))
                .isEmpty();
    }

    OutboxRelay.Backlog backlog() throws SQLException {
        return query(
                        "SELECT count(*), COALESCE(min(created_at), CURRENT_TIMESTAMP), CURRENT_TIMESTAMP FROM ftq_outbox WHERE "
                                + dialect().onPrimary(),
                        row -> new OutboxRelay.Backlog(
                                row.getLong(1),
                                Duration.between(
                                        row.getObject(2, OffsetDateTime.class),
                                        row.getObject(3, OffsetDateTime.class))))
                .get(0);
    }

    /** Returns a round of the oldest rows of all queues but these. */
    List<Row> oldestExcept(Set<String> queues) throws SQLException {
        return oldest(
                "WHERE " + (queues.isEmpty() ? "" : "queue NOT IN (?" + ", ?".repeat(queues.size() - 1) + ") AND ")
                        + NOT_WAITING_FOR_ITS_BATCH,
                ROUND_ROWS,
                queues.toArray());
    }

    /** Returns this row, or none if it is gone. */
    List<Row> find(RowKey key) throws SQLException {
        return oldest("WHERE id = ? AND token = ?", 1, key.id(), key.token());
    }

    /** Returns held rows in the order of their batches' names, from after this name on. */
    List<Held> heldAfter(String batch, int limit) throws SQLException {
        return query(
                "SELECT id, token, batch, refusal FROM ftq_outbox WHERE held = TRUE AND batch > ? AND "
                        + dialect().onPrimary() + " ORDER BY held, batch, id LIMIT "
                        + limit,
                row -> new Held(new RowKey(row.getLong(1), row.getLong(2)), row.getString(3), row.getString(4)),
                batch);
    }

    boolean hasRowsOf(Label batch) throws SQLException {
        return query(
                        "SELECT COALESCE((SELECT min(id) FROM ftq_outbox WHERE held = TRUE AND batch = ?),"
                                + " (SELECT min(id) FROM ftq_outbox WHERE held = FALSE AND batch = ?)) WHERE "
                                + dialect().onPrimary(),
                        row -> row.getObject(1) != null,
                        batch.toString(),
                        batch.toString())
                .get(0);
    }

    private List<Row> oldest(String where, int limit, Object... parameters) throws SQLException {
        List<Row> listed = query(
                "SELECT id, token, queue, CASE WHEN OCTET_LENGTH(push) <= " + INLINE_BYTES
                        + " THEN push END, batch, held FROM ftq_outbox o " + where + " AND "
                        + dialect().onPrimary() + " ORDER BY id LIMIT " + limit,
                OutboxTable::row,
                parameters);
        List<Row> round = new ArrayList<>();
        long bytes = 0;
        for (Row each : listed) {
            for (Row row : each.push().length > 0
                    ? List.of(each)
                    : query(
                            "SELECT id, token, queue, push, batch, held FROM ftq_outbox WHERE id = ? AND "
                                    + dialect().onPrimary(),
                            OutboxTable::row,
                            each.key().id())) {
                bytes += row.push().length;
                if (bytes > ROUND_BYTES && !round.isEmpty()) {
                    return round;
                }
                round.add(row);
            }
        }
        return round;
    }

    private static Row row(ResultSet row) throws SQLException {
        return new Row(
                new RowKey(row.getLong(1), row.getLong(2)),
                row.getString(3),
                Objects.requireNonNullElse(row.getBytes(4), new byte[0]),
                row.getString(5),
                row.getBoolean(6));
    }

    /** Deletes those of the rows that still exist. The deletion is durable when this returns. */
    void delete(List<RowKey> keys) throws SQLException {
        if (!keys.isEmpty()) {
            update(
                    "DELETE FROM ftq_outbox WHERE id = ANY (?) AND token = ANY (?) AND "
                            + dialect().durably(),
                    keys.stream().map(RowKey::id).toArray(Long[]::new),
                    keys.stream().map(RowKey::token).toArray(Long[]::new));
        }
    }

    void noteRefusal(RowKey key, String refusal) throws SQLException {
        update("UPDATE ftq_outbox SET refusal = ? WHERE id = ?", refusal, key.id());
    }

    void hold(RowKey key, String refusal) throws SQLException {
        update(
                "UPDATE ftq_outbox SET held = TRUE, refusal = ? WHERE id = ? AND token = ?",
                refusal,
                key.id(),
                key.token());
    }

    private void update(String sql, Object... parameters) throws SQLException {
        query(sql, row -> true, parameters);
    }

    private <T> List<T> query(String sql, Reader<T> reader, Object... parameters) throws SQLException {
        String sent = dialect().ofRelay(sql);
        try (Connection connection = database.getConnection()) {
            boolean autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(true);
            try (PreparedStatement statement = connection.prepareStatement(sent)) {
                statement.setQueryTimeout(TIMEOUT_SECONDS);
                for (int i = 0; i < parameters.length; i++) {
                    statement.setObject(i + 1, parameters[i]);
                }
                List<T> found = new ArrayList<>();
                if (statement.execute() || statement.getMoreResults()) {
                    try (ResultSet rows = statement.getResultSet()) {
                        while (rows.next()) {
                            found.add(reader.read(rows));
                        }
                    }
                }
                return found;
            } catch (SQLException e) {
                throw String.valueOf(e.getMessage()).contains(Dialect.STANDBY)
                        ? new SQLException(
                                Dialect.STANDBY
                                        + ", whose rows may have been pushed already; give the relay connections to the primary",
                                e)
                        : e;
            } finally {
                if (!autoCommit && !connection.isClosed()) {
                    connection.setAutoCommit(false);
                }
            }
        }
    }
}
