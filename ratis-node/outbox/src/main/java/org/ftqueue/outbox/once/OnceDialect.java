package org.ftqueue.outbox.once;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.Set;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.outbox.relay.Dialect;
import org.ftqueue.outbox.relay.PgJdbc;
import org.ftqueue.outbox.relay.Schema;
import org.ftqueue.outbox.relay.Statements;

/** The SQL for {@code ftq_once} that differs between databases. These are the databases of {@link Dialect}, and SQLite. */
public enum OnceDialect {
    POSTGRESQL,
    /** Also MariaDB. */
    MYSQL,
    SQLITE,
    H2;

    private static final int MYSQL_LOCK_WAIT_TIMEOUT = 1205;
    private static final int MARIADB_RECORD_CHANGED = 1020;
    private static final int MYSQL_NO_SUCH_SAVEPOINT = 1305;
    private static final int SQLITE_BUSY = 5;

    /** Throws {@link WorkerFaultException} for any other database. */
    static OnceDialect of(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        return switch (product) {
            case "PostgreSQL" -> POSTGRESQL;
            case "MySQL", "MariaDB" -> MYSQL;
            case "SQLite" -> SQLITE;
            case "H2" -> H2;
            default ->
                throw new WorkerFaultException("once needs PostgreSQL, MySQL, MariaDB, SQLite or H2, not " + product);
        };
    }

    /** Returns the statements that create the table. They can run more than once. */
    public String script() {
        return switch (this) {
            case POSTGRESQL -> Schema.resource("once-postgresql.sql");
            case MYSQL -> Schema.resource("once-mysql.sql");
            case SQLITE -> Schema.resource("once-sqlite.sql");
            case H2 -> POSTGRESQL.script().replace(" COLLATE \"C\"", "");
        };
    }

    /** Returns an expression for the milliseconds since 1970. All workers use this one clock. */
    String nowMillis() {
        return switch (this) {
            case POSTGRESQL, H2 -> "CAST(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) * 1000 AS BIGINT)";
            case MYSQL -> "(TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6)) DIV 1000)";
            case SQLITE -> "CAST((julianday('now') - 2440587.5) * 86400000 AS INTEGER)";
        };
    }

    /** Returns the end of an INSERT that counts one row only if its key is new. H2 throws instead. */
    String valuesIfNew(String expressions) {
        String values = "VALUES (" + expressions + ")";
        return switch (this) {
            case POSTGRESQL ->
                Dialect.POSTGRESQL.values(expressions) + " AND " + PgJdbc.SHOW_WARNINGS
                        + " <> '' ON CONFLICT DO NOTHING";
            // INSERT IGNORE takes a shared lock, with which two later runs would deadlock.
            case MYSQL -> values + " ON DUPLICATE KEY UPDATE check_at_ms = check_at_ms + 1";
            case SQLITE -> values + " ON CONFLICT DO NOTHING";
            case H2 -> values;
        };
    }

    /** Returns a query for the schemas that have the table. */
    String schemasWithTable() {
        return switch (this) {
            case POSTGRESQL -> "SELECT schemaname FROM pg_tables WHERE tablename = 'ftq_once'";
            case MYSQL -> "SELECT table_schema FROM information_schema.tables WHERE table_name = 'ftq_once'";
            case H2 -> "SELECT table_schema FROM information_schema.tables WHERE lower(table_name) = 'ftq_once'";
            case SQLITE -> "SELECT '' WHERE FALSE";
        };
    }

    String tableIn(String schema) {
        String quote = this == MYSQL ? "`" : "\"";
        return quote + schema.replace(quote, quote + quote) + quote + ".ftq_once";
    }

    /** Returns whether a statement needs a timeout to stop waiting for a lock. The embedded databases have a short one of their own. */
    boolean waitsLong() {
        return this == POSTGRESQL || this == MYSQL;
    }

    /** Returns whether this is a timeout, a deadlock or a serialization failure. */
    boolean isContention(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        int code = failure.getErrorCode();
        return failure instanceof SQLTimeoutException
                || state.equals("40001")
                || switch (this) {
                    case POSTGRESQL -> Set.of("40P01", "55P03", "57014").contains(state);
                    case MYSQL -> code == MYSQL_LOCK_WAIT_TIMEOUT || code == MARIADB_RECORD_CHANGED;
                    case SQLITE -> code == SQLITE_BUSY;
                    case H2 -> state.equals("90131");
                };
    }

    /** InnoDB drops all savepoints at a deadlock, and the failed rollback to one then hides that deadlock. */
    boolean hasLostSavepoint(SQLException failure) {
        return this == MYSQL && failure.getErrorCode() == MYSQL_NO_SUCH_SAVEPOINT;
    }

    boolean isMissingTable(SQLException failure) {
        return this == SQLITE
                ? String.valueOf(failure.getMessage()).contains("no such table")
                : Statements.NO_SUCH_TABLE.contains(String.valueOf(failure.getSQLState()));
    }
}
