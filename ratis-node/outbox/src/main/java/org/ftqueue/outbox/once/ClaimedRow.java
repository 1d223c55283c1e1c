package org.ftqueue.outbox.once;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ftqueue.outbox.relay.Statements;
import org.ftqueue.outbox.relay.TablePlace;
import org.jspecify.annotations.Nullable;

/**
 * The row that a call has added, until its transaction ends. The effect may switch the connection to another schema meanwhile, while the
 * job's next run must find the row. Confined to the caller's thread; all methods block.
 *
 * <p>MySQL and H2 keep a switch after the transaction, so it is refused. PostgreSQL does not tell before the commit whether the effect has
 * run SET or SET LOCAL. There the row stays in its table, and the other schema's table gets a copy: any two runs then meet in one table,
 * wherever the pool has left their connections.
 */
final class ClaimedRow {
    private static final String ABORTED = "25P02";

    /** At SERIALIZABLE an UPDATE would lock the index page on which other jobs insert, and make them fail. An upsert takes no such lock. */
    private static final String COMPLETE_ON_POSTGRES = """
            INSERT INTO ftq_once (job_key, name, jobs, keep_ms, check_at_ms) VALUES (?, ?, '', 0, 0)
            ON CONFLICT (job_key, name) DO UPDATE SET outcome = ? WHERE ftq_once.outcome IS NULL
            RETURNING outcome IS NOT NULL, to_regclass('ftq_once') = to_regclass(?), current_setting('search_path'),
                jobs, keep_ms, check_at_ms""";

    /**
     * Gets values, since a SELECT of the row would take that lock too. A copy has no runs. That of another job has outlasted its row,
     * since this call has just added the row again.
     */
    private static final String COPY = """
            (job_key, name, jobs, keep_ms, check_at_ms, outcome, runs) VALUES (?, ?, ?, ?, ?, ?, 0)
            ON CONFLICT (job_key, name) DO UPDATE SET jobs = excluded.jobs, keep_ms = excluded.keep_ms,
                check_at_ms = excluded.check_at_ms, outcome = excluded.outcome, ended = FALSE
            WHERE ftq_once.runs = 0 AND ftq_once.jobs <> excluded.jobs""";

    /** The commit's triggers still get the effect's path. Any other path than the default may itself have been local. */
    private static final String RESET_WITH_COMMIT = """
            SELECT set_config(name, reset_val, false), set_config(name, setting, true)
            FROM pg_settings WHERE name = 'search_path' AND reset_val = ?""";

    /** Does nothing unless the effect's path has outlasted its transaction. */
    private static final String RESET_AFTER_COMMIT = """
            SELECT set_config(name, ?, false) FROM pg_settings WHERE name = 'search_path' AND setting = ? AND setting <> reset_val""";

    private final OnceTable.Id id;
    private final OnceTable.Origin origin;
    private @Nullable TablePlace copy;
    private boolean switched;

    /** The search path at which the effect has ended, if it may still be set after the commit. */
    private @Nullable String mayStay;

    private record Completed(
            boolean stored,
            boolean stillCurrent,
            String searchPath,
            String jobs,
            long keepMillis,
            long checkAtMillis) {}

    private ClaimedRow(OnceTable.Id id, OnceTable.Origin origin) {
        this.id = id;
        this.origin = origin;
    }

    /** Adds the row without an outcome; returns empty if it exists. Waits for an open transaction that has added it. */
    static Optional<ClaimedRow> insert(OnceTable table, OnceTable.Id id, RowJobs job, Duration keep)
            throws SQLException {
        return table.insert(id, job, keep).map(origin -> new ClaimedRow(id, origin));
    }

    /** Returns the table in which {@link #complete} has stored or found a copy of the row. */
    Optional<TablePlace> copy() {
        return Optional.ofNullable(copy);
    }

    /** Returns whether the effect has ended in another schema. */
    boolean hasSwitched() {
        return switched;
    }

    /** Leaves the connection as the call has found it, so that the pool's next call finds the same table. */
    void afterCommit(Connection connection) throws SQLException {
        if (mayStay == null || connection.isClosed()) {
            return;
        }
        OnceTable table = new OnceTable(connection);
        table.query(RESET_AFTER_COMMIT, row -> true, origin.searchPath(), mayStay);
        if (!connection.getAutoCommit()) {
            table.update(0, "COMMIT");
        }
    }

    /** Stores a number with the open row. A rollback to a savepoint restores the earlier one. */
    void setCounter(Connection connection, int value) throws SQLException {
        new OnceTable(connection, origin.schema())
                .update(0, "UPDATE ftq_once SET runs = 1 + ?" + OnceTable.ONE_ROW, value, id.key(), id.name());
    }

    /** Returns the number of {@link #setCounter}; 0 before that, or after a rollback. */
    int counter(Connection connection) throws SQLException {
        return new OnceTable(connection, origin.schema())
                        .query(
                                "SELECT runs - 1 FROM ftq_once" + OnceTable.ONE_ROW,
                                row -> row.getInt(1),
                                id.key(),
                                id.name())
                        .stream()
                        .findFirst()
                        .orElse(0);
    }

