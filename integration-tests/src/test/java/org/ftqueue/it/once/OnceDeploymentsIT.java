package org.ftqueue.it.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.Tier;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.it.sqs.SecuredSqsNode;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.once.OnceScenario;
import org.ftqueue.outbox.relay.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** One billing job with a plain transaction and with once: with a schema for each tenant, least rights, a bounded queue, and in generated {@link Deployment}s. */
class OnceDeploymentsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int ORDERS = 100;
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    private static SecuredSqsNode node;
    private static Map<String, String> asBob;

    private final HikariDataSource pool = new HikariDataSource();
    private final String schema = "tenant_" + UUID.randomUUID().toString().replace("-", "");
    private DataSource tenants;
    private String url;
    private FtqClient bob;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        node = SecuredSqsNode.start(directory);
        asBob = Map.of(
                "FTQ_CONNECT",
                NodeAddress.join(node.cluster().addresses()),
                "FTQ_AUTHORITY",
                node.authority().toString(),
                "FTQ_ACCESS_KEY",
                ftq("access key bob").strip());
        ftq("access grant bob take,push,read jobs");
        ftq("access grant bob take,push,read mail");
        ftq("access grant bob push mial");
        ftq("access grant bob read,push,take,manage ftq.outbox.*");
    }

    @AfterAll
    static void stop() {
        node.cluster().close();
    }

    private static String ftq(String words) {
        return node.admin().done(words.split(" "));
    }

    private static FtqClient connect() {
        return FtqClient.connect(ClientOptions.fromEnvironment(asBob));
    }

    /** With small counts, the generated deployments cover MariaDB. */
    static List<String> vendors() {
        return Tier.sized(List.of("postgresql"), List.of("postgresql", "mysql"));
    }

    static List<Arguments> vendorsAndLanguages() {
        List<Arguments> some = List.of(Arguments.of("postgresql", "java"), Arguments.of("mysql", "python"));
        List<Arguments> rest = List.of(Arguments.of("mysql", "java"), Arguments.of("postgresql", "python"));
        return Stream.concat(some.stream(), Tier.sized(Stream.empty(), rest.stream()))
                .toList();
    }

    private void deploy(String vendor) throws Exception {
        boolean postgres = vendor.equals("postgresql");
        pool.setJdbcUrl((postgres ? SharedDatabases.postgres() : SharedDatabases.mariaDb()).url());
        pool.setMinimumIdle(0);
        url = vendor
                + (postgres ? "://postgres@" : "://root@")
                + pool.getJdbcUrl().replaceAll(".*//|\\?.*", "");
        tenants = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("getConnection")) {
                        return method.invoke(pool, arguments);
                    }
                    Connection connection = pool.getConnection();
                    if (postgres) {
                        connection.setSchema(Objects.requireNonNullElse(TENANT.get(), "public"));
                    } else {
                        connection.setCatalog(Objects.requireNonNullElse(TENANT.get(), "shop"));
                    }
                    return connection;
                });
        Sql.run(tenants, "CREATE SCHEMA " + schema);
        TENANT.set(schema);
        OnceScenario.prepare(tenants);
        TENANT.remove();
        Once.createTable(tenants);
        ftq("queue create jobs");
        ftq("queue create mail");
        bob = connect();
    }

    @AfterEach
    void close() {
        bob.close();
        Once.removeDatabase(tenants);
        pool.close();
        Stream.of("jobs", "mail", "mial")
                .forEach(queue -> node.admin().run("queue", "destroy", queue, "--force", "--yes"));
    }

    /** Bills the orders up to this number that have no bill yet. */
    private void bill(WorkItem item, int orders, boolean once) throws Exception {
        TENANT.set(schema);
        try {
            for (long order = OnceScenario.balance(tenants); order < orders; order++) {
                String name = Long.toString(order);
                // Without an item, it is a plain transaction.
                Once.run(tenants, once ? item : null, name, connection -> {
                    item.push("mail", name);
                    return OnceScenario.book(connection, 1);
                });
            }
        } finally {
            TENANT.remove();
        }
    }

    /** Each run has a client of its own, as a new process has. */
    private static void runOne(WorkHandler handler) throws Exception {
        try (FtqClient client = connect()) {
            client.work(
                            WorkOptions.of("jobs").withCount(1).withDelays(Duration.ofMillis(1), Duration.ofMillis(1)),
                            handler)
                    .ended()
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    /** Leaves what a kill leaves: commits, and their pushes in the outbox. */
    private void crashAfter(int orders) throws Exception {
        push("bill");
        ftq("queue destroy mail --force --yes");
        runOne(item -> {
            bill(item, orders, true);
            throw new IOException("on purpose");
        });
        ftq("queue create mail");
    }

    /** Runs a worker without jobs until its relay has left so many rows. */
    private void relayUntil(int rowsLeft) {
        try (FtqClient client = connect()) {
            client.work("jobs", item -> {});
            await().untilAsserted(() ->
                    assertThat(Sql.run(tenants, "SELECT id FROM ftq_outbox")).hasSize(rowsLeft));
        }
    }

    private ItemId push(String body) {
        return bob.pushForIds(QueueRef.of(Label.of("jobs")), List.of(Item.of(body)), PushOptions.NONE)
                .join()
                .ids()
                .get(0);
    }

    private static long jobsLeft() {
        return ftq("queue items jobs -o json").split("idempotencyKey", -1).length - 1L;
    }

    private List<String> receipts() {
        QueueRef mail = QueueRef.of(Label.of("mail"));
        return bob.size(mail).join() == 0
                ? List.of()
                : bob.pop(mail, 2 * ORDERS).join().stream().map(Item::text).toList();
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    private void assertBilled() throws SQLException {
        relayUntil(0);
        assertThat(receipts()).isEqualTo(numbers(ORDERS));
        assertThat(Sql.run(tenants, "SELECT balance FROM " + schema + ".account"))
                .containsExactly("" + ORDERS);
        assertThat(jobsLeft()).isZero();
        Sql.run(tenants, "UPDATE " + schema + ".account SET balance = 0");
    }

    /** The tenant's schema has an outbox too, which no relay serves. */
    @ParameterizedTest
    @MethodSource("vendors")
    void aTenantGetsItsReceiptsAfterACrash(String vendor) throws Exception {
        deploy(vendor);
        push("bill");
        runOne(item -> bill(item, ORDERS, false));
        assertBilled();

        crashAfter(60);
        runOne(item -> bill(item, ORDERS, true));
        assertBilled();

        crashAfter(ORDERS);
        runOne(item -> {});
        assertBilled();
    }

    @ParameterizedTest
    @MethodSource("vendors")
    void aLoopPassesABoundedQueueInOneRun(String vendor) throws Exception {
        deploy(vendor);
        ftq("queue set mail --max-items 400");
        push("bill");
        List<String> received = new CopyOnWriteArrayList<>();
        Worker consumer = bob.work("mail", item -> received.add(item.text()));
        try (consumer) {
            runOne(item -> bill(item, 510, true));
            assertThat(jobsLeft()).isZero();
            await().atMost(TIMEOUT).until(() -> received.size() >= 510);
        }
        assertThat(received).isEqualTo(numbers(510));
    }

    static long[] seeds() {
        return Tier.seeds(Tier.sized(2, 30));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aGeneratedDeploymentBillsAlikeWithOnceAndAfterAKill(long seed) throws Exception {
        Deployment deployment = Deployment.of(seed);
        System.out.println(deployment);
        deploy(deployment.postgres() ? "postgresql" : "mysql");
        deployment.install(tenants, pool.getJdbcUrl());
        // Only the program may relay, with its own rights.
        Once.removeDatabase(tenants);
        if (deployment.bounded()) {
            ftq("queue set mail --max-items " + Deployment.ORDERS);
        }
        List<String> received = new CopyOnWriteArrayList<>();
        Worker consumer = bob.work("mail", item -> received.add(item.text()));
        try (consumer) {
            List<Object> plain = billAll(deployment, false, deployment.tenants(), received);
            assertThat(plain).as("%s", deployment).hasSize(2 + 2 * Deployment.ORDERS);
            assertThat(billAll(deployment, true, deployment.tenants(), received))
                    .as("%s", deployment)
                    .isEqualTo(plain);

            List<String> left = deployment.tenants().subList(1, 2);
            ItemId killed = kill(deployment);
            if (deployment.cancelled()) {
                ftq("queue cancel jobs " + killed);
                relayUntil(deployment, () -> received.size() >= deployment.killedAfter());
                left = deployment.tenants();
            }
            assertThat(billAll(deployment, true, left, received))
                    .as("killed in %s", deployment)
                    .isEqualTo(plain);
        }
    }

    private ItemId kill(Deployment deployment) throws Exception {
        ItemId job = push(deployment.tenants().get(0));
        ProcessBuilder command = new ProcessBuilder(
                Distribution.javaExecutable().toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dftq.jvm=biller",
                "-cp",
                System.getProperty("java.class.path"),
                Deployment.class.getName(),
                String.valueOf(deployment.seed()),
                pool.getJdbcUrl());
        command.environment().putAll(asBob);
        Process worker = command.redirectErrorStream(true)
                .redirectOutput(Path.of("target/deployment.log").toFile())
                .start();
        try {
            worker.onExit().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            worker.destroyForcibly();
        }
        assertThat(Sql.run(
                        tenants, "SELECT balance FROM " + deployment.tenants().get(0) + ".account"))
                .as("before the kill in %s", deployment)
                .containsExactly("" + deployment.killedAfter());
        return job;
    }

    private void relayUntil(Deployment deployment, Callable<Boolean> sent) {
        Deployment.Program program = deployment.new Program(pool.getJdbcUrl());
        try (program;
                FtqClient client = connect()) {
            client.work("jobs", item -> {});
            await("the relay in " + deployment).atMost(TIMEOUT).until(sent);
        }
    }

    /** Pushes a job for each of these tenants, and runs all jobs. Returns each tenant's balance and receipts, and resets them. */
    private List<Object> billAll(Deployment deployment, boolean once, List<String> jobs, List<String> received)
            throws Exception {
        jobs.forEach(this::push);
        WorkOptions options = deployment.shortLived()
                ? Deployment.options().withCount(1)
                : Deployment.options().withCount(jobsLeft()).withParallel(2);
        for (int runs = 0; jobsLeft() > 0; runs++) {
            assertThat(runs).as("workers in %s", deployment).isLessThan(20);
            try (Deployment.Program program = deployment.new Program(pool.getJdbcUrl());
                    FtqClient client = connect()) {
                client.work(
                                runs == 0 ? options : Deployment.options().withCount(1),
                                item -> program.bill(item, once, 0))
                        .ended()
                        .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            }
        }
        relayUntil(deployment, () -> received.size() >= 2 * Deployment.ORDERS);
        await().atMost(TIMEOUT).until(() -> !ftq("queue items mail -o json").contains("idempotencyKey"));
        List<Object> outcome = new ArrayList<>();
        for (String tenant : deployment.tenants()) {
            outcome.add(Sql.run(tenants, "SELECT balance FROM " + tenant + ".account"));
            received.stream().filter(receipt -> receipt.startsWith(tenant)).forEach(outcome::add);
            Sql.run(tenants, "UPDATE " + tenant + ".account SET balance = 0");
        }
        received.clear();
        return outcome;
    }

    /** As {@code misspelt.py}. */
    private void misspell(WorkItem item) throws Exception {
        for (String number : numbers(ORDERS)) {
            Once.run(tenants, item, number, connection -> {
                item.push(number.equals("2") ? "mial" : "mail", number);
                return null;
            });
        }
    }

    @ParameterizedTest
    @MethodSource("vendorsAndLanguages")
    void aMisspeltQueueHoldsOnlyItsOwnRowAndIsRepaired(String vendor, String language) throws Exception {
        deploy(vendor);
        push("bill");
        if (language.equals("java")) {
            runOne(this::misspell);
        } else {
            misspellInPython();
        }
        assertThat(jobsLeft()).isZero();
        relayUntil(1);
        assertThat(receipts())
                .isEqualTo(numbers(ORDERS).stream()
                        .filter(number -> !number.equals("2"))
                        .toList());
        assertThat(ftq("outbox unsent -o json --database " + url)).containsOnlyOnce("[\"mial\"]");

        ftq("queue create mial");
        relayUntil(0);
        assertThat(ftq("queue pop mial --count 9 -o plain")).isEqualTo("2\n");
    }

    private void misspellInPython() throws Exception {
        ProcessBuilder command = new Python(System.getProperty("ftq.fastapi", "python3"), false)
                .command(
                        "src/test/jobs/misspelt.py",
                        url.replace("mysql:", "mysql+pymysql:").replace("postgresql:", "postgresql+psycopg:"));
        command.environment().putAll(asBob);
        Process worker = command.redirectErrorStream(true)
                .redirectOutput(Path.of("target/misspelt.log").toFile())
                .start();
        try {
            assertThat(worker.onExit()
                            .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                            .exitValue())
                    .isZero();
        } finally {
            worker.destroyForcibly();
        }
    }
}
