package org.ftqueue.outbox;

import java.sql.Connection;
import java.sql.SQLException;

/** The SQL that differs between the supported databases. */
enum Dialect {
    POSTGRESQL(
            "CASE current_setting('synchronous_commit') WHEN 'off' THEN set_config('synchronous_commit', 'on', true) = 'on' ELSE TRUE END",
            "(SELECT current_database() || '.' || relnamespace::regnamespace::text FROM pg_class WHERE oid = to_regclass('ftq_outbox'))",
            // Plain SQL raises an error with a text of its own only by a cast that fails.
            "(SELECT CAST(CASE WHEN pg_is_in_recovery() THEN '" + Dialect.STANDBY + "' ELSE 'true' END AS BOOLEAN))",
            // The driver sends both statements in one implicit transaction, at whose end the setting is reset.
            "SET transaction_isolation = 'read committed';/*NO LOAD BALANCE*/"),
    H2("TRUE", "''", "TRUE", "");

    /** Is part of the error that {@link #onPrimary} raises. */
    static final String STANDBY = "ftq_outbox was read on a standby";

    private final String durably;
    private final String place;
    private final String onPrimary;
    private final String prefix;

    Dialect(String durably, String place, String onPrimary, String prefix) {
        this.durably = durably;
        this.place = place;
        this.onPrimary = onPrimary;
        this.prefix = prefix;
    }

    /** Throws for any other database. */
    static Dialect of(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        return switch (product) {
            case "PostgreSQL" -> POSTGRESQL;
            case "H2" -> H2;
            default -> throw new SQLException("the outbox needs PostgreSQL or H2, not " + product);
        };
    }

    /** Returns a true condition. On PostgreSQL it makes the commit of its transaction synchronous, so a crash undoes nothing that a relay saw. */
    String durably() {
        return durably;
    }

    /**
     * Returns a true condition that fails on a standby, also if there are no rows. A standby may still have rows that were pushed and
     * deleted. A proxy routes each statement by itself, so every read has the condition.
     */
    String onPrimary() {
        return onPrimary;
    }

    /**
     * Returns a relay's statement as it is sent. On PostgreSQL it runs at READ COMMITTED, so that two relays can delete the same rows.
     * It also asks Pgpool-II for the primary.
     */
    String ofRelay(String statement) {
        return prefix + statement;
    }

    /** Returns an expression for the names of the outbox's database and schema; it is empty on H2. */
    String place() {
        return place;
    }
}
