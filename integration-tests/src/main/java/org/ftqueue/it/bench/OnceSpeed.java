package org.ftqueue.it.bench;

import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.it.process.DatabaseServer;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.MySql;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.outbox.Once;

/**
 * A job that inserts one row in a transaction, with and without once, in pairs whose order alternates; also one that pushes a job.
 * Then the size of the table.
 */
final class OnceSpeed {
    private static final int PAIRS = 5;
    private static final int WORKERS = 16;
    private static final int WARM_UP_JOBS = 1_000;
    private static final int STEADY_RATE = 200;
    private static final int STEADY_SECONDS = 24;
    private static final Duration STEADY_KEEP = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String QUEUE = "bookings";
    private static final String RECEIPTS = "receipts";

    private final DataSource pool;
    private final FtqClient client;

    private record Pair(Run plain, Run once, double cleanupMicros) {}

    /** {@code cpuMicros} is for one job, in the worker, the nodes and the database together. */
    private record Run(double rate, double cpuMicros) {}

    private OnceSpeed(DataSource pool, FtqClient client) {
        this.pool = pool;
        this.client = client;
    }

    static void compare(int count) throws Exception {
        System.out.println(
                "| database | jobs a second without | with once | ratio | CPU microseconds without | with once | for the cleanup |\n|---|---:|---:|---:|---:|---:|---:|");
        List<String> sizes = new ArrayList<>();
        try (FtqSystem nodes = new FtqSystem(Distribution.ofSystemProperty())) {
            for (String name : List.of("PostgreSQL", "MariaDB")) {
                try (DatabaseServer server = name.equals("MariaDB") ? new MySql() : new Postgres();
                        HikariDataSource pool = OutboxSpeed.shop(server);
                        FtqClient client = nodes.client()) {
                    pool.setMaximumPoolSize(WORKERS + 1);
                    Once.createTable(pool);
                    client.create(Label.of(QUEUE)).join();
                    client.create(Label.of(RECEIPTS)).join();
                    OnceSpeed speed = new OnceSpeed(pool, client);
                    sizes.add(name + ", rows every " + STEADY_KEEP.toSeconds() + " s: " + speed.rowsUnderSteadyLoad());
                    speed.pairs(name, count, item -> {});
                    speed.pairs(name + ", with a push", count, item -> item.push(RECEIPTS, item.text()));
                }
            }
        }
        System.out.println("\n" + String.join("\n", sizes));
    }

    private List<Long> rowsUnderSteadyLoad() throws Exception {
        List<Long> rows = new ArrayList<>();
        WorkHandler handler = once(Once.in(pool).withKeep(STEADY_KEEP), item -> {});
        // Cold JVMs would fall behind the pushes, and then run faster than the steady rate.
        rate(handler, WARM_UP_JOBS);
        awaitNoRows();
        Worker worker = client.work(WorkOptions.of(QUEUE).withParallel(WORKERS), handler);
        try (worker) {
            long startNanos = System.nanoTime();
            for (int second = 1; second <= STEADY_SECONDS; second++) {
                push(STEADY_RATE);
                TimeUnit.NANOSECONDS.sleep(startNanos + TimeUnit.SECONDS.toNanos(second) - System.nanoTime());
                if (second % STEADY_KEEP.toSeconds() == 0) {
                    rows.add(rowsOf("ftq_once"));
                }
            }
            awaitNoRows();
        }
        return rows;
    }

    /** Leaves out a first pair, which warms up. */
    private void pairs(String name, int count, Consumer<WorkItem> pushes) throws Exception {
        List<Pair> all = new ArrayList<>();
        for (int i = 0; i <= PAIRS; i++) {
            Optional<Run> before = i % 2 == 0 ? Optional.of(rate(plain(pushes), count)) : Optional.empty();
            Run once = rate(once(Once.in(pool), pushes), count);
            Run plain = before.isPresent() ? before.get() : rate(plain(pushes), count);
            all.add(new Pair(plain, once, cleanupMicros(count)));
        }
        List<Pair> pairs = all.subList(1, all.size());
        Spread ratio =
                Spread.of(pairs, pair -> pair.once().rate() / pair.plain().rate());
        System.out.printf(
                Locale.ROOT,
                "| %s | %s | %s | %.2f (%.2f to %.2f) | %.0f | %.0f | %.0f |%n",
                name,
                Spread.of(pairs, pair -> pair.plain().rate()),
                Spread.of(pairs, pair -> pair.once().rate()),
                ratio.median(),
                ratio.min(),
                ratio.max(),
                Spread.of(pairs, pair -> pair.plain().cpuMicros()).median(),
                Spread.of(pairs, pair -> pair.once().cpuMicros()).median(),
                Spread.of(pairs, Pair::cleanupMicros).median());
    }

    private void awaitNoRows() {
        await("the cleanup")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> rowsOf("ftq_once") == 0);
    }

    /** Works off a backlog, and checks that each job has written one row. */
    private Run rate(WorkHandler handler, int count) throws Exception {
        long before = rowsOf("orders");
        push(count);
        long cpuNanos = ServerProcesses.allCpuNanos();
        long startNanos = System.nanoTime();
        client.work(WorkOptions.of(QUEUE).withParallel(WORKERS).withUntilEmpty(), handler)
                .ended()
                .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        Run run = new Run(
                count * 1e9 / (System.nanoTime() - startNanos),
                (ServerProcesses.allCpuNanos() - cpuNanos) / 1e3 / count);
        long written = rowsOf("orders") - before;
        if (written != count) {
            throw new IllegalStateException(count + " jobs have written " + written + " rows");
        }
        return run;
    }

    /** Makes all rows due, and returns the CPU time for each job until they are gone. Since the steady load, the cleanup runs each second. */
    private double cleanupMicros(int jobs) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            // Bit 62 marks pushes whose arrival the cleanup must still confirm.
            statement.executeUpdate("UPDATE ftq_once SET check_at_ms = check_at_ms & " + (1L << 62) + ", keep_ms = 0");
        }
        long cpuNanos = ServerProcesses.allCpuNanos();
        awaitNoRows();
        return (ServerProcesses.allCpuNanos() - cpuNanos) / 1e3 / jobs;
    }

    /** Uses the pool, since a new connection would add to the CPU time. */
    private long rowsOf(String table) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery("SELECT count(*) FROM " + table)) {
            count.next();
            return count.getLong(1);
        }
    }

    private void push(int count) {
        for (int left = count; left > 0; left -= 1_000) {
            client.push(
                            QueueRef.of(Label.of(QUEUE)),
                            Collections.nCopies(Math.min(left, 1_000), Item.of("{\"order\":1}")))
                    .join();
        }
    }

    private static WorkHandler once(Once settings, Consumer<WorkItem> pushes) {
        return item -> settings.run(item, "book", connection -> {
            insert(connection);
            pushes.accept(item);
            return null;
        });
    }

    private WorkHandler plain(Consumer<WorkItem> pushes) {
        return item -> {
            try (Connection connection = pool.getConnection()) {
                connection.setAutoCommit(false);
                insert(connection);
                connection.commit();
            }
            pushes.accept(item);
        };
    }

    private static void insert(Connection connection) throws SQLException {
        try (PreparedStatement order = connection.prepareStatement("INSERT INTO orders VALUES (DEFAULT)")) {
            order.executeUpdate();
        }
    }
}
