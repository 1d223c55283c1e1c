package org.ftqueue.outbox;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The SQL that differs between the supported databases. */
enum Dialect {
    POSTGRESQL,
    /** Also MariaDB. */
    MYSQL,
    SQLITE,
    H2;

    /** Is part of the error that {@link #onPrimary} raises. */
    static final String STANDBY = "ftq_outbox was read on a standby";

    /** Throws for any other database. */
    static Dialect of(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        return switch (product) {
            case "PostgreSQL" -> POSTGRESQL;
            case "MySQL", "MariaDB" -> MYSQL;
            case "SQLite" -> SQLITE;
            case "H2" -> H2;
            default ->
                throw new SQLException("the outbox needs PostgreSQL, MySQL, MariaDB, SQLite or H2, not " + product);
        };
    }

    /** Returns whether a server's lock timeout or a deadlock has undone the statement, so that it can run again. */
    boolean hasLostLock(SQLException failure) {
        return switch (this) {
            case POSTGRESQL -> Set.of("55P03", "40P01").contains(String.valueOf(failure.getSQLState()));
            case MYSQL -> Set.of(1205, 1213).contains(failure.getErrorCode());
            // Their drivers wait for a lock themselves.
            case SQLITE, H2 -> false;
        };
    }

    /** Returns a true condition. On PostgreSQL it makes the commit of its transaction synchronous, so a crash undoes nothing that a relay saw. */
    String durably() {
        return switch (this) {
            case POSTGRESQL ->
                "CASE current_setting('synchronous_commit') WHEN 'off' THEN set_config('synchronous_commit', 'on', true) = 'on' ELSE TRUE END";
            case MYSQL, SQLITE, H2 -> "TRUE";
        };
    }

    /** Returns the part of an INSERT that adds one row of these expressions, {@link #durably}. */
    String values(String expressions) {
        return switch (this) {
            case POSTGRESQL -> "SELECT " + expressions + " WHERE " + durably();
            // INSERT ... SELECT would take MariaDB's table-wide AUTO-INC lock.
            case MYSQL, SQLITE, H2 -> "VALUES (" + expressions + ")";
        };
    }

    /**
     * Returns a true condition that fails on a standby, also if there are no rows. A standby may still have rows that were pushed and
     * deleted. A proxy routes each statement by itself, so every read has the condition.
     */
    String onPrimary() {
        return switch (this) {
            // Plain SQL raises an error with a text of its own only by a cast that fails.
            case POSTGRESQL ->
                "(SELECT CAST(CASE WHEN " + isStandby() + " THEN '" + STANDBY + "' ELSE 'true' END AS BOOLEAN))";
            // Here a cast only warns, but an overflow is an error.
            case MYSQL -> "EXP(IF(" + isStandby() + ", 1000, 0)) = 1";
            case SQLITE, H2 -> "TRUE";
        };
    }

    /** Returns a condition that is true on a standby. */
    String isStandby() {
        return switch (this) {
            case POSTGRESQL -> "pg_is_in_recovery()";
            // Later versions of MariaDB give read_only as a word.
            case MYSQL -> "(CAST(@@global.read_only AS BINARY) NOT IN ('0', 'OFF') OR @@global.innodb_read_only)";
            case SQLITE, H2 -> "FALSE";
        };
    }

    /** Returns whether {@link #onPrimary} has raised this error. */
    boolean isFromStandby(SQLException failure) {
        return this == MYSQL
                ? "22003".equals(failure.getSQLState())
                : String.valueOf(failure.getMessage()).contains(STANDBY);
    }

    /**
     * Returns a relay's statement as it is sent. On PostgreSQL it runs at READ COMMITTED, so that two relays can delete the same rows.
     * It also asks Pgpool-II for the primary.
     */
    String ofRelay(String statement) {
        // The driver sends both statements in one implicit transaction, at whose end the setting is reset.
        return this == POSTGRESQL
                ? "SET transaction_isolation = 'read committed';/*NO LOAD BALANCE*/" + statement
                : statement;
    }

    /** Returns an expression for the microseconds since this time. */
    String ageMicros(String time) {
        return switch (this) {
            case POSTGRESQL -> "CAST(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP - " + time + ") * 1000000 AS BIGINT)";
            case MYSQL -> "TIMESTAMPDIFF(MICROSECOND, " + time + ", UTC_TIMESTAMP(6))";
            case SQLITE -> "CAST(round((julianday('now') - julianday(" + time + ")) * 86400000) AS INTEGER) * 1000";
            case H2 -> "DATEDIFF(MICROSECOND, " + time + ", CURRENT_TIMESTAMP)";
        };
    }

    /** Returns an expression for the bytes of a column. SQLite has OCTET_LENGTH only since 3.43. */
    String bytesOf(String column) {
        return this == SQLITE ? "length(CAST(" + column + " AS BLOB))" : "OCTET_LENGTH(" + column + ")";
    }

    /** Returns the name of the function that gives the largest of its arguments. */
    String greatest() {
        return this == SQLITE ? "max" : "GREATEST";
    }

    /**
     * Returns a text column as a query must select it for {@link #text}. MySQL gets and gives text as bytes: it would put '?' for each
     * character that the connection's character set lacks.
     */
    String selected(String column) {
        return this == MYSQL ? "CAST(" + column + " AS BINARY)" : column;
    }

    /** Reads a column that was {@link #selected}; returns null for NULL. */
    @Nullable
    String text(ResultSet row, String label) throws SQLException {
        if (this != MYSQL) {
            return row.getString(label);
        }
        byte[] bytes = row.getBytes(label);
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    /** Sets a parameter, whose index counts from 1. */
    void setText(PreparedStatement statement, int index, @Nullable String text) throws SQLException {
        if (this == MYSQL && text != null) {
            statement.setBytes(index, text.getBytes(StandardCharsets.UTF_8));
        } else {
            statement.setString(index, text);
        }
    }

    /** Returns what a SELECT without a table needs before its WHERE. */
    String fromNoTable() {
        return this == MYSQL ? " FROM DUAL" : "";
    }
}
