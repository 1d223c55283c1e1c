package org.ftqueue.it.bench;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.it.process.DatabaseServer;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxRelay;
import org.jobrunr.configuration.JobRunr;
import org.jobrunr.jobs.lambdas.JobRequest;
import org.jobrunr.jobs.lambdas.JobRequestHandler;
import org.jobrunr.scheduling.JobRequestScheduler;
import org.jobrunr.server.BackgroundJobServerConfiguration;
import org.jobrunr.storage.sql.common.SqlStorageProviderFactory;

/** From a database commit to the end of an empty job: the outbox and three nodes, beside JobRunr on the same PostgreSQL. */
public final class OutboxSpeed {
    private static final int WORKERS = 64;
    private static final int PRODUCERS = 16;
    private static final int IDLE_JOBS = 11;

    /** The shortest that JobRunr accepts; its default is 15. */
    private static final int POLL_SECONDS = 5;

    private static final Semaphore FINISHED = new Semaphore(0);

    private OutboxSpeed() {}

    /** The job for JobRunr. */
    public record Receipt(long order) implements JobRequest {
        @Override
        public Class<ReceiptHandler> getJobRequestHandler() {
            return ReceiptHandler.class;
        }
    }

    /** Its handler. */
    public static final class ReceiptHandler implements JobRequestHandler<Receipt> {
        @Override
        public void run(Receipt receipt) {
            FINISHED.release();
        }
    }

    interface InTransaction {
        void run(Connection connection) throws SQLException;
    }

    record Jobs(DataSource database, InTransaction beforeCommit, Runnable afterCommit) {
        /** Stores an order with its job, and returns the time at which the commit began. */
        long place() throws SQLException {
            long commitNanos;
            try (Connection connection = database.getConnection();
                    PreparedStatement order = connection.prepareStatement("INSERT INTO orders VALUES (DEFAULT)")) {
                connection.setAutoCommit(false);
                order.executeUpdate();
                beforeCommit.run(connection);
                commitNanos = System.nanoTime();
                connection.commit();
            }
            afterCommit.run();
            return commitNanos;
        }
    }

    /** The arguments are the number of jobs, and {@code --mariadb} for {@link OutboxDatabases} or {@code --once} for {@link OnceSpeed}. */
    public static void main(String[] arguments) throws Exception {
        Optional<Integer> given = Stream.of(arguments)
                .filter(word -> !word.startsWith("--"))
                .findFirst()
                .map(Integer::valueOf);
        if (List.of(arguments).contains("--mariadb")) {
            OutboxDatabases.compare(given.orElse(5_000));
            return;
        }
        if (List.of(arguments).contains("--once")) {
            OnceSpeed.compare(given.orElse(3_000));
            return;
        }
        int count = given.orElse(30_000);
        try (Postgres postgres = new Postgres();
                HikariDataSource pool = shop(postgres)) {
            System.out.println(
                    "| system | jobs a second | idle: median, ms | idle: longest, ms |\n|---|---:|---:|---:|");
            double ratio = ftqueue(pool, count) / jobRunr(pool, count);
            System.out.printf(Locale.ROOT, "%nFTQueue has %.1f times the rate of JobRunr.%n", ratio);
        }
    }

    /** Creates the table of orders, and returns a pool that the caller closes. */
    static HikariDataSource shop(DatabaseServer server) throws SQLException {
        try (Connection connection = server.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE orders (id "
                    + (server instanceof Postgres ? "BIGSERIAL" : "BIGINT AUTO_INCREMENT") + " PRIMARY KEY)");
        }
        HikariDataSource pool = new HikariDataSource();
        pool.setDataSource(server.dataSource());
        pool.setMaximumPoolSize(WORKERS + PRODUCERS);
        return pool;
    }

    static Worker worker(FtqClient client) {
        return client.work(WorkOptions.of("receipts").withParallel(WORKERS), item -> {}, new WorkListener() {
            @Override
            public void done(WorkItem item) {
                FINISHED.release();
            }
        });
    }

    private static double ftqueue(DataSource database, int count) throws Exception {
        Outbox.createTables(database);
        try (FtqSystem nodes = new FtqSystem(Distribution.ofSystemProperty());
                FtqClient client = nodes.client();
                OutboxRelay relay = new OutboxRelay(database, client)) {
            client.create(Label.of("receipts")).join();
            relay.start();
            Worker worker = worker(client);
            try (worker) {
                return measure(
                        "FTQueue",
                        new Jobs(
                                database,
                                connection -> Outbox.push(connection, "receipts", "{\"order\":1}"),
                                relay::wake),
                        count);
            }
        }
    }

    private static double jobRunr(DataSource database, int count) throws Exception {
        JobRequestScheduler scheduler = JobRunr.configure()
                .useStorageProvider(SqlStorageProviderFactory.using(database))
                .useBackgroundJobServer(BackgroundJobServerConfiguration.usingStandardBackgroundJobServerConfiguration()
                        .andWorkerCount(WORKERS)
                        .andPollIntervalInSeconds(POLL_SECONDS))
                .initialize()
                .getJobRequestScheduler();
        try {
            return measure(
                    "JobRunr", new Jobs(database, connection -> {}, () -> scheduler.enqueue(new Receipt(1))), count);
        } finally {
            JobRunr.destroy();
        }
    }

    private static double measure(String name, Jobs jobs, int count) throws Exception {
        rate(jobs, count / 3 + 1);
        double rate = rate(jobs, count);
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < IDLE_JOBS; i++) {
            // Spread evenly over a poll interval.
            Thread.sleep(TimeUnit.SECONDS.toMillis(POLL_SECONDS) * (2L * i + 1) / (2 * IDLE_JOBS));
            long commitNanos = jobs.place();
            awaitFinished(1);
            millis.add((System.nanoTime() - commitNanos) / 1e6);
        }
        Spread idle = Spread.of(millis);
        System.out.printf(Locale.ROOT, "| %s | %,.0f | %,.0f | %,.0f |%n", name, rate, idle.median(), idle.max());
        return rate;
    }

    /** Returns the jobs a second, which a {@link #worker} must finish. */
    static double rate(Jobs jobs, int count) throws Exception {
        ExecutorService producers = Executors.newFixedThreadPool(PRODUCERS);
        try {
            long startNanos = System.nanoTime();
            for (Future<Long> placed : producers.invokeAll(Collections.<Callable<Long>>nCopies(count, jobs::place))) {
                placed.get();
            }
            awaitFinished(count);
            return count * 1e9 / (System.nanoTime() - startNanos);
        } finally {
            producers.shutdown();
        }
    }

    private static void awaitFinished(int count) throws InterruptedException {
        for (int left = count; left > 0; left -= 100) {
            if (!FINISHED.tryAcquire(Math.min(left, 100), 1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("about " + left + " jobs do not finish");
            }
        }
    }
}
