package org.ftqueue.outbox.once;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.outbox.relay.Dialect;
import org.ftqueue.outbox.relay.PgJdbc;
import org.ftqueue.outbox.relay.Statements;
import org.ftqueue.outbox.relay.TablePlace;

/** The statements on {@code ftq_once}, for one connection. All methods block. */
public final class OnceTable {
    /** A job that may still run is looked up so many times within the time for which its row is kept. */
    static final int CHECKS_PER_KEEP = 24;

    static final String ONE_ROW = " WHERE job_key = ? AND name = ?";

    /** A driver ignores interrupts, so a wait for a lock must end by itself. */
    private static final int LOCK_SECONDS = 5;

    private static final int CHANGED_AT_ONCE = 100;
    private static final String DUPLICATE = "23505";

    private static final List<String> BEFORE_TABLE = List.of("FROM ", "INTO ", "UPDATE ", "DELETE ");
    private static final String SCHEMA_ON_POSTGRES =
            "(pg_identify_object_as_address('pg_class'::regclass, to_regclass('ftq_once'), 0)).object_names[1]";
    private static final String ORIGIN_ON_POSTGRES =
            " RETURNING " + SCHEMA_ON_POSTGRES + ", current_setting('search_path')";

    private final Connection connection;
    private final OnceDialect dialect;
    /** Empty for the table that the connection finds by itself. */
    private final String schema;

    /** The primary key. */
    public record Id(String key, String name) {}

    /**
     * A row that is due for a check.
     *
     * @param ended whether the last check found all of its jobs ended
     * @param nowMillis the database's time when it was read
     */
    record Due(Id id, RowJobs jobs, boolean ended, long checkAtMillis, long nowMillis) {}

    /** Where PostgreSQL has put a new row. Both are empty for the other databases, which would need a query. */
    record Origin(String schema, String searchPath) {}

    /** What a later run finds. {@code outcome} has no bytes for NULL. */
    record Stored(RowJobs jobs, byte[] outcome) {}

    /** What a check does with a row. */
    enum Verdict {
        CHECK_AGAIN,
        MARK_ENDED,
        DELETE
    }

    @FunctionalInterface
    public interface Work<T> {
        T on(OnceTable table) throws SQLException;
    }

    public OnceTable(Connection connection) throws SQLException {
        this(connection, "");
    }

    public OnceTable(Connection connection, String schema) throws SQLException {
        this.schema = schema;
        this.connection = connection;
        this.dialect = OnceDialect.of(connection);
    }

    /** Returns where the table is. Without a table, the schema may be empty. */
    TablePlace place() throws SQLException {
        String found = schema;
        if (schema.isEmpty()) {
            found = switch (dialect) {
                case POSTGRESQL ->
                    query("SELECT coalesce(" + SCHEMA_ON_POSTGRES + ", '')", row -> row.getString(1))
                            .get(0);
                // The drivers have an option that calls a database a schema.
                case MYSQL -> connection.getSchema() == null ? connection.getCatalog() : connection.getSchema();
                case H2 -> connection.getSchema();
                case SQLITE -> "";
            };
        }
        String url = dialect == OnceDialect.MYSQL
                ? TablePlace.cachedUrlOf(connection)
                : String.valueOf(connection.getMetaData().getURL());
        return new TablePlace(url, Objects.requireNonNullElse(found, ""));
    }

    /** As {@link #place}, and asks the server: a driver of MySQL may not have seen a USE. */
    TablePlace exactPlace() throws SQLException {
        String asked = dialect == OnceDialect.MYSQL && schema.isEmpty()
                ? query("SELECT coalesce(DATABASE(), '')", row -> row.getString(1))
                        .get(0)
                : schema;
        return new OnceTable(connection, asked).place();
    }

    /** Returns all schemas that have the table. */
    List<String> schemas() throws SQLException {
        return query(dialect.schemasWithTable(), row -> row.getString(1));
    }

    OnceDialect dialect() {
        return dialect;
    }

    /** Returns false if the table exists, which needs no right to create one. */
    public boolean create() throws SQLException {
        try {
            update(Statements.TIMEOUT_SECONDS, "SELECT 1 FROM ftq_once WHERE 1 = 0");
            return false;
        } catch (SQLException missing) {
            for (String statement : dialect.script().strip().split(";")) {
                try {
                    update(Statements.TIMEOUT_SECONDS, statement);
                } catch (SQLException createdMeanwhile) {
                    update(Statements.TIMEOUT_SECONDS, statement);
                }
            }
            return true;
        }
    }

    // ---- in the transaction of an effect