    /** Stores the outcome, and returns the row's table. Returns empty after a rollback, which a commit would not report. */
    Optional<TablePlace> complete(Connection connection, byte[] outcome) throws SQLException {
        OnceTable current = new OnceTable(connection);
        if (current.dialect() == OnceDialect.POSTGRESQL) {
            return completeOnPostgres(connection, outcome);
        }
        // The driver's answer saves a query, but it may not have seen a USE.
        String schema = current.place().schema();
        if (!store(current, outcome, schema)) {
            schema = current.exactPlace().schema();
            Optional<String> own = returnToRow(connection);
            if (own.isPresent() && !own.get().equals(schema)) {
                throw new SQLException("the function of once has switched its connection from '" + own.get() + "' to '"
                        + schema + "', where a retry would not find its row; nothing is committed. Choose the tenant"
                        + " before once, or switch back before the function returns");
            } else if (own.isEmpty() || !store(current, outcome, schema)) {
                return Optional.empty();
            }
        }
        return Optional.of(new OnceTable(connection, schema).place());
    }

    /** Returns false also if the connection is in another schema than this one. */
    private boolean store(OnceTable current, byte[] outcome, String schema) throws SQLException {
        String sql = "UPDATE ftq_once SET outcome = ?" + OnceTable.ONE_ROW + " AND outcome IS NULL";
        try {
            return current.dialect() == OnceDialect.MYSQL
                    ? current.update(0, sql + " AND DATABASE() = ?", outcome, id.key(), id.name(), schema) == 1
                    : current.update(0, sql, outcome, id.key(), id.name()) == 1;
        } catch (SQLException e) {
            if (isOfOtherSchema(e) && !isIn(current)) {
                return false;
            }
            throw e;
        }
    }

    /** Returns the schema in which the transaction still has the row, and leaves the connection in that; empty after a rollback. */
    Optional<String> returnToRow(Connection connection) throws SQLException {
        OnceTable current = new OnceTable(connection, origin.schema());
        if (isIn(current)) {
            return Optional.of(current.exactPlace().schema());
        }
        for (String schema : origin.schema().isEmpty() ? current.schemas() : List.<String>of()) {
            if (isIn(new OnceTable(connection, schema))) {
                // Each driver ignores one of these.
                connection.setCatalog(schema);
                connection.setSchema(schema);
                return Optional.of(schema);
            }
        }
        return Optional.empty();
    }

    private boolean isIn(OnceTable table) throws SQLException {
        try {
            String sql = "SELECT 1 FROM ftq_once" + OnceTable.ONE_ROW + " AND outcome IS NULL";
            return !table.query(sql, row -> true, id.key(), id.name()).isEmpty();
        } catch (SQLException e) {
            if (origin.schema().isEmpty() && isOfOtherSchema(e)) {
                return false;
            }
            throw e;
        }
    }

    /** The class of missing tables and privileges. */
    private static boolean isOfOtherSchema(SQLException failure) {
        return String.valueOf(failure.getSQLState()).startsWith("42");
    }

    private Optional<TablePlace> completeOnPostgres(Connection connection, byte[] outcome) throws SQLException {
        OnceTable own = new OnceTable(connection, origin.schema());
        List<Completed> rows;
        try {
            rows = own.queryWithin(
                    0,
                    COMPLETE_ON_POSTGRES,
                    row -> new Completed(
                            row.getBoolean(1),
                            row.getBoolean(2),
                            row.getString(3),
                            row.getString(4),
                            row.getLong(5),
                            row.getLong(6)),
                    id.key(),
                    id.name(),
                    outcome,
                    own.dialect().tableIn(origin.schema()));
        } catch (SQLException e) {
            String problem =
                    "the transaction of once has failed inside the effect; let errors of the database pass, or use a savepoint";
            throw ABORTED.equals(e.getSQLState()) ? new SQLException(problem, ABORTED, e) : e;
        }
        if (rows.isEmpty() || !rows.get(0).stored()) {
            return Optional.empty();
        } else if (!rows.get(0).stillCurrent()) {
            copyInto(new OnceTable(connection), rows.get(0), outcome);
            switched = true;
            if (own.query(RESET_WITH_COMMIT, row -> true, origin.searchPath()).isEmpty()) {
                mayStay = rows.get(0).searchPath();
            }
        }
        return Optional.of(own.place());
    }

    private void copyInto(OnceTable other, Completed row, byte[] outcome) throws SQLException {
        if (!other.query("SELECT has_table_privilege(to_regclass('ftq_once'), 'INSERT')", right -> right.getBoolean(1))
                .contains(true)) {
            return;
        }
        TablePlace place = other.place();
        copy = place;
        String sql = "INSERT INTO " + other.dialect().tableIn(place.schema()) + " " + COPY;
        Object[] values = {id.key(), id.name(), row.jobs(), row.keepMillis(), row.checkAtMillis(), outcome};
        if (other.update(Statements.TIMEOUT_SECONDS, sql, values) == 0) {
            throw new SQLException("the function of once has switched to a schema whose " + place + " already has the"
                    + " row with the job_key '" + id.key() + "', so it has committed before; nothing is committed"
                    + " again. Choose the tenant before once");
        }
    }
}
