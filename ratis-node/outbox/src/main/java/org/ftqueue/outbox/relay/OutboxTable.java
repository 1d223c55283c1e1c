package org.ftqueue.outbox.relay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/** The reads and writes of {@code ftq_outbox}. Thread-safe; methods block. */
public final class OutboxTable {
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

    /** The tags of a push's group and unique key. */
    private static final int GROUP_TAG = 7;

    private static final int UNIQUE_TAG = 8;

    public final IdentityTable identity;

    private final Statements statements;

    /** Whether a row without {@code push} was seen. Until then the table may be one of 0.4.0, which lacks the readable columns. */
    private volatile boolean readable;

    /** What is known to be durable. This only saves flushes. */
    private volatile List<RowKey> durablyDeleted = List.of();

    /** A condition of each select whose rows may be pushed. */
    private volatile String isOwned = "FALSE";

    /** The condition for the rows that this relay moves: in the test kit, those since its start. */
    private volatile String inScope = "TRUE";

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

    public OutboxTable(DataSource database) {
        this.statements = new Statements(database);
        this.identity = new IdentityTable(statements);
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

    /** From now on, selects find rows only while the database has this identity. A test kit finds the rows since its start instead. */
    void restrictTo(IdentityTable.Identity own, OptionalLong testKitSinceMillis) throws SQLException {
        if (testKitSinceMillis.isPresent()) {
            restrictToRowsSince(testKitSinceMillis.getAsLong());
        }
        isOwned = testKitSinceMillis.isPresent() ? "TRUE" : identity.isStill(own);
    }

    /** The database has a clock of its own. It is read first, so that the limit errs towards older rows. */
    private void restrictToRowsSince(long millis) throws SQLException {
        if (inScope.equals("TRUE")) {
            long nowMicros = statements
                    .query(
                            "SELECT " + dialect().epochMicros("") + ", count(*) FROM " + name().identity() + " WHERE "
                                    + dialect().onPrimary(),
                            row -> row.getLong(1))
                    .get(0);
            long agoMicros = TimeUnit.MILLISECONDS.toMicros(Clock.system().timeOfDayMillis() - millis + 2);
            inScope = dialect().epochMicros("created_at") + " >= " + (nowMicros - agoMicros);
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

    Relay.Backlog backlog() throws SQLException {
        return statements
                .query(
                        "SELECT count(*), " + dialect().ageMicros("min(created_at)") + " FROM " + rows() + " WHERE "
                                + dialect().onPrimary(),
                        row -> new Relay.Backlog(row.getLong(1), Duration.of(row.getLong(2), ChronoUnit.MICROS)))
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
                + inScope + " AND " + NOT_WAITING_FOR_ITS_BATCH.formatted(rows());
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
                        + " AS name, refusal FROM " + rows() + " WHERE held = TRUE AND batch > ? AND " + inScope
                        + " AND "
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

    /**
     * Returns the id of the last row up to this id that a push must not overtake: one of its queue with its group, or with the key that it
     * replaces. Returns 0 for none. It can also be that of an encoded push whose body has the same bytes.
     */
    long lastRowBefore(@Nullable Connection held, Label queue, PushOptions options, long upToId) throws SQLException {
        List<String> encoded = new ArrayList<>();
        List<String> columns = new ArrayList<>();
        Dialect dialect = dialect();
        options.group().ifPresent(group -> {
            encoded.add(dialect.contains("push", tagged(GROUP_TAG, group)));
            columns.add(dialect.selected("group_key") + " = " + dialect.literal(group.toString()));
        });
        options.unique().filter(key -> options.replace()).ifPresent(key -> {
            encoded.add(dialect.contains("push", tagged(UNIQUE_TAG, key)));
            columns.add(dialect.selected("unique_key") + " = " + dialect.literal(key.toString()));
        });
        String ofQueue = " FROM " + rows() + " WHERE queue = ? AND id <= " + upToId + " AND " + inScope + " AND "
                + dialect.onPrimary();
        // Only a table that has a row without push is known to have the readable columns.
        long[] last = statements
                .queryOn(
                        held,
                        "SELECT max(CASE WHEN " + String.join(" OR ", encoded)
                                + " THEN id END), max(CASE WHEN push IS NULL THEN id END)" + ofQueue,
                        row -> new long[] {row.getLong(1), row.getLong(2)},
                        queue.toString())
                .get(0);
        if (last[1] <= last[0]) {
            return last[0];
        }
        String sql = "SELECT max(id)" + ofQueue + " AND (" + String.join(" OR ", columns) + ")";
        return Math.max(
                last[0],
                statements
                        .queryOn(held, sql, row -> row.getLong(1), queue.toString())
                        .get(0));
    }

    private static byte[] tagged(int tag, Label value) {
        return new WireWriter().u8(tag).bytes16(value.utf8()).toByteArray();
    }

    /** Counts the rows up to this id, apart from those with these keys. */
    long countUpTo(long id, List<RowKey> except) throws SQLException {
        String sql = "SELECT count(*) FROM " + rows() + " WHERE id <= " + id + " AND "
                + dialect().onPrimary();
        return statements
                .query(except.isEmpty() ? sql : sql + " AND NOT (" + among(except) + ")", row -> row.getLong(1))
                .get(0);
    }

    /** Deletes the rows up to this id; in the test kit, only those since its start. */
    void deleteUpTo(long id) throws SQLException {
        statements.update("DELETE FROM " + rows() + " WHERE id <= " + id + " AND " + inScope + " AND "
                + dialect().durably());
    }

    private List<Listed> list(String where, int columnBytes, boolean durable, Object... parameters)
            throws SQLException {
        boolean withReadable = readable;
        String sql = "SELECT id, token, held, " + dialect().selected("queue") + " AS queue, "
                + dialect().selected("batch") + " AS batch, " + commandColumns(withReadable, columnBytes)
                + " FROM " + rows() + " o WHERE " + where + " AND " + isOwned + " AND "
                + dialect().onPrimary() + " ORDER BY id LIMIT "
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
            case MYSQL ->
                Dialect.BY_KEY_IS_SAFE + "DELETE " + rows() + " FROM " + rows() + " FORCE INDEX (PRIMARY) WHERE "
                        + among(keys);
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

    static String among(List<RowKey> keys) {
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

    /** Writes why these rows were refused, in one statement. With {@code hold}, their batches wait for them. */
    void noteRefusals(Map<RowKey, String> refusals, boolean hold) throws SQLException {
        if (refusals.isEmpty()) {
            return;
        }
        List<RowKey> keys = List.copyOf(refusals.keySet());
        StringBuilder texts = new StringBuilder();
        for (RowKey key : keys) {
            texts.append(" WHEN " + key.id() + " THEN "
                    + dialect().literal(storable(Objects.requireNonNull(refusals.get(key)))));
        }
        statements.update("UPDATE " + rows() + (dialect() == Dialect.MYSQL ? " FORCE INDEX (PRIMARY)" : "") + " SET "
                + (hold ? "held = TRUE, " : "") + "refusal = CASE id" + texts + " END WHERE " + among(keys));
    }

    /** A refusal can quote the name of a group, and PostgreSQL stores no NUL in a text. */
    private static String storable(String refusal) {
        return refusal.replace('\0', '?');
    }
}
