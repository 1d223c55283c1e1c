package org.ftqueue.it.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.ftqueue.it.outbox.ServerOutboxCases.proxy;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.ftqueue.Tier;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxRelay;
import org.ftqueue.outbox.relay.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Relays of Java and Python serve one table, each in its own process, while they are killed and frozen. */
class MixedRelaysIT {
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));

    /** What a relay does to itself in one of its first rounds. */
    private enum Fate {
        /** Between its push and its delete. */
        KILL,
        /** Between its read and its push. */
        STOP,
        NONE
    }

    private enum Kind {
        JAVA,
        PYTHON,
        GEVENT
    }

    private final List<Process> relays = new ArrayList<>();
    private final AtomicInteger committed = new AtomicInteger();
    private final Random random = new Random(Tier.seed());

    @TempDir
    private Path directory;

    private List<NodeAddress> nodes;

    @AfterEach
    void kill() throws InterruptedException {
        for (Process relay : relays) {
            relay.destroyForcibly().waitFor();
        }
    }

    @Test
    @Tag("hunt")
    void onPostgres() throws Exception {
        assertEachRowArrivesOnceInOrder(SharedDatabases.postgres().url());
    }

    @Test
    void onMariaDb() throws Exception {
        assertEachRowArrivesOnceInOrder(SharedDatabases.mariaDb().url());
    }

    @Test
    @Tag("hunt")
    void onSqlite() throws Exception {
        assertEachRowArrivesOnceInOrder("jdbc:sqlite:" + directory.resolve("shop.db") + "?busy_timeout=60000");
    }

    private void assertEachRowArrivesOnceInOrder(String url) throws Exception {
        SharedCluster.ONE_NODE.destroyQueues();
        nodes = SharedCluster.ONE_NODE.take().addresses();
        AtomicBoolean writes = new AtomicBoolean(true);
        try (HikariDataSource database = pool(url);
                FtqClient client = FtqClient.connect(ClientOptions.of(nodes))) {
            Outbox.createTables(database);
            client.create(Label.of("jobs")).join();
            FutureTask<Boolean> writer = new FutureTask<>(() -> write(database, writes));
            DaemonThreads.start("writer", writer);
            try {
                for (int turn = 0; turn < Tier.sized(1, 5); turn++) {
                    Kind python = turn % 2 == 0 ? Kind.PYTHON : Kind.GEVENT;
                    overtake(python, Kind.JAVA, url, client);
                    overtake(Kind.JAVA, Kind.GEVENT, url, client);
                    start(python, Fate.NONE, url);
                    start(Kind.PYTHON, Fate.NONE, url);
                    awaitProgress(client, 500);
                }
            } finally {
                writes.set(false);
            }
            writer.get();
            await().until(() -> Sql.run(database, "SELECT id FROM ftq_outbox").isEmpty());
            List<String> jobs = new ArrayList<>();
            while (client.size(JOBS).join() > 0) {
                client.pop(JOBS, 1_000).join().forEach(body -> jobs.add(Item.text(body)));
            }
            System.out.println(committed + " rows, " + jobs.size() + " jobs");
            assertThat(jobs)
                    .isEqualTo(IntStream.range(0, committed.get())
                            .mapToObj(String::valueOf)
                            .toList());
        }
    }

    /** Kills the earlier relays at any moment. The new one wakes up with old rows, and finds pushed ones in the table. */
    private void overtake(Kind frozen, Kind killed, String url, FtqClient client) throws Exception {
        kill();
        Process survivor = start(frozen, Fate.STOP, url);
        Path state = Path.of("/proc", String.valueOf(survivor.pid()), "status");
        await().until(() -> Files.readString(state).contains("T (stopped)"));
        Process other = start(killed, Fate.KILL, url);
        await().until(() -> !other.isAlive());
        assertThat(other.exitValue()).isEqualTo(137);
        signal(survivor.pid(), "CONT");
        awaitProgress(client, 10 + random.nextInt(30));
    }

    private void awaitProgress(FtqClient client, int newRows) {
        int rows = committed.get() + newRows;
        await().pollInterval(Duration.ofMillis(10))
                .until(() -> client.size(JOBS).join() >= rows);
    }

    /** Writes both forms of a row, up to 500 each second. */
    private boolean write(HikariDataSource database, AtomicBoolean writes) throws SQLException, InterruptedException {
        try (Connection connection = database.getConnection()) {
            while (writes.get()) {
                String body = String.valueOf(committed.get());
                if (committed.get() % 2 == 0) {
                    Outbox.push(connection, "jobs", body);
                } else {
                    Sql.run(connection, "INSERT INTO ftq_outbox (queue, body) VALUES ('jobs', ?)", body);
                }
                committed.incrementAndGet();
                Thread.sleep(2);
            }
        }
        return true;
    }

    private Process start(Kind kind, Fate fate, String url) throws IOException {
        String script = Python.project().resolve("tests/once/relay_process.py").toString();
        ProcessBuilder command = kind == Kind.JAVA
                ? new ProcessBuilder(
                        Distribution.javaExecutable().toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        MixedRelaysIT.class.getName(),
                        url,
                        fate.name(),
                        NodeAddress.join(nodes))
                : new Python(System.getProperty("ftq.django", "python3"), false)
                        .command(nodes, script, url, fate.name(), kind == Kind.PYTHON ? "threads" : "green");
        Process relay = command.redirectErrorStream(true).start();
        relays.add(relay);
        DaemonThreads.start("relay-log", () -> relay.inputReader().lines().forEach(System.out::println));
        return relay;
    }

    private static void signal(long pid, String signal) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("kill", "-" + signal, Long.toString(pid))
                        .start()
                        .waitFor())
                .isZero();
    }

    private static HikariDataSource pool(String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(2);
        return pool;
    }

    /** Is Java's relay. It is woken often, as in a busy worker. The arguments are the database's URL, its fate, and the nodes. */
    public static void main(String[] arguments) throws InterruptedException {
        DataSource database = pool(arguments[0]);
        Fate fate = Fate.valueOf(arguments[1]);
        long pid = ProcessHandle.current().pid();
        AtomicInteger count = new AtomicInteger();
        DataSource fated = proxy(DataSource.class, (source, open, none) -> {
            Connection real = database.getConnection();
            AtomicBoolean stops = new AtomicBoolean();
            return proxy(Connection.class, (connection, method, parameters) -> {
                String sql = method.getName().equals("prepareStatement") ? (String) parameters[0] : "";
                if (sql.contains(fate == Fate.KILL ? "DELETE" : "longest") && count.incrementAndGet() == 3) {
                    stops.set(true);
                }
                if (stops.get() && (fate == Fate.KILL || method.getName().equals("close"))) {
                    signal(pid, fate.name());
                }
                return method.invoke(real, parameters);
            });
        });
        OutboxRelay relay =
                new OutboxRelay(fated, FtqClient.connect(ClientOptions.of(NodeAddress.parseList(arguments[2]))));
        relay.start();
        while (true) {
            Thread.sleep(50);
            relay.wake();
        }
    }
}
