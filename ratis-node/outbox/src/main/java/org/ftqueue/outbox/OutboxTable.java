package org.ftqueue.outbox;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/** The reads and writes of the outbox's two tables. Thread-safe; methods block. */
final class OutboxTable {
    /** The queue of a row that opens or closes a batch. */
    static final String NO_QUEUE = "";

    /** A row of a batch waits for an earlier one that is held. A row that closes the batch waits for all earlier ones. */
    private static final String NOT_WAITING_FOR_ITS_BATCH = """
            CASE WHEN batch IS NULL THEN TRUE
                 WHEN id >= (SELECT min(e.id) FROM %1$s e WHERE e.held = TRUE AND e.batch = o.batch) THEN FALSE
                 WHEN closes THEN id = (SELECT min(e.id) FROM %1$s e WHERE e.held = FALSE AND e.batch = o.batch)
                 ELSE TRUE END""";

    /** With {@link #ROUND_BYTES} or one largest push, their keys still fit one command. */
    private static final int ROUND_ROWS = 500;

    private static final int ROUND_BYTES = 1 << 20;

    /** Longer pushes are read one by one, which bounds the memory of a query. */
    private static final int INLINE_BYTES = 8 << 10;

    /** No valid row has a longer column, and a longer one is not read. */
    private static final int COLUMN_BYTES = 2 << 20;

    private final Statements statements;

    /** Whether a row without {@code push} was seen. Until then the table may be one of 0.4.0, which lacks the readable columns. */
    private volatile boolean readable;

    // What is known to be durable. This only saves flushes.
    private volatile List<Identity> durableIdentity = List.of();
    private volatile List<RowKey> durablyDeleted = List.of();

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
     * @param fault why the row is malformed and {@code push} is empty; null otherwise
     */
    record Row(
            RowKey key,
            String queue,
            byte[] push,
            @Nullable String batch,
            boolean held,
            @Nullable Fault fault) {
        /** Returns whether it opens or closes a batch, and so waits for no queue. */
        boolean isAboutItsBatch() {
            return batch != null && queue.equals(NO_QUEUE);
        }
    }

    /** Why a row is malformed, and the group that it names. */
    record Fault(String reason, Optional<Label> group) {}

    /** A row of a query. It is empty if the query did not fetch its command. */
    private record Listed(RowKey key, Optional<Row> row) {}

    /** A row that was refused for its batch. */
    record Held(RowKey key, String batch, String refusal) {}

    OutboxTable(DataSource database) {
        this.statements = new Statements(database);
    }

    Statements statements() {
        return statements;
    }

    /** @param table its name in SQL */
    static void insert(
            Connection transaction,
            String table,
            long token,
            String queue,
            @Nullable String batch,
            boolean closes,
            byte[] push)
            throws SQLException {
        Dialect dialect = Dialect.of(transaction);
        try (PreparedStatement insert = transaction.prepareStatement(
                "INSERT INTO " + table + " (token, queue, push, batch, closes) " + dialect.values("?, ?, ?, ?, ?"))) {
            insert.setLong(1, token);
            dialect.setText(insert, 2, queue);
            insert.setBytes(3, push);
            dialect.setText(insert, 4, batch);
            insert.setBoolean(5, closes);
            insert.executeUpdate();
        }
    }

    private Dialect dialect() throws SQLException {
        return statements.dialect();
    }

    private OutboxName name() throws SQLException {
        return statements.name();
    }

    private String rows() throws SQLException {
        return name().rows();
    }

    /** Returns the checkpoint's queue as it was last read. Does not block. */
    Optional<Label> lastCheckpointQueue() {
        return durableIdentity.stream().findFirst().map(Identity::checkpointQueue);
    }

    /** Returns the identity, which the first relay of a database chooses. */
    Identity identity(Supplier<Label> newLabel) throws SQLException {
        List<Identity> found = identities();
        if (!found.isEmpty()) {
            return found.get(0);
        }
        try {
            statements.update(
                    "INSERT INTO " + name().identity() + " (id, checkpoint_queue, place) "
                            + dialect().values("1, ?, " + name().place()),
                    newLabel.get().toString(),
                    name().placeName());
        } catch (SQLException e) {
            if (identities().isEmpty()) {
                throw e;
            }
        }
        return identities().get(0);
    }

