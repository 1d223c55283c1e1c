package org.ftqueue.outbox;

import java.sql.Connection;
import java.sql.SQLException;

/** The SQL that differs between the supported databases. */
enum Dialect {
    POSTGRESQL(
            "CASE current_setting('synchronous_commit') WHEN 'off' THEN set_config('synchronous_commit', 'on', true) = 'on' ELSE TRUE END",
            "(SELECT current_database() || '.' || relnamespace::regnamespace::text FROM pg_class WHERE oid = to_regclass('ftq_outbox'))"),
    H2("TRUE", "''");

    private final String durably;
    private final String place;

    Dialect(String durably, String place) {
        this.durably = durably;
        this.place = place;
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

    /** Returns an expression for the names of the outbox's database and schema; it is empty on H2. */
    String place() {
        return place;
    }
}
