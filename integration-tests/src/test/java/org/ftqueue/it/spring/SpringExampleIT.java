package org.ftqueue.it.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.ftqueue.Tier;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.Scenario;
import org.ftqueue.it.install.OutsideBuild;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.tls.AccessKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The example of spring.md, built from the tar file: two instances on Spring Boot 4 with one database; with large counts, one has 3.5. */
@Tag("release")
@Tag("packages")
class SpringExampleIT {
    @RegisterExtension
    static final Scenario SCENARIO =
            Scenario.on(ClusterSpec.ofThree().withElectionTimeout(1_000).with(ClusterSpec.Own.CERTIFICATE));

    private static final int ORDERS = Tier.sized(600, 20_000);
    private static final int KILLS = Tier.sized(3, 18);
    private static final int CUSTOMERS = 8;
    private static final String HEALTH = "/actuator/health/ftqueue";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @TempDir
    private Path directory;

    private final AtomicInteger lastOrder = new AtomicInteger();
    private final Semaphore allowed = new Semaphore(0);

    @Test
    void eachOrderGetsOneReceiptWhileEverythingIsKilled() throws Exception {
        List<Path> jars = build();
        TestCluster cluster = SCENARIO.cluster();
        Postgres postgres = SCENARIO.opening(new Postgres());
        String key = keyWithTheRightsOfThePage(postgres);
        aWrongKeyIsExplained(jars.get(0), key);
        List<String> properties = properties(key, "--spring.datasource.url=" + postgres.url());

        cluster.killAll();
        List<ShopProcess> shops = new ArrayList<>();
        for (Path jar : jars) {
            ShopProcess shop = SCENARIO.opening(new ShopProcess(jar, properties));
            shop.awaitPage(HEALTH, "DOWN", "cluster");
            assertThat(shop.send("PUT", "/orders/" + lastOrder.incrementAndGet())
                            .statusCode())
                    .isEqualTo(200);
            shop.awaitPage("/actuator/metrics/ftqueue.push", "receipts");
            shops.add(shop);
        }
        cluster.heal();
        shops.get(0).awaitPage("/report", "2 orders, 2 receipts");

        placeOrdersAndKill(shops, postgres, cluster);

        FtqClient client = SCENARIO.client();
        await().atMost(TIMEOUT).until(() -> postgres.number("SELECT count(*) FROM ftq_outbox") == 0);
        await().atMost(TIMEOUT)
                .until(() -> client.items(QueueRef.of(Label.of("receipts")), ItemFilter.ALL, Optional.empty(), 1)
                        .join()
                        .items()
                        .isEmpty());
        int paid = ORDERS - ORDERS / 10;
        assertThat(client.details(QueueRef.of(Label.of("receipts")))
                        .join()
                        .summary()
                        .pushed())
                .isEqualTo(paid);
        for (ShopProcess shop : shops) {
            shop.awaitPage(
                    "/report",
                    paid + " orders, " + paid + " receipts, " + paid + " orders with a receipt, " + 250 * paid
                            + " cents");
            shop.awaitPage(HEALTH, "UP");
            shop.terminate();
            assertThat(shop.log()).doesNotContain(partOfSecret(key));
        }
    }

    private List<String> properties(String key, String other) throws IOException {
        return List.of(
                other,
                "--ftqueue.connect=" + NodeAddress.join(SCENARIO.cluster().addresses()),
                "--ftqueue.tls.authority=" + authority(),
                "--ftqueue.tls.access-key=" + key,
                "--logging.level.org.ftqueue=TRACE");
    }

    /** This instance has lazy beans, which no other test has in a fat jar. */
    private void aWrongKeyIsExplained(Path jar, String key) throws Exception {
        String wrong = key.substring(0, 48) + "0".repeat(32);
        String reason = "access key " + AccessKey.parse(key).id() + " has another secret";
        try (ShopProcess shop = new ShopProcess(jar, properties(wrong, "--spring.main.lazy-initialization=true"))) {
            shop.awaitPage(HEALTH, "DOWN", "cluster", "worker shop.book", "outbox", reason);
            assertThat(shop.send("GET", HEALTH).body()).doesNotContain(partOfSecret(key));
            assertThat(shop.log()).contains(reason).doesNotContain(partOfSecret(key));
        }
        ClientOptions options = ClientOptions.fromEnvironment(Map.of(
                "FTQ_CONNECT",
                NodeAddress.join(SCENARIO.cluster().addresses()),
                "FTQ_AUTHORITY",
                authority().toString(),
                "FTQ_ACCESS_KEY",
                key));
        assertThat(options.toString()).doesNotContain(partOfSecret(key));
    }

