package org.ftqueue.outbox.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import javax.sql.DataSource;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxRelay;
import org.ftqueue.testing.InMemoryFtq;

/** The outbox tables that each release left, as SQL scripts with one row of each kind. Methods block. */
final class ReleasedTables {
    private static final List<String> RELEASES =
            List.of("0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0");
    private static final List<String> SQLITE_RELEASES = List.of("0.10.0-sqlite");
    private static final Label BATCH = Label.of("import");
    private static final Label LATE_BATCH = Label.of("late");
    private static final Attributes ATTRIBUTES = new Attributes(Map.of("note", "Grüße 🎈"));

    /** They use each readable column. */
    private static final List<String> READABLE_ROWS = List.of(
            "(queue, body, group_key, attributes) VALUES ('readable', 'text', 'ann', '{\"note\": \"Grüße 🎈\"}')",
            "(queue, body_bytes, ttl_ms) VALUES ('readable', X'6279746573', 60000)",
            "(queue, body, unique_key) VALUES ('readable', 'replaced', 'key')",
            "(queue, body, unique_key, replaces) VALUES ('readable', 'unique', 'key', TRUE)",
            "(queue, body, dedup_key, dedup_ms) VALUES ('readable', 'first', 'key', 60000)",
            "(queue, body, dedup_key, dedup_ms) VALUES ('readable', 'duplicate', 'key', 60000)",
            "(queue, body, batch, follow_up_queue, within_ms) VALUES ('', 'follow-up', 'rows', 'then', 60000)",
            "(queue, body, batch, due_at_ms) VALUES ('readable', 'overdue', 'rows', 1000)",
            "(queue, batch, closes) VALUES ('', 'rows', TRUE)",
            "(queue, body, delay_ms) VALUES ('readable', 'delayed', 3600000)");

    private ReleasedTables() {}

    /** Fills an empty H2 or SQLite database with this build, and returns the script that makes the same tables. */
    static String record(DataSource database) throws Exception {
        Outbox.createTables(database);
        try (InMemoryFtq ftq = new InMemoryFtq();
                Connection connection = database.getConnection()) {
            ftq.create("members");
            Outbox.push(connection, "missing", "refused");
            push(connection, "members", "held", PushOptions.NONE.inBatch(LATE_BATCH));
            new OutboxRelay(database, ftq.client()).flush();

            Outbox.push(connection, "jobs", "plain 🎈");
            push(
                    connection,
                    "jobs",
                    "options",
                    PushOptions.NONE.withAttributes(ATTRIBUTES).inGroup(Label.of("ann")));
            push(connection, "jobs", "replaced", PushOptions.NONE.uniqueBy(Label.of("key")));
            push(connection, "jobs", "unique", PushOptions.NONE.replacing(Label.of("key")));
            push(connection, "later", "delayed", PushOptions.NONE.delayedBy(3_600_000));
            Outbox.openBatch(connection, new BatchDefinition(BATCH, Label.of("then"), Item.of("follow-up")));
            push(connection, "members", "member", PushOptions.NONE.inBatch(BATCH));
            Outbox.closeBatch(connection, BATCH);
            for (String row : READABLE_ROWS) {
                Sql.run(connection, "INSERT INTO ftq_outbox " + row);
            }
            return Outbox.schema(Sql.isSqlite(database) ? "sqlite" : "h2")
                    + inserts(
                            connection,
                            "ftq_outbox",
                            "token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms,"
                                    + " due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms,"
                                    + " follow_up_queue, within_ms")
                    + inserts(connection, "ftq_outbox_identity", "id, checkpoint_queue, place");
        }
    }

