package org.ftqueue.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables and programs of earlier releases, on the databases that those supported. */
public abstract class ReleasedCases {
    private final InMemoryFtq ftq = new InMemoryFtq();

    protected abstract DataSource database();

    @BeforeEach
    protected void dropTables() throws SQLException {
        sql("DROP TABLE IF EXISTS ftq_outbox, ftq_outbox_identity");
        ftq.create("jobs");
    }

    @AfterEach
    protected void close() {
        ftq.close();
    }

    @Test
    protected void theTablesOfEveryReleaseAreRelayed() throws Exception {
        ReleasedTables.assertRelayed(database(), false);
        ReleasedTables.assertRelayed(database(), true);
    }

    /** Rows and a checkpoint as 0.4.0 stores them. */
    @Test
    protected void theFirstFormatIsRead() throws Exception {
        Outbox.createTables(database());
        try (Connection connection = database().getConnection()) {
            String place = Dialect.of(connection) == Dialect.H2 ? "" : "postgres.public";
            sql("INSERT INTO ftq_outbox_identity VALUES (1, 'ftq.outbox.1', '" + place + "')");
            OutboxTable.insert(
                    connection, 7, "jobs", null, false, HexFormat.of().parseHex("0302046a6f627300010000000161"));
            OutboxTable.insert(
                    connection, 8, "jobs", null, false, HexFormat.of().parseHex("0302046a6f627300010000000162"));
        }
        ftq.push("ftq.outbox.1", "\2");
        assertThatThrownBy(this::flush).hasMessageContaining("not a checkpoint of this version");
        ftq.purge();
        ftq.client()
                .push(
                        QueueRef.of(Label.of("ftq.outbox.1")),
                        List.of(HexFormat.of().parseHex("0100000000000000010000000000000007")))
                .join();
        flush();
        assertThat(ftq.texts("jobs")).containsExactly("b");
        assertThat(sql("SELECT checkpoint_queue FROM ftq_outbox_identity")).containsExactly("ftq.outbox.1");
    }

    /** It runs the unchanged jar of 0.4.0. */
    @Test
    protected void anOldApplicationAndItsRelayRunBesideNewOnes(@TempDir Path directory) throws Exception {
        try (URLClassLoader old = jarOf("0.4.0", directory);
                Connection connection = database().getConnection()) {
            Class<?> outbox = old.loadClass(Outbox.class.getName());
            Class<?> type = old.loadClass(OutboxRelay.class.getName());
            assertThat(type).isNotEqualTo(OutboxRelay.class);
            Object oldRelay =
                    type.getConstructor(DataSource.class, FtqClient.class).newInstance(database(), ftq.client());
            var oldPush = outbox.getMethod("push", Connection.class, String.class, String.class);
            var oldFlush = type.getMethod("flush");
            OutboxRelay relay = new OutboxRelay(database(), ftq.client());
            ftq.create("other");

            outbox.getMethod("createTables", DataSource.class).invoke(null, database());
            Outbox.createTables(database());
            assertThatThrownBy(() -> sql("SELECT body FROM ftq_outbox")).isInstanceOf(SQLException.class);
            Outbox.push(connection, "jobs", "1");
            oldFlush.invoke(oldRelay);
            oldPush.invoke(null, connection, "jobs", "2");
            relay.flush();
            oldPush.invoke(null, connection, "jobs", "3");

            Outbox.addReadableColumns(database());
            outbox.getMethod("createTables", DataSource.class).invoke(null, database());
            sql("INSERT INTO ftq_outbox (queue, body) VALUES ('jobs', '4')");
            oldPush.invoke(null, connection, "jobs", "5");
            sql("INSERT INTO ftq_outbox (queue, batch, follow_up_queue, body) VALUES ('', 'b', 'other', 'follow-up')");
            sql("INSERT INTO ftq_outbox (queue, batch, body) VALUES ('other', 'b', 'member')");
            sql("INSERT INTO ftq_outbox (queue, batch, closes) VALUES ('', 'b', TRUE)");
            Outbox.push(connection, "other", "passes");
            oldFlush.invoke(oldRelay);
            assertThat(ftq.texts("jobs")).containsExactly("1", "2", "3");
            assertThat(ftq.texts("other")).containsExactly("passes");
            assertThat((Map<?, ?>) type.getMethod("refusals").invoke(oldRelay)).hasSize(2);

            relay.flush();
            oldPush.invoke(null, connection, "jobs", "6");
            oldFlush.invoke(oldRelay);
            assertThat(ftq.texts("jobs")).containsExactly("1", "2", "3", "4", "5", "6");
            assertThat(ftq.texts("other")).containsExactly("passes", "member");
            assertThat(ftq.batch("b").state()).isEqualTo(BatchInfo.State.CLOSED);
            assertThat(sql("SELECT id FROM ftq_outbox")).isEmpty();
        }
    }

    /** The client keeps some methods only for the outbox of 0.7.0. */
    @ParameterizedTest
    @ValueSource(strings = {"0.7.0", "0.8.0"})
    protected void theLastReleasesWorkOnTheTablesOfThisOne(String release, @TempDir Path directory) throws Exception {
        Outbox.createTables(database());
        try (URLClassLoader old = jarOf(release, directory);
                Connection connection = database().getConnection()) {
            Class<?> outbox = old.loadClass(Outbox.class.getName());
            Class<?> relay = old.loadClass(OutboxRelay.class.getName());
            outbox.getMethod("createTables", DataSource.class).invoke(null, database());
            outbox.getMethod("push", Connection.class, String.class, String.class)
                    .invoke(null, connection, "jobs", "1");
            flush();
            Outbox.push(connection, "jobs", "2");
            sql("INSERT INTO ftq_outbox (queue, body) VALUES ('jobs', '3')");
            relay.getMethod("flush")
                    .invoke(relay.getConstructor(DataSource.class, FtqClient.class)
                            .newInstance(database(), ftq.client()));

            assertThat(sql("SELECT id FROM ftq_outbox")).isEmpty();
            flush();
            assertThat(ftq.texts("jobs")).containsExactly("1", "2", "3");
        } finally {
            // The old library has installed its own hooks in the client.
            KnownDatabases.followWorkers();
        }
    }

    /** Returns a loader that takes the outbox's classes from that release, and the client from this build. */
    private static URLClassLoader jarOf(String release, Path directory) throws Exception {
        Path jar = directory.resolve("outbox.jar");
        try (InputStream in = ReleasedCases.class.getResourceAsStream("released-" + release + ".jar")) {
            Files.copy(in, jar);
        }
        ClassLoader withoutOutbox = new ClassLoader(null) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith(Outbox.class.getPackageName())) {
                    throw new ClassNotFoundException(name);
                }
                return ReleasedCases.class.getClassLoader().loadClass(name);
            }
        };
        return new URLClassLoader(new URL[] {jar.toUri().toURL()}, withoutOutbox);
    }

    private void flush() throws Exception {
        new OutboxRelay(database(), ftq.client()).flush();
    }

    private List<String> sql(String sql) throws SQLException {
        return Sql.run(database(), sql);
    }
}
