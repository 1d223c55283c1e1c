package org.ftqueue.it.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.it.process.DatabaseServer;
import org.ftqueue.it.process.MySql;
import org.ftqueue.it.process.PgBouncer;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.outbox.relay.Sql;

/** Lets a shop book money through each {@link Fault}. Faults come at a known step of a job, and the shop has no hooks for them. */
public final class BookingRun implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** In the order of a run. */
    private enum Fault {
        KILLED_AFTER_COMMIT,
        PAUSED_AFTER_COMMIT,
        PAUSED_BEFORE_COMMIT,
        LEADER_KILLED,
        /** Only PostgreSQL. */
        STANDBY_PROMOTED,
        CLUSTER_RESTORED,
        CLUSTER_REPLACED
    }

    private final BookingShop shop;
    private final Path directory;
    private final QueueRef queue;
    private final List<Process> workers = new ArrayList<>();
    private final List<DatabaseServer> servers = new ArrayList<>();
    private final DatabaseProxy proxy;
    private final BookingShop.Database address;

    /** The cents that were booked too much during each fault; negative if some were lost. */
    private final Map<Fault, Long> errors = new EnumMap<>(Fault.class);

    private volatile DatabaseServer database;
    private LocalCluster cluster;
    private long jobs;
    private long expectedCents;

    private BookingRun(BookingShop shop, boolean postgres, Path directory) throws IOException {
        this.shop = shop;
        this.directory = directory;
        this.queue = QueueRef.of(Label.of(shop.queue()));
        this.database = postgres ? new Postgres() : new MySql();
        servers.add(database);
        this.proxy = new DatabaseProxy(database);
        this.address = new BookingShop.Database(postgres, proxy.port());
    }

    /** Requires the exact balance after each fault, on PostgreSQL or MariaDB. The directory gets the clusters and the workers' log. */
    public static void assertExact(BookingShop shop, boolean postgres, Path directory) throws Exception {
        assertThat(errorsOf(shop, postgres, directory))
                .allSatisfy((fault, cents) -> assertThat(cents).as(fault.name()).isZero());
    }

    /** Requires the exact balance without faults, and that no statement fails for its name. */
    public static void assertExactBehindPgBouncer(BookingShop shop, Path directory) throws Exception {
        try (BookingRun run = new BookingRun(shop, true, directory);
                PgBouncer pooler = new PgBouncer((Postgres) run.database)) {
            run.proxy.leadTo(pooler);
            shop.prepare(run.address);
            run.startCluster("first", "--nodes", "1");
            run.startWorker();
            run.push(200);
            run.awaitAllDone();
            assertThat(run.balance()).isEqualTo(run.expectedCents);
            assertThat(Files.readString(directory.resolve("workers.log"))).doesNotContain("prepared statement");
        }
    }

    /** Requires that a shop without once books too much after a repeated job, and too little after a failover. */
    public static void assertWrong(BookingShop shop, boolean postgres, Path directory) throws Exception {
        Map<Fault, Long> errors = errorsOf(shop, postgres, directory);
        assertThat(List.of(Fault.KILLED_AFTER_COMMIT, Fault.PAUSED_AFTER_COMMIT, Fault.CLUSTER_RESTORED))
                .allMatch(fault -> errors.get(fault) > 0);
        if (postgres) {
            assertThat(errors.get(Fault.STANDBY_PROMOTED)).isNegative();
        }
    }

    private static Map<Fault, Long> errorsOf(BookingShop shop, boolean postgres, Path directory) throws Exception {
        try (BookingRun run = new BookingRun(shop, postgres, directory)) {
            shop.prepare(run.address);
            run.startCluster("first", "--nodes", "3");
            run.interruptWorkers();
            run.killLeader();
            if (run.database instanceof Postgres primary) {
                run.promoteStandby(primary);
            }
            run.restoreAndReplaceCluster();
            System.out.println(run.jobs + " jobs on " + (postgres ? "PostgreSQL" : "MariaDB") + " booked "
                    + run.balance() + " of " + run.expectedCents + " cents; errors: " + run.errors);
            return run.errors;
        }
    }

    /** Returns the worker that has taken over. */
    private Process killWorker() throws Exception {
        Process first = startWorker();
        push(20);
        awaitAllDone();
        signalAfterCommit(first, "-KILL");
        assertThat(first.waitFor()).as("the exit code after kill -9").isEqualTo(137);
        assertThat(items()).as("the committed job is not acknowledged").isNotEmpty();
        Process second = startWorker();
        note(Fault.KILLED_AFTER_COMMIT);
        return second;
    }

    private void interruptWorkers() throws Exception {
        Process second = killWorker();
        signalAfterCommit(second, "-STOP");
        Process third = startWorker();
        note(Fault.PAUSED_AFTER_COMMIT);

        try (Connection blocker = database.dataSource().getConnection()) {
            blocker.setAutoCommit(false);
            Sql.run(blocker, "SELECT balance FROM " + shop.table() + " FOR UPDATE");
            ItemId job = push(1);
            until("the job waits for the account", () -> lockWaits() > 0);
            signal(third, "-STOP");
            signal(second, "-CONT");
            until(
                    "another worker has the job, and waits too",
                    () -> cluster.client().status(queue, job).join().deliveries() > 1 && lockWaits() > 1);
        }
        signal(third, "-CONT");
        note(Fault.PAUSED_BEFORE_COMMIT);
    }

    /** The worker has not yet heard that its job has committed. */
    private void signalAfterCommit(Process worker, String signal) throws Exception {
        long before = balance();
        proxy.holdRepliesWhile(() -> balance() != before);
        push(1);
        until("the job has committed", () -> balance() != before);
        signal(worker, signal);
        proxy.holdRepliesWhile(() -> false);
    }

    private void killLeader() throws Exception {
        long before = balance();
        proxy.holdRepliesWhile(() -> balance() != before);
        push(200);
        until("a job has committed", () -> balance() != before);
        cluster.command("local", "kill", "leader");
        assertThat(balance()).as("jobs are left at the kill").isLessThan(expectedCents);
        proxy.holdRepliesWhile(() -> false);
        note(Fault.LEADER_KILLED);
    }

    /** The primary reports a commit that the standby never gets. */
    private void promoteStandby(Postgres primary) throws Exception {
        Postgres standby = primary.newSynchronousStandby();
        servers.add(standby);
        standby.stop();
        long before = balance();
        push(1);
        until(
                "the worker has heard of its commit",
                () -> primary.cancelWaitsForStandby() == 0
                        && balance() != before
                        && items().stream().allMatch(item -> item.failure().isPresent()));
        cluster.command("queue", "pause", shop.queue());
        primary.stop();
        standby.restart();
        standby.promote();
        database = standby;
        proxy.leadTo(standby);
        cluster.command("queue", "resume", shop.queue());
        push(20);
        note(Fault.STANDBY_PROMOTED);
    }

    private void restoreAndReplaceCluster() throws Exception {
        String backup = directory.resolve("backup.ftqb").toString();
        cluster.command("queue", "pause", shop.queue());
        push(20);
        cluster.command("backup", "create", backup);
        cluster.command("queue", "resume", shop.queue());
        push(20);
        awaitAllDone();

        startCluster("restored", "--nodes", "1", "--from", backup, "--no-paused");
        cluster.command("queue", "resume", shop.queue());
        startWorker();
        push(20);
        note(Fault.CLUSTER_RESTORED);

        startCluster("new", "--nodes", "1");
        startWorker();
        assertThat(push(20)).as("ids repeat").hasToString("1-0");
        note(Fault.CLUSTER_REPLACED);
    }

    /** Returns the first id. Each job has another amount. */
    private ItemId push(int count) {
        List<byte[]> bodies = new ArrayList<>();
        while (bodies.size() < count) {
            jobs++;
            expectedCents += 100 + jobs;
            bodies.add(shop.job(jobs, 100 + jobs));
        }
        return cluster.client()
                .pushForIds(queue, bodies, PushOptions.NONE)
                .join()
                .ids()
                .get(0);
    }

    private void note(Fault fault) throws SQLException {
        awaitAllDone();
        long earlier = errors.values().stream().mapToLong(Long::longValue).sum();
        errors.put(fault, balance() - expectedCents - earlier);
    }

    private void awaitAllDone() {
        until("all jobs are done", () -> items().isEmpty());
    }

    /** Returns the first item, also a dead letter. */
    private List<QueuedItem> items() {
        return cluster.client()
                .items(queue, ItemFilter.ALL, Optional.empty(), 1)
                .join()
                .items();
    }

    private long balance() throws SQLException {
        return database.number("SELECT sum(balance) FROM " + shop.table());
    }

    private long lockWaits() throws SQLException {
        return database.number(
                address.postgres()
                        ? "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'"
                        : "SELECT count(*) FROM information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT'");
    }

    /** InnoDB renews its list of transactions only after 100 ms without a reader. */
    private void until(String what, Callable<Boolean> condition) {
        await(what + "; see " + directory)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(200))
                .failFast(
                        "all workers have exited; see " + directory,
                        () -> workers.stream().noneMatch(Process::isAlive))
                .until(condition);
    }

    private Process startWorker() throws IOException {
        ProcessBuilder command = shop.worker(address)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("workers.log").toFile()));
        command.environment().put("FTQ_CONNECT", cluster.connect());
        Process worker = command.start();
        workers.add(worker);
        return worker;
    }

    private static void signal(Process worker, String signal) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("kill", signal, Long.toString(worker.pid()))
                        .start()
                        .waitFor())
                .isZero();
    }

    private void startCluster(String name, String... options) {
        stopCluster();
        cluster = new LocalCluster(directory.resolve(name));
        cluster.start(options);
        cluster.command("queue", "create", shop.queue());
    }

    private void stopCluster() {
        workers.forEach(worker -> worker.destroyForcibly().onExit().join());
        if (cluster != null) {
            cluster.close();
        }
    }

    @Override
    public void close() throws IOException {
        try (proxy) {
            stopCluster();
        } finally {
            servers.forEach(DatabaseServer::close);
        }
    }
}