    /** Stores a new identity, unless another relay has replaced this one. */
    void replace(Identity old, Label newLabel) throws SQLException {
        statements.update(
                "UPDATE " + name().identity() + " SET checkpoint_queue = ?, place = "
                        + name().place() + " WHERE checkpoint_queue = ? AND "
                        + dialect().durably(),
                newLabel.toString(),
                name().placeName(),
                old.checkpointQueue().toString());
    }

    private List<Identity> identities() throws SQLException {
        String sql = "SELECT checkpoint_queue, place <> " + name().place() + " FROM " + name().identity() + " WHERE "
                + dialect().onPrimary();
        Statements.Reader<Identity> reader = row -> new Identity(Label.of(row.getString(1)), row.getBoolean(2));
        List<Identity> found = statements.query(sql, reader, name().placeName());
        if (!found.equals(durableIdentity)) {
            found = statements.queryDurable(sql, reader, name().placeName());
            durableIdentity = found;
            if (dialect() == Dialect.MYSQL) {
                warnOfLostCommits();
            }
        }
        return found;
    }

    /** Unlike PostgreSQL's setting, this one cannot be changed for a single transaction. */
    private void warnOfLostCommits() throws SQLException {
        int setting = statements
                .query(
                        "SELECT @@global.innodb_flush_log_at_trx_commit, count(*) FROM " + name().identity(),
                        row -> row.getInt(1))
                .get(0);
        if (setting == 0 || setting == 2) {
            OutboxRelay.LOG.log(
                    System.Logger.Level.WARNING,
                    "innodb_flush_log_at_trx_commit is " + setting
                            + ", so a crash of the database can repeat jobs, and leave jobs of lost transactions; set it to 1");
        }
    }

    boolean isEmpty() throws SQLException {
        return statements
                .query(
                        "SELECT id FROM " + rows() + " WHERE " + dialect().onPrimary() + " ORDER BY id LIMIT 1",
                        row -> row.getLong(1))
                .isEmpty();
    }

    /** Returns 0 without rows. */
    long lastId() throws SQLException {
        return statements
                .query("SELECT max(id) FROM " + rows() + " WHERE " + dialect().onPrimary(), row -> row.getLong(1))
                .get(0);
    }

    OutboxRelay.Backlog backlog() throws SQLException {
        return statements
                .query(
                        "SELECT count(*), " + dialect().ageMicros("min(created_at)") + " FROM " + rows() + " WHERE "
                                + dialect().onPrimary(),
                        row -> new OutboxRelay.Backlog(row.getLong(1), Duration.of(row.getLong(2), ChronoUnit.MICROS)))
                .get(0);
    }

    /**
     * Returns a round of the oldest rows, apart from those of these queues, with these {@linkplain #mark marks} or with these keys. A crash
     * of the database cannot undo their commits.
     */
    List<Row> oldestExcept(Set<String> queues, List<String> marks, List<RowKey> keys) throws SQLException {
        List<Row> round = new ArrayList<>();
        long bytes = 0;
        for (Listed listed : list(except(queues, marks, keys), INLINE_BYTES, true, both(queues, marks))) {
            for (Row row : listed.row().isPresent() ? List.of(listed.row().get()) : find(listed.key())) {
                bytes += row.push().length;
                if (bytes > ROUND_BYTES && !round.isEmpty()) {
                    return round;
                }
                round.add(row);
            }
        }
        return round;
    }

    /** Returns the first row of {@link #oldestExcept}, without making anything durable. */
    Optional<RowKey> firstExcept(Set<String> queues, List<String> marks, List<RowKey> keys) throws SQLException {
        return statements
                .query(
                        "SELECT id, token FROM " + rows() + " o WHERE " + except(queues, marks, keys) + " AND "
                                + dialect().onPrimary() + " ORDER BY id LIMIT 1",
                        row -> new RowKey(row.getLong(1), row.getLong(2)),
                        both(queues, marks))
                .stream()
                .findFirst();
    }

    /** Its parameters are {@link #both}. */
    private String except(Set<String> queues, List<String> marks, List<RowKey> keys) throws SQLException {
        return (queues.isEmpty()
                        ? ""
                        : "(queue NOT IN " + parameters(queues.size()) + " OR (queue = '' AND batch <> '')) AND ")
                + (marks.isEmpty() ? "" : "(refusal IS NULL OR refusal NOT IN " + parameters(marks.size()) + ") AND ")
                + (keys.isEmpty() ? "" : "NOT (" + among(keys) + ") AND ")
                + NOT_WAITING_FOR_ITS_BATCH.formatted(rows());
    }

