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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.Tier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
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
import org.ftqueue.outbox.OnceScenario;
import org.ftqueue.outbox.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.sqlite.SQLiteDataSource;

/** One billing job with a plain transaction and with once: with a schema for each tenant, least rights, a bounded queue, and in generated {@link Deployment}s. */
class OnceDeploymentsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int ORDERS = 100;
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    private static SecuredSqsNode node;
    private static Map<String, String> asBob;

    private final HikariDataSource pool = new HikariDataSource();
    private final String schema = "tenant_" + UUID.randomUUID().toString().replace("-", "");
    private final Logger logger = Logger.getLogger("org.ftqueue");
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final StreamHandler toLog = new StreamHandler() {
        @Override
        public synchronized void publish(LogRecord line) {
            log.add(line.getMessage());
        }
    };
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

    /** In the second tier, the generated deployments cover MariaDB. */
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
        logger.addHandler(toLog);
    }

    @AfterEach
    void close() {
        logger.removeHandler(toLog);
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

    /** Leaves what a kill leaves: commits, and none of their pushes. */
    private ItemId crashAfter(int orders) throws Exception {
        ItemId job = push("bill");
        crashAfter(item -> bill(item, orders, true));
        return job;
    }

    private static void crashAfter(WorkHandler handler) throws Exception {
        ftq("queue destroy mail --force --yes");
        runOne(item -> {
            handler.handle(item);
            throw new IOException("on purpose");
        });
        ftq("queue create mail");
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
        assertThat(receipts()).isEqualTo(numbers(ORDERS));
        assertThat(Sql.run(tenants, "SELECT balance FROM " + schema + ".account"))
                .containsExactly("" + ORDERS);
        assertThat(jobsLeft()).isZero();
        Sql.run(tenants, "UPDATE " + schema + ".account SET balance = 0");
    }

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
        Once.addDatabase(tenants, schema.substring(0, 20) + "*");
        runOne(item -> {});
        assertBilled();
    }

    @ParameterizedTest
    @MethodSource("vendors")
    void aWorkerSweepsOnlyNamedSchemasAlsoBesideManyDatabases(String vendor) throws Exception {
        deploy(vendor);
        ftq("queue cancel jobs " + crashAfter(3));
        List<DataSource> others =
                Stream.<DataSource>generate(SQLiteDataSource::new).limit(9).toList();
        try (Worker idle = bob.work("jobs", item -> {})) {
            OnceScenario.sweepAsWorkers();
            assertThat(receipts()).isEmpty();
            Once.addDatabase(tenants, schema);
            others.forEach(Once::addDatabase);
            OnceScenario.sweepAsWorkers();
            assertThat(receipts()).isEqualTo(numbers(3));
            assertThat(idle.ended()).isNotDone();
        } finally {
            others.forEach(Once::removeDatabase);
        }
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
            await().atMost(TIMEOUT)
                    .until(() -> log.stream().anyMatch(line -> line.contains("ftqueue.once.schemas=" + schema)));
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
        deployment.install(tenants);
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
                sweepUntil(deployment, () -> received.size() >= deployment.killedAfter());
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

    private void sweepUntil(Deployment deployment, Callable<Boolean> sent) {
        Deployment.Program program = deployment.new Program(pool.getJdbcUrl());
        try (program;
                FtqClient client = connect()) {
            client.work("jobs", item -> {});
            await("the sweep in " + deployment).atMost(TIMEOUT).until(sent);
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

    /** Pushes that leave no space for their serial are stored as below level 7. */
    @Test
    void aSkippedCallWithAnOwnKeyIsLogged() throws Exception {
        deploy("postgresql");
        WorkHandler charge = item -> Once.in(tenants).withKey(item.text()).run(item, "charge", connection -> {
            Stream.of("a", "b")
                    .forEach(letter -> item.push("mail", letter.repeat(Envelope.MAX_COMMAND_BYTES / 2 - 2_000)));
            return null;
        });
        for (String key : List.of("repeated", "skipped")) {
            push(key);
            crashAfter(charge);
            runOne(key.equals("repeated") ? charge : item -> {});
        }
        assertThat(log)
                .filteredOn(line -> line.contains("may end without"))
                .singleElement()
                .asString()
                .endsWith(" skipped");
    }

    /** As {@code misspelt.py}. The pushes of the large job do not fit into its acknowledgement. */
    private void misspell(WorkItem item) throws Exception {
        if (item.text().equals("large")) {
            pushOnce(item, "large", "mial", "a".repeat(600_000));
            item.push("mail", "a".repeat(600_000));
        }
        for (String number : numbers(item.text().equals("bill") ? ORDERS : 0)) {
            pushOnce(item, number, number.equals("2") ? "mial" : "mail", number);
        }
    }

    private void pushOnce(WorkItem item, String name, String queue, String body) throws Exception {
        Once.run(tenants, item, name, connection -> {
            item.push(queue, body);
            return null;
        });
    }

    @ParameterizedTest
    @MethodSource("vendorsAndLanguages")
    void aMisspeltQueueTakesNoSlotAndIsRepaired(String vendor, String language) throws Exception {
        deploy(vendor);
        push("bill");
        ItemId large = push("large");
        push("healthy");
        if (language.equals("java")) {
            repair(
                    large,
                    bob.work(WorkOptions.of("jobs").withCount(3), this::misspell)
                            .ended());
            return;
        }
        ProcessBuilder command = new Python(System.getProperty("ftq.fastapi", "python3"), false)
                .command(
                        Path.of("src/test/jobs/misspelt.py").toAbsolutePath().toString(),
                        url.replace("mysql:", "mysql+pymysql:").replace("postgresql:", "postgresql+psycopg:"),
                        "3");
        command.environment().putAll(asBob);
        Process worker = command.redirectErrorStream(true)
                .redirectOutput(Path.of("target/misspelt.log").toFile())
                .start();
        try {
            repair(large, worker.onExit());
        } finally {
            worker.destroyForcibly();
        }
    }

    private void repair(ItemId large, CompletableFuture<?> workerEnded) throws Exception {
        String unsent = "outbox unsent --database " + url;
        await("the healthy job").atMost(TIMEOUT).until(() -> jobsLeft() == 2);
        await("the calls before the refused one")
                .atMost(TIMEOUT)
                .until(() -> ftq(unsent + " -o plain").lines().count() == 99);
        assertThat(bob.status(QueueRef.of(Label.of("jobs")), large).join().state())
                .isEqualTo(ItemState.LEASED);
        assertThat(receipts()).containsExactly("0", "1");
        List<String> refused = ftq(unsent + " -o plain")
                .lines()
                .filter(line -> line.contains("mial"))
                .map(line -> line.substring(0, 16))
                .toList();
        assertThat(ftq(unsent + " -o json " + refused.get(0)))
                .contains("\"pushesTo\":[\"mial\"]", "\"state\":\"unsent\"");
        assertThat(node.admin()
                        .run((unsent + " --drop " + refused.get(0)).split(" "))
                        .err())
                .contains("--yes");
        assertThat(node.admin().run((unsent + " --yes --drop 7").split(" ")).err())
                .contains("no unsent call");

        ftq(unsent + " --yes --drop " + refused.get(0));
        ftq("queue cancel jobs " + large);
        workerEnded.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        assertThat(jobsLeft()).isZero();
        assertThat(receipts()).isEqualTo(numbers(ORDERS).subList(3, ORDERS));

        ftq("queue create mial");
        ftq(unsent + " --yes --send " + refused.get(1));
        assertThat(ftq("queue size mial -o plain").strip()).isEqualTo("1");
        assertThat(ftq(unsent + " -o plain")).isEmpty();
    }
}
