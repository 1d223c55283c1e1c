package org.ftqueue.outbox.relay;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.Objects;
import javax.sql.DataSource;

/** Creates the tables of the outbox, and adds the columns that those of earlier releases lack. Thread-safe; methods block. */
public final class Schema {
    /** While ALTER TABLE waits for its lock, the application's inserts wait behind it. */
    private static final int ALTER_SECONDS = 3;

    private static final String CANCELLED = "57014";

    private final Statements statements;

    public Schema(DataSource database) {
        this.statements = new Statements(database);
    }

    /** Returns the statements that create the tables, or complete them. They can run more than once. */
    public static String script(Dialect dialect) {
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
    public void create() throws SQLException {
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
        if (!answers(statements, "SELECT 1 FROM ftq_outbox, ftq_outbox_identity WHERE 1 = 0")) {
            for (String statement : script(statements.dialect()).strip().split(";")) {
                try {
                    statements.update(statement);
                } catch (SQLException createdMeanwhile) {
                    statements.update(statement);
                }
            }
        }
    }

    /**
     * Adds the column {@code owner} for a relay that has found it missing. A subscriber without that column would stop, so it leaves a
     * published table alone.
     */
    static void addOwnerUnasked(Statements statements) throws SQLException {
        String published = "SELECT 1 FROM pg_publication_tables WHERE tablename = 'ftq_outbox_identity'";
        String cause = "the table is in a publication, whose subscribers need the column first";
        try {
            if (statements.dialect() != Dialect.POSTGRESQL
                    || statements.query(published, row -> true).isEmpty()) {
                addOwner(statements);
                return;
            }
        } catch (SQLException e) {
            cause = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        }
        throw new SQLSyntaxErrorException(
                "ftq_outbox_identity lacks the column owner, and the relay cannot add it (" + cause
                        + "); as the table's owner, run 'ftq outbox create-tables', or: " + ownerColumn(statements),
                "42703");
    }

    private static String ownerColumn(Statements statements) throws SQLException {
        return "ALTER TABLE " + statements.name().identity() + " ADD COLUMN owner VARCHAR(300)";
    }

    /** Several relays may do this at once. */
    private static void addOwner(Statements statements) throws SQLException {
        String probe = "SELECT owner FROM " + statements.name().identity() + " WHERE 1 = 0";
        try {
            // H2 adds a column by copying the table, which two threads must not do at once.
            synchronized (statements.dialect() == Dialect.H2 ? Schema.class : statements) {
                if (!answers(statements, probe)) {
                    statements.updateWithin(ALTER_SECONDS, ownerColumn(statements));
                }
            }
        } catch (SQLException e) {
            if (!answers(statements, probe)) {
                throw e;
            }
        }
    }

    public void addColumns() throws SQLException {
        addOwner(statements);
        if (statements.dialect() == Dialect.MYSQL
                || statements.dialect() == Dialect.SQLITE
                || answers(
                        statements,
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

    private static boolean answers(Statements statements, String query) {
        try {
            statements.update(query);
            return true;
        } catch (SQLException missing) {
            return false;
        }
    }

    public static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(Schema.class.getResourceAsStream("/org/ftqueue/outbox/" + name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