    private static Object[] both(Set<String> queues, List<String> marks) {
        return Stream.concat(queues.stream(), marks.stream()).toArray();
    }

    /** Returns whether further rows may have been left out of this round. */
    static boolean fillRound(List<Row> rows) {
        return rows.size() == ROUND_ROWS
                || rows.stream().mapToLong(row -> row.push().length).sum() > ROUND_BYTES / 2;
    }

    /** Returns this row, or none if it is gone. */
    List<Row> find(RowKey key) throws SQLException {
        return list("id = ? AND token = ?", COLUMN_BYTES, false, key.id(), key.token()).stream()
                .map(listed -> listed.row().orElseThrow())
                .toList();
    }

    /** Returns held rows in the order of their batches' names, from after this name on. */
    List<Held> heldAfter(String batch, int limit) throws SQLException {
        return statements.query(
                "SELECT id, token, " + dialect().selected("batch")
                        + " AS name, refusal FROM " + rows() + " WHERE held = TRUE AND batch > ? AND "
                        + dialect().onPrimary() + " ORDER BY held, batch, id LIMIT "
                        + limit,
                row -> new Held(
                        new RowKey(row.getLong(1), row.getLong(2)),
                        Objects.requireNonNull(dialect().text(row, "name")),
                        row.getString(4)),
                batch);
    }

    boolean hasRowsOf(Label batch) throws SQLException {
        return statements
                .query(
                        "SELECT COALESCE((SELECT min(id) FROM " + rows() + " WHERE held = TRUE AND batch = ?),"
                                + " (SELECT min(id) FROM " + rows() + " WHERE held = FALSE AND batch = ?))"
                                + dialect().fromNoTable() + " WHERE "
                                + dialect().onPrimary(),
                        row -> row.getObject(1) != null,
                        batch.toString(),
                        batch.toString())
                .get(0);
    }

    private List<Listed> list(String where, int columnBytes, boolean durable, Object... parameters)
            throws SQLException {
        boolean withReadable = readable;
        String sql = "SELECT id, token, held, " + dialect().selected("queue") + " AS queue, "
                + dialect().selected("batch") + " AS batch, " + commandColumns(withReadable, columnBytes)
                + " FROM " + rows() + " o WHERE " + where + " AND " + dialect().onPrimary() + " ORDER BY id LIMIT "
                + ROUND_ROWS;
        Statements.Reader<Optional<Listed>> reader = row -> row.getObject("longest") == null
                ? Optional.empty()
                : Optional.of(listed(row, withReadable, columnBytes));
        List<Optional<Listed>> found;
        try {
            found = durable
                    ? statements.queryDurable(sql, reader, parameters)
                    : statements.query(sql, reader, parameters);
        } catch (SQLException e) {
            // The table may have been replaced by an older one.
            readable = false;
            throw e;
        }
        if (found.contains(Optional.empty())) {
            readable = true;
            return list(where, columnBytes, durable, parameters);
        }
        return found.stream().map(Optional::orElseThrow).toList();
    }

    /** A column over the limit is NULL. {@code longest} is NULL if the row needs the readable columns, and they are left out. */
    private String commandColumns(boolean withReadable, int columnBytes) throws SQLException {
        Dialect dialect = dialect();
        String bounded = Stream.concat(
                        Stream.of("push"), withReadable ? ReadableRow.LARGE_COLUMNS.stream() : Stream.empty())
                .map(name -> "CASE WHEN " + dialect.bytesOf(name) + " <= " + columnBytes + " THEN "
                        + dialect.selected(name) + " END AS " + name)
                .collect(Collectors.joining(", "));
        String longest = ReadableRow.LARGE_COLUMNS.stream()
                .map(name -> "COALESCE(" + dialect.bytesOf(name) + ", 0)")
                .collect(Collectors.joining(
                        ", ", "COALESCE(" + dialect.bytesOf("push") + ", " + dialect.greatest() + "(", "))"));
        return bounded + ", "
                + (withReadable ? ReadableRow.smallColumns(dialect) + ", " + longest : dialect.bytesOf("push"))
                + " AS longest";
    }