    /** Adds a row without an outcome; returns empty if it exists. Waits for an open transaction that has added it. */
    Optional<Origin> insert(Id id, RowJobs job, Duration keep) throws SQLException {
        String sql = "INSERT INTO ftq_once (job_key, name, jobs, keep_ms, check_at_ms) "
                + dialect.valuesIfNew("?, ?, ?, ?, " + dialect.nowMillis() + " + ?");
        Object[] values = {id.key(), id.name(), job.text(), keep.toMillis(), keep.toMillis() / CHECKS_PER_KEEP};
        try {
            if (dialect == OnceDialect.POSTGRESQL) {
                Statements.Reader<Origin> origin = row -> new Origin(row.getString(1), row.getString(2));
                return queryWithin(LOCK_SECONDS, sql + ORIGIN_ON_POSTGRES, origin, values).stream()
                        .findFirst();
            }
            return update(LOCK_SECONDS, sql, values) == 1 ? Optional.of(new Origin("", "")) : Optional.empty();
        } catch (SQLException e) {
            if (DUPLICATE.equals(e.getSQLState())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Notes a later run, and returns the row; empty if it is gone. The first run's commit can be visible
     * before it is durable. Since this writes, its own commit waits for the disk and the standby, and so covers that one.
     */
    Optional<Stored> reuse(Id id, RowJobs job, Duration keep) throws SQLException {
        String sql = "UPDATE ftq_once SET runs = runs + 1, ended = FALSE, keep_ms = ?, check_at_ms = "
                + dialect.nowMillis() + " + ?" + ONE_ROW;
        if (update(LOCK_SECONDS, sql, keep.toMillis(), keep.toMillis() / CHECKS_PER_KEEP, id.key(), id.name()) == 0) {
            return Optional.empty();
        }
        Stored stored = query(
                        "SELECT jobs, outcome FROM ftq_once" + ONE_ROW,
                        row -> new Stored(
                                new RowJobs(row.getString(1)),
                                Objects.requireNonNullElse(row.getBytes(2), new byte[0])),
                        id.key(),
                        id.name())
                .get(0);
        RowJobs all = stored.jobs().plus(job);
        if (!all.equals(stored.jobs())) {
            update(0, "UPDATE ftq_once SET jobs = ?" + ONE_ROW, all.text(), id.key(), id.name());
        }
        return Optional.of(stored);
    }

    /** Returns whether the job with this idempotency key has committed the row's effect, or has found it committed. */
    public boolean wasUsedBy(Id id, String idempotencyKey) throws SQLException {
        return query("SELECT jobs FROM ftq_once" + ONE_ROW, row -> row.getString(1), id.key(), id.name()).stream()
                .flatMap(String::lines)
                .anyMatch(line -> new RowJobs(line).beginsWith(idempotencyKey));
    }

    /** Writes the row if the condition holds. As with {@link #reuse}, this transaction's commit then covers the one that has added it. */
    void touch(Id id, String condition) throws SQLException {
        String durably = dialect == OnceDialect.POSTGRESQL
                ? " AND " + Dialect.POSTGRESQL.durably() + " AND " + PgJdbc.SHOW_WARNINGS + " <> ''"
                : "";
        update(
                LOCK_SECONDS,
                "UPDATE ftq_once SET runs = runs + 1" + ONE_ROW + " AND " + condition + durably,
                id.key(),
                id.name());
    }

    Optional<byte[]> outcome(Id id) throws SQLException {
        return query(
                        "SELECT outcome FROM ftq_once" + ONE_ROW + " AND outcome IS NOT NULL",
                        row -> row.getBytes(1),
                        id.key(),
                        id.name())
                .stream()
                .findFirst();
    }

    /** Throws {@link WorkerFaultException} if this is the cause of the failure. */
    void throwIfMissing(SQLException failure) {
        if (dialect.isMissingTable(failure)) {
            throw new WorkerFaultException("the database lacks the table ftq_once; create it with Once.createTable,"
                    + " 'ftq outbox create-tables' or the SQL of 'ftq outbox schema'");
        }
    }

    // ---- the cleanup

    /** Returns whether the table exists. PostgreSQL would write each failed query into its log. */
    public boolean exists() throws SQLException {
        try {
            return query(
                            dialect == OnceDialect.POSTGRESQL
                                    ? "SELECT to_regclass('ftq_once')"
                                    : "SELECT count(*) FROM ftq_once WHERE 1 = 0",
                            row -> row.getString(1) != null)
                    .contains(true);
        } catch (SQLException e) {
            if (dialect.isMissingTable(e)) {
                return false;
            }
            throw e;
        }
    }

    /** Returns the rows that have been due for longest, without those that only other clusters have used. */
    List<Due> due(long setId, int limit) throws SQLException {
        String now = dialect.nowMillis();
        return select(
                now,
                "check_at_ms <= " + now + " AND (jobs LIKE ? OR jobs NOT LIKE ?) ORDER BY check_at_ms LIMIT " + limit,
                "%" + RowJobs.keyOfCluster(setId) + " %",
                "%" + RowJobs.CLUSTER + "%");
    }

    /** {@code now} is the expression for {@link Due#nowMillis}. */
    List<Due> select(String now, String condition, Object... parameters) throws SQLException {
        return query(
                "SELECT job_key, name, jobs, ended, check_at_ms, " + now + " FROM ftq_once WHERE " + condition,
                row -> new Due(
                        new Id(text(row, 1), text(row, 2)),
                        new RowJobs(row.getString(3)),
                        row.getBoolean(4),
                        row.getLong(5),
                        row.getLong(6)),
                parameters);
    }

    /** Changes the rows of one query, and returns their number. It leaves those that a run or a check has changed since that query. */
    int apply(Verdict verdict, List<Due> rows) throws SQLException {
        String later = ", check_at_ms = " + dialect.nowMillis() + " + keep_ms";
        return change(
                switch (verdict) {
                    case CHECK_AGAIN ->
                        "UPDATE " + byKey() + " SET ended = FALSE" + later + " / " + CHECKS_PER_KEEP + " WHERE";
                    case MARK_ENDED -> "UPDATE " + byKey() + " SET ended = TRUE" + later + " WHERE";
                    case DELETE ->
                        (dialect == OnceDialect.MYSQL
                                        ? Dialect.BY_KEY_IS_SAFE + "DELETE ftq_once FROM "
                                        : "DELETE FROM ")
                                + byKey() + " WHERE ended AND";
                },
                rows);
    }

    /** As {@link #apply}, for an expression of the next check. */
    int checkAt(String millis, List<Due> rows) throws SQLException {
        return change("UPDATE " + byKey() + " SET check_at_ms = " + millis + " WHERE", rows);
    }

    /** In InnoDB, a scan would lock the gaps into which jobs insert. */
    private String byKey() {
        return dialect == OnceDialect.MYSQL ? "ftq_once FORCE INDEX (PRIMARY)" : "ftq_once";
    }

    private int change(String statement, List<Due> all) throws SQLException {
        int changed = 0;
        for (int from = 0; from < all.size(); from += CHANGED_AT_ONCE) {
            List<Due> rows = all.subList(from, Math.min(from + CHANGED_AT_ONCE, all.size()));
            List<Object> parameters = new ArrayList<>(List.of(
                    rows.stream().mapToLong(Due::checkAtMillis).min().orElseThrow(),
                    rows.get(0).nowMillis()));
            rows.forEach(
                    row -> parameters.addAll(List.of(row.id().key(), row.id().name())));
            String keys = String.join(" OR ", Collections.nCopies(rows.size(), "job_key = ? AND name = ?"));
            try {
                // The sum keeps the planner from the index of that column, where all due rows would be read.
                changed += update(
                        Statements.TIMEOUT_SECONDS,
                        statement + " check_at_ms + 0 BETWEEN ? AND ? AND (" + keys + ")",
                        parameters.toArray());
            } catch (SQLException e) {
                // The class of deadlocks and serialization failures: another worker has these rows.
                if (!String.valueOf(e.getSQLState()).startsWith("40")) {
                    throw e;
                }
            }
        }
        return changed;
    }

    String text(ResultSet row, int column) throws SQLException {
        return dialect == OnceDialect.MYSQL
                ? new String(row.getBytes(column), StandardCharsets.UTF_8)
                : row.getString(column);
    }

    /** A timeout of 0 is none. */
    int update(int timeoutSeconds, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(inSchema(sql))) {
            execute(statement, timeoutSeconds, parameters);
            return statement.getUpdateCount();
        }
    }

    <T> List<T> query(String sql, Statements.Reader<T> reader, Object... parameters) throws SQLException {
        return queryWithin(Statements.TIMEOUT_SECONDS, sql, reader, parameters);
    }

    <T> List<T> queryWithin(int timeoutSeconds, String sql, Statements.Reader<T> reader, Object... parameters)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(inSchema(sql))) {
            execute(statement, timeoutSeconds, parameters);
            return Statements.rows(statement, reader);
        }
    }

