package org.ftqueue.outbox.relay;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/**
 * Where a connection has found the outbox's tables. Statements with these names do not depend on a tenant's search path.
 *
 * @param schema on PostgreSQL as SQL needs it, with any quotes; on MySQL the database; empty on SQLite
 */
record OutboxName(Dialect dialect, String schema) {
    /** Returns empty if the connection does not see {@code ftq_outbox}. That is no error, so a transaction goes on. Blocks. */
    static Optional<OutboxName> find(Connection connection) throws SQLException {
        Dialect dialect = Dialect.of(connection);
        String sql = switch (dialect) {
            case POSTGRESQL ->
                "/*NO LOAD BALANCE*/SELECT relnamespace::regnamespace::text FROM pg_class WHERE oid = to_regclass('ftq_outbox')";
            case MYSQL ->
                "SELECT DATABASE() FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = 'ftq_outbox'";
            case SQLITE -> "SELECT '' FROM sqlite_master WHERE name = 'ftq_outbox'";
            case H2 ->
                "SELECT table_schema FROM information_schema.tables WHERE table_schema = CURRENT_SCHEMA AND lower(table_name) = 'ftq_outbox'";
        };
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(Statements.TIMEOUT_SECONDS);
            try (ResultSet found = statement.executeQuery(sql)) {
                return found.next() ? Optional.of(new OutboxName(dialect, found.getString(1))) : Optional.empty();
            }
        }
    }

    String rows() {
        return switch (dialect) {
            case POSTGRESQL -> schema + ".ftq_outbox";
            case MYSQL -> "`" + schema.replace("`", "``") + "`.ftq_outbox";
            case SQLITE -> "ftq_outbox";
            case H2 -> '"' + schema.replace("\"", "\"\"") + "\".ftq_outbox";
        };
    }

    String identity() {
        return rows() + "_identity";
    }

    /** Returns a condition that is true on a standby, and if a subscription of PostgreSQL fills the tables. */
    String isReplica() {
        // Before version 14, ordinary users may not read the id of a subscription.
        return dialect != Dialect.POSTGRESQL
                ? dialect.isStandby()
                : "(" + dialect.isStandby()
                        + " OR EXISTS (SELECT 1 FROM pg_subscription_rel, pg_subscription, pg_database d"
                        + " WHERE subenabled AND subdbid = d.oid AND datname = current_database() AND srrelid IN (to_regclass("
                        + dialect.literal(rows()) + "), to_regclass(" + dialect.literal(identity()) + "))))";
    }

    /** Returns an expression for the column {@code place}, which tells a copy from its original. Its parameter is {@link #placeName}. */
    String place() {
        return dialect == Dialect.POSTGRESQL ? "(current_database() || '.' || ?)" : "?";
    }

    /** It is empty for an embedded database, since two processes can see one file under two paths. */
    String placeName() {
        return dialect == Dialect.H2 ? "" : schema;
    }
}