    /** Replaces the tables with those of each release, and checks that this build adds to them and relays every row. */
    static void assertRelayed(DataSource database, boolean addColumns) throws Exception {
        for (String release : Sql.isSqlite(database) ? SQLITE_RELEASES : RELEASES) {
            try (InMemoryFtq ftq = new InMemoryFtq();
                    Connection connection = database.getConnection();
                    Statement statement = connection.createStatement()) {
                Sql.dropOutbox(database);
                statement.execute("DROP TABLE IF EXISTS ftq_once");
                String script = resource("released-" + release + ".sql");
                statement.executeUpdate(Dialect.of(connection) == Dialect.POSTGRESQL ? forPostgres(script) : script);
                ftq.create("jobs", "later", "members", "missing", "then", "readable");
                ftq.client()
                        .transaction(List.of(new QueueCommand.OpenBatch(
                                new BatchDefinition(LATE_BATCH, Label.of("then"), Item.of("late")))))
                        .join();

                Outbox.createTables(database);
                if (addColumns) {
                    Outbox.addReadableColumns(database);
                    statement.execute("INSERT INTO ftq_outbox (queue, body) VALUES ('jobs', 'new')");
                } else {
                    Outbox.push(connection, "jobs", "new");
                }
                new OutboxRelay(database, ftq.client()).flush();

                assertThat(ftq.texts("jobs")).containsExactly("plain 🎈", "options", "unique", "new");
                assertThat(ftq.items("jobs").get(1).attributes()).isEqualTo(ATTRIBUTES);
                assertThat(ftq.items("jobs").get(1).group()).contains(Label.of("ann"));
                assertThat(ftq.items("later"))
                        .singleElement()
                        .matches(item -> item.dueAt().isPresent());
                if (!release.equals("0.4.0")) {
                    assertReadableRowsRelayed(ftq);
                }
                assertThat(ftq.texts("missing")).containsExactly("refused");
                assertThat(ftq.texts("members")).containsExactlyInAnyOrder("held", "member");
                assertThat(ftq.batch("import").state().word()).isEqualTo("closed");
                assertThat(ftq.batch("import").pending()).isOne();
                // Before 0.10.0, every batch was of this kind.
                assertThat(ftq.batch("import").always()).isEqualTo(release.matches("0\\.[4-9]\\.0"));
                assertThat(ftq.batch("late").pending()).isOne();
                assertThat(inserts(connection, "ftq_outbox", "token")).isEmpty();
                assertOnceWorks(database, ftq);
            }
        }
    }

    private static void assertOnceWorks(DataSource database, InMemoryFtq ftq) throws SQLException {
        ftq.client().work("missing", item -> Once.run(database, item, "job", connection -> null));
        ftq.runDueJobsTwice();
        assertThat(Sql.run(database, "SELECT runs FROM ftq_once")).containsExactly("2");
    }

    private static void assertReadableRowsRelayed(InMemoryFtq ftq) {
        assertThat(ftq.texts("readable")).containsExactly("text", "bytes", "unique", "first", "overdue", "delayed");
        var items = ftq.items("readable");
        assertThat(items.get(0).attributes()).isEqualTo(ATTRIBUTES);
        assertThat(items.get(0).group()).contains(Label.of("ann"));
        assertThat(items.get(1).expiresAt()).isPresent();
        assertThat(items.get(5).dueAt()).isPresent();
        assertThat(ftq.batch("rows").state().word()).isEqualTo("closed");
        assertThat(ftq.batch("rows").pending()).isOne();
    }

    private static String forPostgres(String script) {
        return script.replaceAll("X('[0-9a-f]*')", "decode($1, 'hex')")
                .replaceAll("(ftq_outbox_identity .*)''\\);", "$1'postgres.public');");
    }

    private static void push(Connection connection, String queue, String body, PushOptions options)
            throws SQLException {
        Outbox.push(connection, Label.of(queue), Item.of(body), options);
    }

    private static String inserts(Connection connection, String table, String columns) throws SQLException {
        StringBuilder script = new StringBuilder();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT " + columns + " FROM " + table + " ORDER BY id")) {
            while (rows.next()) {
                StringJoiner insert =
                        new StringJoiner(", ", "INSERT INTO " + table + " (" + columns + ") VALUES (", ");\n");
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    insert.add(literal(rows.getObject(i)));
                }
                script.append(insert);
            }
        }
        return script.toString();
    }

    private static String literal(Object value) {
        if (value instanceof byte[] bytes) {
            return "X'" + HexFormat.of().formatHex(bytes) + "'";
        }
        return value instanceof String text ? "'" + text.replace("'", "''") + "'" : String.valueOf(value);
    }

    private static String resource(String name) throws IOException {
        try (InputStream in =
                Objects.requireNonNull(ReleasedTables.class.getResourceAsStream("/org/ftqueue/outbox/" + name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
