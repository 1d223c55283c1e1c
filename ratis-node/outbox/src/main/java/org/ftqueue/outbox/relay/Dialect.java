package org.ftqueue.outbox.relay;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The SQL that differs between the supported databases. */
public enum Dialect {
    POSTGRESQL,
    /** Also MariaDB. */
    MYSQL,
    SQLITE,
    H2;

    /** Is part of the error that {@link #onPrimary} raises. */
    static final String STANDBY = "ftq_outbox was read on a standby";

    /** Begins a DELETE of rows that are named by their keys. With {@code sql_safe_updates}, MariaDB refuses one with FORCE INDEX. */
    public static final String BY_KEY_IS_SAFE = "/*M! SET STATEMENT sql_safe_updates = 0 FOR */ ";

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
    public String durably() {
        return switch (this) {
            case POSTGRESQL ->
                "CASE current_setting('synchronous_commit') WHEN 'off' THEN set_config('synchronous_commit', 'on', true) = 'on' ELSE TRUE END";
            case MYSQL, SQLITE, H2 -> "TRUE";
        };
    }

    /** Returns the part of an INSERT that adds one row of these expressions, {@link #durably}. */
    public String values(String expressions) {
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
        return failsOnStandby(isStandby());
    }

    /** As {@link #onPrimary}, with another condition for a standby. */
    String failsOnStandby(String isStandby) {
        return switch (this) {
            // Plain SQL raises an error with a text of its own only by a cast that fails.
            case POSTGRESQL ->
                "(SELECT CAST(CASE WHEN " + isStandby + " THEN '" + STANDBY + "' ELSE 'true' END AS BOOLEAN))";
            // Here a cast only warns, but an overflow is an error.
            case MYSQL -> "EXP(IF(" + isStandby + ", 1000, 0)) = 1";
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

    /** Returns an expression for the microseconds from 1970 to this time, or to now for an empty one. */
    String epochMicros(String time) {
        String start = this == POSTGRESQL || this == H2
                ? "TIMESTAMP WITH TIME ZONE '1970-01-01 00:00:00+00'"
                : "'1970-01-01 00:00:00'";
        return ageMicros(start) + (time.isEmpty() ? "" : " - " + ageMicros(time));
    }

    /** Returns a text as an expression that depends on no rule of escaping, and has no question mark. */
    String literal(String text) {
        String hex = HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
        if (text.matches("[\\w .-]*")) {
            return "'" + text + "'";
        }
        return switch (this) {
            case POSTGRESQL -> "convert_from(decode('" + hex + "', 'hex'), 'UTF8')";
            case MYSQL -> "_utf8mb4 X'" + hex + "'";
            case SQLITE -> "CAST(X'" + hex + "' AS TEXT)";
            case H2 -> "UTF8TOSTRING(X'" + hex + "')";
        };
    }

    /** Returns a condition that is true if a binary column contains these bytes. */
    String contains(String column, byte[] bytes) {
        String hex = HexFormat.of().formatHex(bytes);
        return switch (this) {
            case POSTGRESQL -> "position(decode('" + hex + "', 'hex') IN " + column + ") > 0";
            case MYSQL, SQLITE -> "instr(" + column + ", X'" + hex + "') > 0";
            case H2 -> "LOCATE('" + hex + "', RAWTOHEX(" + column + ")) > 0";
        };
    }

    /** Returns whether a statement has failed since a table lacks a column. */
    static boolean lacksColumn(SQLException failure) {
        return Set.of("42703", "42S22").contains(String.valueOf(failure.getSQLState()))
                || String.valueOf(failure.getMessage()).contains("no such column");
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
    public void setText(PreparedStatement statement, int index, @Nullable String text) throws SQLException {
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
