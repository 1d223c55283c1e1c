package org.ftqueue.outbox;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;

/** The statements on {@code ftq_once}, for one connection. All methods block. */
final class OnceTable {
    /** A job that may still run is looked up so many times within the time for which its row is kept. */
    static final int CHECKS_PER_KEEP = 24;

    /** A driver ignores interrupts, so a wait for a lock must end by itself. */
    private static final int LOCK_SECONDS = 5;

    private static final String DUPLICATE = "23505";
    private static final String ABORTED = "25P02";
    private static final String ONE_ROW = " WHERE job_key = ? AND name = ?";

    /** At SERIALIZABLE an UPDATE would lock the index page on which other jobs insert, and make them fail. An upsert takes no such lock. */
    private static final String COMPLETE_ON_POSTGRES = """
            INSERT INTO ftq_once (job_key, name, jobs, keep_ms, check_at_ms) VALUES (?, ?, '', 0, 0)
            ON CONFLICT (job_key, name) DO UPDATE SET outcome = ? WHERE ftq_once.outcome IS NULL RETURNING outcome IS NOT NULL""";

    private final Connection connection;
    private final OnceDialect dialect;

    /** The primary key. */
    record Id(String key, String name) {}

    /**
     * A row that is due for a check.
     *
     * @param ended whether the last check found all of its jobs ended
     * @param nowMillis the database's time when it was read
     */
    record Due(Id id, RowJobs jobs, boolean ended, long nowMillis) {}

    /** What a check does with a row. */
    enum Verdict {
        CHECK_AGAIN,
        MARK_ENDED,
        DELETE
    }

    @FunctionalInterface
    interface Work<T> {
        T on(OnceTable table) throws SQLException;
    }

    OnceTable(Connection connection) throws SQLException {
        this.connection = connection;
        this.dialect = OnceDialect.of(connection);
    }

    /** Each statement commits by itself, so a worker that freezes holds no lock. */
    static <T> T autoCommitted(DataSource database, Work<T> work) throws SQLException {
        return Statements.autoCommitted(database, connection -> work.on(new OnceTable(connection)));
    }

    OnceDialect dialect() {
        return dialect;
    }