    private String inSchema(String sql) {
        if (schema.isEmpty()) {
            return sql;
        }
        String table = dialect.tableIn(schema);
        for (String word : BEFORE_TABLE) {
            sql = sql.replace(word + "ftq_once", word + table);
        }
        return sql;
    }

    private void execute(PreparedStatement statement, int timeoutSeconds, Object... parameters) throws SQLException {
        // The cleanup, which has no transaction, needs a plan for the table's present size.
        if (dialect == OnceDialect.POSTGRESQL && (PgJdbc.adaptToPooler(connection) || connection.getAutoCommit())) {
            PgJdbc.withoutServerName(statement);
        }
        if (dialect.waitsLong()) {
            statement.setQueryTimeout(timeoutSeconds);
        }
        for (int i = 0; i < parameters.length; i++) {
            if (dialect == OnceDialect.MYSQL && parameters[i] instanceof String text) {
                Dialect.MYSQL.setText(statement, i + 1, text);
            } else {
                statement.setObject(i + 1, parameters[i]);
            }
        }
        statement.execute();
    }

    /** Returns a key, name or schema that the table can store. */
    public static String checked(String what, String text) {
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > Label.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "the " + what + " of once has 1 to " + Label.MAX_BYTES + " bytes, not " + bytes);
        } else if (text.indexOf('\0') >= 0
                || !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new IllegalArgumentException("the " + what + " of once must be valid Unicode without NUL");
        }
        return text;
    }
}
