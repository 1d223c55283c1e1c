package org.ftqueue.outbox;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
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
    /** With {@link #BATCH_BYTES} or one largest push, their keys still fit one command. */
    private static final int BATCH_ROWS = 500;

    private static final int BATCH_BYTES = 1 << 20;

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

    /** A committed push, in the bytes of the binary protocol. */
    record Row(RowKey key, String queue, byte[] push) {}

    @FunctionalInterface
    private interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    OutboxTable(DataSource database) {
        this.database = database;
    }

    static void insert(Connection transaction, long token, String queue, byte[] push) throws SQLException {
        try (PreparedStatement insert =
                transaction.prepareStatement("INSERT INTO ftq_outbox (token, queue, push) SELECT ?, ?, ? WHERE "
                        + Dialect.of(transaction).durably())) {
            insert.setLong(1, token);
            insert.setString(2, queue);
            insert.setBytes(3, push);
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
                "SELECT checkpoint_queue, place <> " + dialect().place() + " FROM ftq_outbox_identity",
                row -> new Identity(Label.of(row.getString(1)), row.getBoolean(2)));
    }

    boolean isEmpty() throws SQLException {
        return query("SELECT id FROM ftq_outbox ORDER BY id LIMIT 1", row -> row.getLong(1))
                .isEmpty();
    }

    /** Returns a batch of the oldest rows of all queues but these. */
    List<Row> oldestExcept(Set<String> queues) throws SQLException {
        return oldest(
                queues.isEmpty() ? "" : "WHERE queue NOT IN (?" + ", ?".repeat(queues.size() - 1) + ")",
                BATCH_ROWS,
                queues.toArray());
    }

    /** Returns the oldest row of a queue, or none. */
    List<Row> oldestOf(String queue) throws SQLException {
        return oldest("WHERE queue = ?", 1, queue);
    }

    private List<Row> oldest(String where, int limit, Object... parameters) throws SQLException {
        List<Row> listed = query(
                "SELECT id, token, queue, CASE WHEN OCTET_LENGTH(push) <= " + INLINE_BYTES
                        + " THEN push END FROM ftq_outbox " + where + " ORDER BY id LIMIT " + limit,
                OutboxTable::row,
                parameters);
        List<Row> batch = new ArrayList<>();
        long bytes = 0;
        for (Row each : listed) {
            for (Row row : each.push().length > 0
                    ? List.of(each)
                    : query(
                            "SELECT id, token, queue, push FROM ftq_outbox WHERE id = ?",
                            OutboxTable::row,
                            each.key().id())) {
                bytes += row.push().length;
                if (bytes > BATCH_BYTES && !batch.isEmpty()) {
                    return batch;
                }
                batch.add(row);
            }
        }
        return batch;
    }

    private static Row row(ResultSet row) throws SQLException {
        return new Row(
                new RowKey(row.getLong(1), row.getLong(2)),
                row.getString(3),
                Objects.requireNonNullElse(row.getBytes(4), new byte[0]));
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

    private void update(String sql, Object... parameters) throws SQLException {
        query(sql, row -> true, parameters);
    }

    private <T> List<T> query(String sql, Reader<T> reader, Object... parameters) throws SQLException {
        try (Connection connection = database.getConnection()) {
            boolean autoCommit = connection.getAutoCommit();
            connection.setAutoCommit(true);
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                statement.setQueryTimeout(TIMEOUT_SECONDS);
                for (int i = 0; i < parameters.length; i++) {
                    statement.setObject(i + 1, parameters[i]);
                }
                List<T> found = new ArrayList<>();
                if (statement.execute()) {
                    try (ResultSet rows = statement.getResultSet()) {
                        while (rows.next()) {
                            found.add(reader.read(rows));
                        }
                    }
                }
                return found;
            } finally {
                if (!autoCommit && !connection.isClosed()) {
                    connection.setAutoCommit(false);
                }
            }
        }
    }
}