    private Listed listed(ResultSet row, boolean withReadable, int columnBytes) throws SQLException {
        RowKey key = new RowKey(row.getLong("id"), row.getLong("token"));
        long longest = row.getLong("longest");
        if (longest > columnBytes && longest <= COLUMN_BYTES) {
            return new Listed(key, Optional.empty());
        }
        byte[] push = new byte[0];
        ReadableRow columns = new ReadableRow(dialect(), row);
        Fault fault = null;
        if (longest > COLUMN_BYTES) {
            fault = new Fault(
                    "a column has " + longest + " bytes, and a body has at most 1 MiB",
                    withReadable ? columns.group() : Optional.empty());
        } else {
            try {
                byte[] encoded = row.getBytes("push");
                push = encoded == null ? QueueOps.encode(columns.command()) : encoded;
            } catch (IllegalArgumentException e) {
                fault = new Fault(String.valueOf(e.getMessage()), columns.group());
            }
        }
        String batch = dialect().text(row, "batch");
        return new Listed(
                key,
                Optional.of(new Row(
                        key,
                        Objects.requireNonNull(dialect().text(row, "queue")),
                        push,
                        "".equals(batch) ? null : batch,
                        row.getBoolean("held"),
                        fault)));
    }

    /** Deletes those of the rows that still exist. The deletion is durable when this returns. */
    void delete(List<RowKey> keys) throws SQLException {
        // SQLite has no standby that could bring them back, and even a DELETE without rows takes its write lock.
        if (keys.isEmpty() || (dialect() == Dialect.SQLITE && keys.equals(durablyDeleted))) {
            return;
        }
        String sql = switch (dialect()) {
            // A scan, which the optimizer prefers for most of a table, would wait for each open transaction.
            case MYSQL -> "DELETE " + rows() + " FROM " + rows() + " FORCE INDEX (PRIMARY) WHERE " + among(keys);
            case SQLITE -> "DELETE FROM " + rows() + " WHERE " + among(keys);
            case POSTGRESQL, H2 ->
                "DELETE FROM " + rows() + " WHERE id = ANY (?) AND token = ANY (?) AND "
                        + dialect().durably();
        };
        Long[] ids = keys.stream().map(RowKey::id).toArray(Long[]::new);
        Long[] tokens = keys.stream().map(RowKey::token).toArray(Long[]::new);
        Object[] parameters =
                dialect() == Dialect.POSTGRESQL || dialect() == Dialect.H2 ? new Object[] {ids, tokens} : new Object[0];
        if (keys.equals(durablyDeleted)) {
            statements.update(sql, parameters);
        } else {
            statements.updateDurably(sql, parameters);
            durablyDeleted = keys;
        }
    }

    private static String sqlList(Long[] numbers) {
        return Stream.of(numbers).map(String::valueOf).collect(Collectors.joining(", ", "(", ")"));
    }

    private static String parameters(int count) {
        return "(?" + ", ?".repeat(count - 1) + ")";
    }

    private static String among(List<RowKey> keys) {
        return "id IN " + sqlList(keys.stream().map(RowKey::id).toArray(Long[]::new)) + " AND token IN "
                + sqlList(keys.stream().map(RowKey::token).toArray(Long[]::new));
    }

    /** Writes into {@code refusal} what these rows wait for. */
    void mark(List<RowKey> keys, String mark) throws SQLException {
        statements.update(
                "UPDATE " + rows() + (dialect() == Dialect.MYSQL ? " FORCE INDEX (PRIMARY)" : "")
                        + " SET refusal = ? WHERE " + among(keys),
                mark);
    }

    void noteRefusal(RowKey key, String refusal) throws SQLException {
        statements.update(
                "UPDATE " + rows() + " SET refusal = ? WHERE id = ? AND token = ?",
                storable(refusal),
                key.id(),
                key.token());
    }

    void hold(RowKey key, String refusal) throws SQLException {
        statements.update(
                "UPDATE " + rows() + " SET held = TRUE, refusal = ? WHERE id = ? AND token = ?",
                storable(refusal),
                key.id(),
                key.token());
    }

    /** A refusal can quote the name of a group, and PostgreSQL stores no NUL in a text. */
    private static String storable(String refusal) {
        return refusal.replace('\0', '?');
    }
}
