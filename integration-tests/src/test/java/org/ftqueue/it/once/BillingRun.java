package org.ftqueue.it.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.jobs.RestorableNode;
import org.ftqueue.it.process.DatabaseServer;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.it.upgrade.Release;
import org.ftqueue.outbox.relay.Sql;

/**
 * Runs the jobs of a {@link Biller} in worker processes, and compares bills and receipts. Each fault comes when the database has
 * committed a known order, and the worker has not heard of that yet.
 */
final class BillingRun implements AutoCloseable {
    static final int ORDERS = 20;

    private static final QueueRef BILLING = QueueRef.of(Label.of("billing"));
    private static final QueueRef RECEIPTS = QueueRef.of(Label.of("receipts"));
    private static final Pattern ORDER = Pattern.compile("order-(\\d+)");

    private final Biller biller;
    private final Path log;
    private final Connection database;
    private final DatabaseProxy proxy;
    private final BookingShop.Database address;
    private final RestorableNode node = new RestorableNode();
    private final FtqClient client = FtqClient.connect(ClientOptions.of(List.of(node.address())));
    private final Deque<Process> workers = new ArrayDeque<>();
    private int customers;

    record Job(int customer, ItemId id) {}

    /** The directory gets the workers' log. */
    BillingRun(Biller biller, boolean postgres, Path directory) throws Exception {
        DatabaseServer server = postgres ? SharedDatabases.postgres() : SharedDatabases.mariaDb();
        this.biller = biller;
        this.log = directory.resolve("workers.log");
        this.database = server.dataSource().getConnection();
        this.proxy = new DatabaseProxy(server);
        this.address = new BookingShop.Database(postgres, proxy.port());
        biller.prepare(address);
        sql("CREATE TABLE orders (id INT PRIMARY KEY, customer INT, bills INT)");
        client.create(Label.of("billing")).join();
        client.create(Label.of("receipts")).join();
        client.configure(QueueCommand.Configure.keepDone(
                        BILLING, Duration.ofHours(1).toMillis()))
                .join();
    }

    /** Starts a worker of this release, or of this build. */
    void startWorker(Optional<Release> release) throws IOException {
        ProcessBuilder command = biller.worker(address, release)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        command.environment().put("FTQ_CONNECT", NodeAddress.join(List.of(node.address())));
        workers.push(command.start());
    }

    /** Pushes the job of a new customer, and returns when so many orders are billed. The worker waits until it is resumed or killed. */
    Job billUntil(int billed, boolean rereads) throws SQLException {
        int customer = customers + 1;
        Callable<Boolean> reached = () -> billed(customer).size() >= billed;
        proxy.holdRepliesWhile(reached);
        Job job = push(ORDERS, rereads);
        until(billed + " orders are billed").until(reached);
        return job;
    }

    void resumeWorker() {
        proxy.holdRepliesWhile(() -> false);
    }

    /** Kills the worker that was started last. */
    void killWorker() {
        assertThat(workers.pop().destroyForcibly().onExit().join().exitValue())
                .as("the exit code after kill -9")
                .isEqualTo(137);
        resumeWorker();
    }

    void cancel(Job job) {
        client.cancel(BILLING, List.of(job.id)).join();
        assertThat(client.status(BILLING, job.id).join().cancelled()).isTrue();
    }

    /** Waits until the job is done, and requires a bill for each order. */
    void awaitDone(Job job) throws SQLException {
        until(job + " is done")
                .until(() -> client.status(BILLING, job.id).join().state() == ItemState.DONE);
        assertThat(sql("SELECT bills FROM orders WHERE customer = ?", job.customer))
                .containsOnly("1");
    }

    /** Waits until each bill of the job has one receipt, in their order. */
    void awaitExact(Job job) {
        until(job + " has its receipts")
                .untilAsserted(() -> assertThat(receiptsOf(job)).isNotEmpty().isEqualTo(billed(job.customer)));
    }

    /** The versions keep their pushes in different tables, so these have no common order. */
    void awaitExactInAnyOrder(Job job) {
        until(job + " has its receipts")
                .untilAsserted(() -> assertThat(receiptsOf(job))
                        .isNotEmpty()
                        .containsExactlyInAnyOrderElementsOf(billed(job.customer)));
    }

    private List<String> receiptsOf(Job job) throws SQLException {
        List<String> receipts = new ArrayList<>(receipts());
        receipts.retainAll(sql("SELECT id FROM orders WHERE customer = ?", job.customer));
        return receipts;
    }

    /** Pushes jobs until each of two running workers has finished one, and returns these jobs. */
    List<Job> billUntilBothVersionsHaveWorked() {
        List<Job> jobs = new ArrayList<>();
        Set<String> versions = new HashSet<>();
        until("both workers have finished a job")
                .pollInterval(Duration.ofMillis(500))
                .until(() -> {
                    for (Job job : List.of(push(2, false), push(2, false))) {
                        awaitDone(job);
                        jobs.add(job);
                        // Only the previous release stores pushes in ftq_once.
                        versions.add(
                                sql(
                                                        "SELECT name FROM ftq_once WHERE job_key LIKE ? AND name LIKE 'ftq.pushes %'",
                                                        job.id + "@%")
                                                .isEmpty()
                                        ? "new"
                                        : "old");
                    }
                    return versions.size() == 2;
                });
        return jobs;
    }

    void assertNoDoubles() throws SQLException {
        assertThat(sql("SELECT id FROM orders WHERE bills > 1")).isEmpty();
        assertThat(receipts()).doesNotHaveDuplicates().isSubsetOf(sql("SELECT id FROM orders WHERE bills = 1"));
    }

    private Job push(int orders, boolean rereads) throws SQLException {
        customers++;
        for (int i = 0; i < orders; i++) {
            sql("INSERT INTO orders VALUES (?, ?, 0)", customers * 1_000 + i, customers);
        }
        return new Job(
                customers,
                client.pushForIds(BILLING, List.of(biller.job(customers, rereads)), PushOptions.NONE)
                        .join()
                        .ids()
                        .get(0));
    }

    private List<String> billed(int customer) throws SQLException {
        return sql("SELECT id FROM orders WHERE customer = ? AND bills > 0 ORDER BY id", customer);
    }

    private List<String> receipts() {
        ItemPage page =
                client.items(RECEIPTS, ItemFilter.ALL, Optional.empty(), 1_000).join();
        assertThat(page.next()).as("a second page").isEmpty();
        return page.items().stream()
                .flatMap(item -> ORDER.matcher(Item.text(item.body())).results())
                .map(order -> order.group(1))
                .toList();
    }

    /** The proxy's threads call it too. */
    private synchronized List<String> sql(String statement, Object... parameters) throws SQLException {
        return Sql.run(database, statement, parameters);
    }

    private ConditionFactory until(String what) {
        return await(what + "; see " + log)
                .failFast(
                        "a worker has exited; see " + log,
                        () -> !workers.stream().allMatch(Process::isAlive));
    }

    @Override
    public void close() throws IOException, SQLException {
        client.close();
        try (node;
                database;
                proxy) {
            workers.forEach(worker -> worker.destroyForcibly().onExit().join());
        }
    }
}