    private static String partOfSecret(String key) {
        return key.substring(16, 32);
    }

    private void placeOrdersAndKill(List<ShopProcess> shops, Postgres postgres, TestCluster cluster) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(CUSTOMERS);
        SCENARIO.<AutoCloseable>opening(threads::shutdownNow);
        List<Future<Boolean>> customers = Stream.generate(() -> threads.submit(() -> placeOrders(shops)))
                .limit(CUSTOMERS)
                .toList();
        // Each kill comes in the middle of its share of the orders.
        int share = ORDERS / KILLS;
        for (int kill = 0; kill < KILLS; kill++) {
            allowed.release(share);
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> allowed.availablePermits() < share / 2);
            switch (kill % 3) {
                case 0 -> {
                    cluster.kill(cluster.awaitLeader());
                    cluster.heal();
                }
                case 1 -> postgres.killAndRestart();
                default -> {
                    ShopProcess victim = shops.get(kill % shops.size());
                    victim.killAndRestart();
                    victim.awaitPage(HEALTH, "UP");
                }
            }
        }
        allowed.release(ORDERS);
        for (Future<Boolean> customer : customers) {
            customer.get();
        }
    }

    private boolean placeOrders(List<ShopProcess> shops) throws InterruptedException {
        for (int id = lastOrder.incrementAndGet(); id <= ORDERS; id = lastOrder.incrementAndGet()) {
            allowed.acquire();
            ShopProcess shop = shops.get(id % shops.size());
            String path = "/orders/" + id;
            int expected = id % 10 == 0 ? 402 : 200;
            await().atMost(TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .ignoreExceptions()
                    .until(() -> shop.send("PUT", path).statusCode() == expected);
        }
        return true;
    }

    private Path certificate() {
        return SCENARIO.cluster().directory().resolve("certs/tester.pem");
    }

    private Path authority() throws IOException {
        String pem = Files.readString(certificate());
        return Files.writeString(directory.resolve("ca.crt"), pem.substring(pem.lastIndexOf("-----BEGIN CERTIFICATE")));
    }

    private String keyWithTheRightsOfThePage(Postgres postgres) throws IOException, SQLException {
        Outbox.createTables(postgres.dataSource());
        InProcessFtq admin = new InProcessFtq(UserEnvironment.at(directory)
                .with("FTQ_CONNECT", NodeAddress.join(SCENARIO.cluster().addresses()))
                .with("FTQ_CERTIFICATE", certificate().toString()));
        PageBlocks.of("reference/spring.md", "text").stream()
                .flatMap(String::lines)
                .filter(line -> line.startsWith("$ ftq invite "))
                .forEach(line -> admin.done(line.replace("$ ftq ", "")
                        .replace(
                                "shop.context",
                                directory.resolve("shop.context").toString())
                        .split(" ")));
        return admin.done("access", "key", "shop").strip();
    }

    private List<Path> build() throws Exception {
        Path built = Distribution.ofSystemProperty().home().toAbsolutePath().normalize();
        OutsideBuild.run(directory, List.of("tar", "-xzf", built + ".tar.gz"));
        Path home = directory.resolve(built.getFileName());
        for (String kind : List.of("-sources.jar", "-javadoc.jar")) {
            try (Stream<Path> files = Files.walk(home.resolve("maven"))) {
                assertThat(files.filter(file -> file.toString().endsWith(kind))).hasSize(4);
            }
        }
        Path newest = home.resolve("conf/spring");
        Path oldest = home.resolve("conf/spring-3");
        FileTree.copy(newest, oldest);
        String pom = Files.readString(newest.resolve("pom.xml"));
        assertThat(pom).containsOnlyOnce(version("spring-boot-4"));
        Files.writeString(oldest.resolve("pom.xml"), pom.replace(version("spring-boot-4"), version("spring-boot")));
        // The starter's own tests run on the oldest.
        List<Path> projects = Tier.sized(List.of(newest), List.of(newest, oldest));
        try (OutsideBuild build = new OutsideBuild(directory)) {
            for (Path project : projects) {
                assertThat(build.maven(project, List.of("-ntp", "-DforkCount=0", "package")))
                        .contains("Tests run: 3, Failures: 0");
            }
        }
        return List.of(
                newest.resolve("target/shop.jar"),
                projects.get(projects.size() - 1).resolve("target/shop.jar"));
    }

    private static String version(String name) throws IOException {
        return Files.readString(Path.of("../pom.xml")).split("</?" + name + ".version>")[1];
    }
}
