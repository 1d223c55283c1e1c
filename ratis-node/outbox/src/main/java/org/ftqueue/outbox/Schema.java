package org.ftqueue.outbox;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;

/** Creates the tables of the outbox, and adds the readable columns to those of 0.4.0. Thread-safe; methods block. */
final class Schema {
    /** While ALTER TABLE waits for its lock, the application's inserts wait behind it. */
    private static final int ALTER_SECONDS = 3;

    private static final String CANCELLED = "57014";

    private final Statements statements;

    Schema(DataSource database) {
        this.statements = new Statements(database);
    }

    /** Returns the statements that create the tables, or complete them. They can run more than once. */
    static String script(Dialect dialect) {
        return switch (dialect) {
            case MYSQL -> resource("schema-mysql.sql");
            case SQLITE -> resource("schema-sqlite.sql");
            case POSTGRESQL, H2 -> resource("schema.sql") + "\n" + columns(dialect);
        };
    }

    private static String columns(Dialect dialect) {
        String script = resource("columns-postgresql.sql");
        // H2 takes one change in each statement.
        return dialect == Dialect.H2
                ? script.replace(Dialect.POSTGRESQL.durably(), "TRUE").replace(",\n", ";\nALTER TABLE ftq_outbox\n")
                : script;
    }

    /** Leaves existing tables alone, so it needs no right to change them. */
    void create() throws SQLException {
        if (statements.dialect() == Dialect.H2) {
            // H2 adds a column by copying the table, which two threads must not do at once.
            synchronized (Schema.class) {
                createIfMissing();
            }
        } else {
            createIfMissing();
        }
    }

    private void createIfMissing() throws SQLException {
        if (!answers("SELECT 1 FROM ftq_outbox, ftq_outbox_identity WHERE 1 = 0")) {
            for (String statement : script(statements.dialect()).strip().split(";")) {
                try {
                    statements.update(statement);
                } catch (SQLException createdMeanwhile) {
                    statements.update(statement);
                }
            }
        }
    }

    void addColumns() throws SQLException {
        if (statements.dialect() == Dialect.MYSQL
                || statements.dialect() == Dialect.SQLITE
                || answers(
                        "SELECT " + ReadableRow.smallColumns(statements.dialect()) + " FROM ftq_outbox WHERE 1 = 0")) {
            return;
        }
        try {
            for (String statement : columns(statements.dialect()).strip().split(";")) {
                statements.updateWithin(ALTER_SECONDS, statement);
            }
        } catch (SQLException e) {
            throw CANCELLED.equals(e.getSQLState())
                    ? new SQLException(
                            "a transaction has used ftq_outbox for more than " + ALTER_SECONDS
                                    + " s, so no column was added; try again when it has ended",
                            CANCELLED,
                            e)
                    : e;
        }
    }

    private boolean answers(String query) {
        try {
            statements.update(query);
            return true;
        } catch (SQLException missing) {
            return false;
        }
    }

    static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(Schema.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
