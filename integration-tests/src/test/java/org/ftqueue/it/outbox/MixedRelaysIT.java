package org.ftqueue.it.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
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
import org.ftqueue.Tier;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.env.DaemonThreads;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxRelay;
import org.ftqueue.outbox.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Relays of Java and Python serve one table, each in its own process, while they are killed and frozen. */
class MixedRelaysIT {
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));

    /** Java's, Python's, and Python's under gevent. */
    private final Process[] relays = new Process[3];

    private final AtomicInteger committed = new AtomicInteger();
    private final Random random = new Random(Tier.seed());

    @TempDir
    private Path directory;

    private List<NodeAddress> nodes;

    @AfterEach
    void kill() throws InterruptedException {
        for (Process relay : relays) {
            if (relay != null) {
                relay.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    @Tag("full")
    void onPostgres() throws Exception {
        assertEachRowArrivesOnceInOrder(SharedDatabases.postgres().url());
    }

    @Test
    void onMariaDb() throws Exception {
        assertEachRowArrivesOnceInOrder(SharedDatabases.mariaDb().url());
    }

    @Test
    @Tag("full")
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
                for (int turn = 0; turn < relays.length * Tier.sized(1, 10); turn++) {
                    interrupt(turn, url, client);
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

    /** A new relay is the active one. It is killed or frozen, and the others must go on. */
    private void interrupt(int turn, String url, FtqClient client) throws Exception {
        int index = turn % relays.length;
        for (int each = 0; each < relays.length; each++) {
            if (each != index && (relays[each] == null || !relays[each].isAlive())) {
                relays[each] = start(each, url);
            }
        }
        if (relays[index] != null) {
            relays[index].destroyForcibly().waitFor();
        }
        Process active = start(index, url);
        relays[index] = active;
        awaitProgress(client);
        if (turn % 2 == 0) {
            active.destroyForcibly().waitFor();
            awaitProgress(client);
        } else {
            signal(active, "-STOP");
            // On SQLite, a frozen process can have the lock of the whole file.
            if (!url.startsWith("jdbc:sqlite:")) {
                awaitProgress(client);
            }
            signal(active, "-CONT");
        }
    }

    private void awaitProgress(FtqClient client) {
        int rows = committed.get() + 10 + random.nextInt(30);
        await().pollInterval(Duration.ofMillis(3)).until(() -> client.size(JOBS).join() >= rows);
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

    private Process start(int index, String url) throws IOException {
        String script = Python.project().resolve("tests/once/relay_process.py").toString();
        ProcessBuilder command = index == 0
                ? new ProcessBuilder(
                        Distribution.javaExecutable().toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        MixedRelaysIT.class.getName(),
                        url,
                        NodeAddress.join(nodes))
                : new Python(System.getProperty("ftq.django", "python3"), false)
                        .command(nodes, script, url, index == 1 ? "threads" : "green");
        Process relay = command.redirectErrorStream(true).start();
        relays[index] = relay;
        assertThat(relay.inputReader().lines().peek(System.out::println).anyMatch("started"::equals))
                .isTrue();
        DaemonThreads.start("relay-log", () -> relay.inputReader().lines().forEach(System.out::println));
        return relay;
    }

    private static void signal(Process relay, String signal) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("kill", signal, Long.toString(relay.pid()))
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

    /** Is Java's relay. It is woken often, as in a busy worker. The arguments are the database's URL and the nodes. */
    @SuppressWarnings("resource") // It runs until it is killed.
    public static void main(String[] arguments) throws InterruptedException {
        OutboxRelay relay = new OutboxRelay(
                pool(arguments[0]), FtqClient.connect(ClientOptions.of(NodeAddress.parseList(arguments[1]))));
        relay.start();
        relay.awaitStart();
        System.out.println("started");
        while (true) {
            Thread.sleep(50);
            relay.wake();
        }
    }
}