    /** Returns false if the table exists, which needs no right to create one. */
    boolean create() throws SQLException {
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

    /** Adds a row without an outcome, and returns true, unless it exists. Waits for an open transaction that has added it. */
    boolean insert(Id id, RowJobs job, Duration keep) throws SQLException {
        String sql = "INSERT INTO ftq_once (job_key, name, jobs, keep_ms, check_at_ms) "
                + dialect.valuesIfNew("?, ?, ?, ?, " + dialect.nowMillis() + " + ?");
        try {
            return update(
                            LOCK_SECONDS,
                            sql,
                            id.key(),
                            id.name(),
                            job.text(),
                            keep.toMillis(),
                            keep.toMillis() / CHECKS_PER_KEEP)
                    == 1;
        } catch (SQLException e) {
            if (DUPLICATE.equals(e.getSQLState())) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Notes a later run, and returns the outcome: no bytes for NULL, and empty if the row is gone. The first run's commit can be visible
     * before it is durable. Since this writes, its own commit waits for the disk and the standby, and so covers that one.
     */
    Optional<byte[]> reuse(Id id, RowJobs job, Duration keep) throws SQLException {
        String sql = "UPDATE ftq_once SET runs = runs + 1, ended = FALSE, keep_ms = ?, check_at_ms = "
                + dialect.nowMillis() + " + ?" + ONE_ROW;
        if (update(LOCK_SECONDS, sql, keep.toMillis(), keep.toMillis() / CHECKS_PER_KEEP, id.key(), id.name()) == 0) {
            return Optional.empty();
        }
        Map.Entry<RowJobs, byte[]> stored = query(
                        "SELECT jobs, outcome FROM ftq_once" + ONE_ROW,
                        row -> Map.entry(
                                new RowJobs(row.getString(1)),
                                Objects.requireNonNullElse(row.getBytes(2), new byte[0])),
                        id.key(),
                        id.name())
                .get(0);
        RowJobs all = stored.getKey().plus(job);
        if (!all.equals(stored.getKey())) {
            update(0, "UPDATE ftq_once SET jobs = ?" + ONE_ROW, all.text(), id.key(), id.name());
        }
        return Optional.of(stored.getValue());
    }

    /** Stores the outcome. Returns false if the transaction that has added the row is gone, which a commit would not report. */
    boolean complete(Id id, byte[] outcome) throws SQLException {
        try {
            if (dialect == OnceDialect.POSTGRESQL) {
                return query(COMPLETE_ON_POSTGRES, row -> row.getBoolean(1), id.key(), id.name(), outcome)
                        .contains(true);
            }
            return update(
                            0,
                            "UPDATE ftq_once SET outcome = ?" + ONE_ROW + " AND outcome IS NULL",
                            outcome,
                            id.key(),
                            id.name())
                    == 1;
        } catch (SQLException e) {
            if (ABORTED.equals(e.getSQLState())) {
                throw new SQLException(
                        "the transaction of once has failed inside the effect; let errors of the database pass, or use a savepoint",
                        ABORTED,
                        e);
            }
            throw e;
        }
    }

    /** Returns whether the row exists without an outcome. */
    boolean isIncomplete(Id id) throws SQLException {
        return !query("SELECT 1 FROM ftq_once" + ONE_ROW + " AND outcome IS NULL", row -> true, id.key(), id.name())
                .isEmpty();
    }

    // ---- the cleanup

    List<Due> due(int limit) throws SQLException {
        String now = dialect.nowMillis();
        return query(
                "SELECT job_key, name, jobs, ended, " + now + " FROM ftq_once WHERE check_at_ms <= " + now
                        + " ORDER BY check_at_ms LIMIT " + limit,
                row -> new Due(
                        new Id(text(row, 1), text(row, 2)),
                        new RowJobs(row.getString(3)),
                        row.getBoolean(4),
                        row.getLong(5)));
    }

    /** Changes rows that have one name, and returns their number. It leaves those that a run or a check has changed since {@link #due}. */
    int apply(Verdict verdict, List<Due> rows) throws SQLException {
        boolean mysql = dialect == OnceDialect.MYSQL;
        // In InnoDB, a scan would lock the gaps into which jobs insert.
        String table = mysql ? "ftq_once FORCE INDEX (PRIMARY)" : "ftq_once";
        String later = ", check_at_ms = " + dialect.nowMillis() + " + keep_ms";
        String change = switch (verdict) {
            case CHECK_AGAIN -> "UPDATE " + table + " SET ended = FALSE" + later + " / " + CHECKS_PER_KEEP + " WHERE";
            case MARK_ENDED -> "UPDATE " + table + " SET ended = TRUE" + later + " WHERE";
            case DELETE -> "DELETE " + (mysql ? "ftq_once " : "") + "FROM " + table + " WHERE ended AND";
        };
        List<Object> parameters = new ArrayList<>(
                List.of(rows.get(0).nowMillis(), rows.get(0).id().name()));
        rows.forEach(row -> parameters.add(row.id().key()));
        // The sum keeps the planner from the index of that column, where all due rows would be read.
        return update(
                Statements.TIMEOUT_SECONDS,
                change + " check_at_ms + 0 <= ? AND name = ? AND job_key IN (?" + ", ?".repeat(rows.size() - 1) + ")",
                parameters.toArray());
    }

    private String text(ResultSet row, int column) throws SQLException {
        return dialect == OnceDialect.MYSQL
                ? new String(row.getBytes(column), StandardCharsets.UTF_8)
                : row.getString(column);
    }

    /** A timeout of 0 is none. */
    private int update(int timeoutSeconds, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            execute(statement, timeoutSeconds, parameters);
            return statement.getUpdateCount();
        }
    }

    private <T> List<T> query(String sql, Statements.Reader<T> reader, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            execute(statement, Statements.TIMEOUT_SECONDS, parameters);
            return Statements.rows(statement, reader);
        }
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
}
