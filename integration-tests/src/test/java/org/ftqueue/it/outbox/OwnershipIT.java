package org.ftqueue.it.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.outbox.relay.TestedRelay;
import org.ftqueue.testing.GuardedNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Which cluster gets the rows of which database. A cluster has claimed a database, in which three rows then wait. */
class OwnershipIT {
    private static final Label JOBS = Label.of("jobs");
    private static final String ROWS =
            "INSERT INTO ftq_outbox (queue, body) SELECT 'jobs', 'x' FROM generate_series(1, 3)";

    private static Postgres server;
    private static int databases;

    @BeforeAll
    static void start() throws Exception {
        server = new Postgres();
        server.configure("wal_level = logical", "fsync = off");
        server.killAndRestart();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static List<TestedRelay.Language> languages() {
        return List.of(TestedRelay.JAVA, PythonRelays.withDriversOfDjango());
    }

    /** The last two columns have the jobs that the second cluster gets from a relay in Java, and from one in Python. */
    @ParameterizedTest(name = "claimed by {0}, {1}, {2} cluster")
    @CsvSource(delimiter = '|', textBlock = """
            a cluster   | same    | same      | 3 | 3
            a cluster   | same    | new       | 0 | 0
            a cluster   | same    | restored  | 0 | 0
            a cluster   | same    | adopting  | 3 | 3
            a cluster   | same    | temporary | 0 | 0
            a cluster   | readopted | adopting | 0 | 0
            a cluster   | dump    | same      | 0 | 0
            a cluster   | dump    | new       | 0 | 0
            a cluster   | dump    | restored  | 0 | 0
            a cluster   | dump    | adopting  | 0 | 0
            a cluster   | dump    | temporary | 0 | 0
            a cluster   | renamed | same      | 0 | 0
            a cluster   | renamed | new       | 0 | 0
            a cluster   | renamed | restored  | 0 | 0
            a cluster   | renamed | adopting  | 0 | 0
            a cluster   | renamed | temporary | 0 | 0
            a cluster   | replica | same      | 0 | 0
            a cluster   | replica | new       | 0 | 0
            a cluster   | replica | restored  | 0 | 0
            a cluster   | replica | adopting  | 0 | 0
            a cluster   | replica | temporary | 0 | 0
            a temporary | same    | same      | 3 | 3
            a temporary | same    | new       | 3 | 3
            a temporary | same    | temporary | 3 | 3
            a temporary | dump    | same      | 0 | 0
            a temporary | replica | new       | 0 | 0
            0.10.0      | same    | same      | 3 | 3
            0.10.0      | same    | new       | 0 | 0
            0.10.0      | same    | restored  | 0 | 0
            0.10.0      | same    | adopting  | 3 | 3
            0.10.0      | dump    | same      | 0 | 0
            """)
    void jobs(String claimant, String database, String cluster, long inJava, long inPython) throws Exception {
        assertThat(jobsOf(languages().get(0), claimant, database, cluster))
                .as("Java")
                .isEqualTo(inJava);
        assertThat(jobsOf(languages().get(1), claimant, database, cluster))
                .as("Python")
                .isEqualTo(inPython);
    }

    private static long jobsOf(TestedRelay.Language language, String claimant, String kind, String cluster)
            throws Exception {
        String name = "shop_" + ++databases;
        DataSource original = created(name);
        try (GuardedNode first = new GuardedNode();
                GuardedNode other = new GuardedNode()) {
            language.relay(original, (claimant.equals("a temporary") ? first.temporary() : first).client(Set.of()))
                    .flush();
            if (claimant.equals("0.10.0")) {
                Sql.run(original, "ALTER TABLE ftq_outbox_identity DROP COLUMN owner");
            }
            Sql.run(original, ROWS);
            DataSource database = switch (kind) {
                case "dump" -> after("CREATE DATABASE copy_of_" + name + " TEMPLATE " + name, "copy_of_" + name);
                case "renamed" -> after("ALTER DATABASE " + name + " RENAME TO new_" + name, "new_" + name);
                case "replica" -> subscriberOf(name);
                case "readopted" -> withNewLabel(original);
                default -> original;
            };
            if (cluster.equals("restored") || cluster.equals("adopting")) {
                first.restore(cluster.equals("adopting"));
            }
            GuardedNode second = switch (cluster) {
                case "new" -> other;
                case "temporary" -> other.temporary();
                default -> first;
            };
            return moved(language, database, second.client(Set.of()));
        } finally {
            if (kind.equals("replica")) {
                Sql.run(source("replica_of_" + name), "DROP SUBSCRIPTION " + name);
            }
        }
    }

    private static long moved(TestedRelay.Language language, DataSource database, FtqClient client) throws Exception {
        client.create(JOBS).join();
        String failure = "";
        try {
            language.relay(database, client).flush();
        } catch (SQLException | IllegalStateException e) {
            failure = e.getMessage();
        }
        long jobs = client.size(QueueRef.of(JOBS)).join();
        assertThat(Sql.run(database, "SELECT id FROM ftq_outbox")).hasSize(3 - (int) jobs);
        assertThat(failure)
                .matches(jobs > 0 ? "" : ".*(\\(waiting: 3\\).*ftq outbox adopt --|standby or subscriber).*");
        return jobs;
    }

    /** As after its owner has taken it back from a rehearsal. */
    private static DataSource withNewLabel(DataSource database) throws SQLException {
        Sql.run(database, "UPDATE ftq_outbox_identity SET checkpoint_queue = 'ftq.outbox.0123456789abcdef'");
        return database;
    }

    /** The replica's row has its own name, as under the same name on another server. */
    private static DataSource subscriberOf(String name) throws Exception {
        DataSource replica = created("replica_of_" + name);
        Sql.run(source(name), "CREATE PUBLICATION everything FOR ALL TABLES");
        Sql.run(source(name), "SELECT 1 FROM pg_create_logical_replication_slot('" + name + "', 'pgoutput')");
        Sql.run(
                replica,
                "CREATE SUBSCRIPTION " + name + " CONNECTION 'host=127.0.0.1 user=postgres port=" + server.port()
                        + " dbname=" + name + "' PUBLICATION everything WITH (create_slot = false, copy_data = false)");
        String[] row = Sql.run(source(name), "SELECT checkpoint_queue || ' ' || owner FROM ftq_outbox_identity")
                .get(0)
                .split(" ");
        String own = "replica_of_" + row[2];
        Sql.run(replica, "INSERT INTO ftq_outbox_identity VALUES (1, ?, ?, ?)", row[0], own, row[1] + " " + own);
        Sql.run(replica, ROWS);
        return replica;
    }

    @Test
    void aRelayAddsTheOwnerToNoPublishedTableAndNamesTheStatement() throws Exception {
        for (TestedRelay.Language language : languages()) {
            DataSource database = created("shop_" + ++databases);
            Sql.run(database, "ALTER TABLE ftq_outbox_identity DROP COLUMN owner");
            Sql.run(database, "CREATE PUBLICATION everything FOR ALL TABLES");
            Sql.run(database, ROWS);
            try (GuardedNode node = new GuardedNode()) {
                FtqClient client = node.client(Set.of());
                assertThatThrownBy(language.relay(database, client)::flush)
                        .hasMessageContainingAll("publication", "ftq_outbox_identity ADD COLUMN owner VARCHAR(300)");
                Outbox.addReadableColumns(database);
                assertThat(moved(language, database, client)).isEqualTo(3);
            }
        }
    }

    @Test
    void twentyIdleRelaysOfPythonHoldOneConnection() throws Exception {
        String name = "shop_" + ++databases;
        DataSource database = created(name);
        List<TestedRelay> relays = new ArrayList<>();
        try (GuardedNode node = new GuardedNode()) {
            try {
                for (int i = 0; i < 20; i++) {
                    relays.add(languages().get(1).relay(database, node.client(Set.of())));
                    relays.get(i).start();
                    await().until(relays.get(i)::isActive);
                }
                await().until(() ->
                        server.number("SELECT count(*) FROM pg_stat_activity WHERE datname = '" + name + "'") == 1);
            } finally {
                relays.forEach(TestedRelay::close);
            }
        }
    }

    private static DataSource created(String name) throws SQLException {
        DataSource database = after("CREATE DATABASE " + name, name);
        Outbox.createTables(database);
        return database;
    }

    private static DataSource after(String statement, String name) throws SQLException {
        Sql.run(server.dataSource(), statement);
        return source(name);
    }

    private static DataSource source(String name) {
        PGSimpleDataSource source = (PGSimpleDataSource) server.dataSource();
        source.setDatabaseName(name);
        return source;
    }
}
