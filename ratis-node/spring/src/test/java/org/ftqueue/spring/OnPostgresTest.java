package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import javax.sql.DataSource;
import org.ftqueue.FreePorts;
import org.ftqueue.Slow;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkItem;
import org.ftqueue.outbox.once.OnceScenario;
import org.ftqueue.testing.FullNode;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.FileSystemUtils;

/** The starter's once on Debian's PostgreSQL. */
@Slow
class OnPostgresTest {
    private static final String URL = "spring.datasource.url";

    /** The server refuses to run as root, and ends with the thread that has started it. */
    private static final String START = """
            bin=$(printf '%s\\n' /usr/lib/postgresql/*/bin | tail -n 1) as='setpriv --pdeathsig=QUIT'
            [ "$(id -u)" != 0 ] || { chown postgres: "$1"; as="$as --reuid=postgres --regid=postgres --clear-groups"; }
            $as "$bin/initdb" --no-sync --auth=trust --username=postgres --encoding=UTF8 --no-locale "$1" &&
            exec $as "$bin/postgres" -D "$1" -k "$1" -h 127.0.0.1 -p "$2" -F""";

    private static Path directory;
    private static Process server;
    private static String address;
    private static int databases;

    @BeforeAll
    static void start() throws IOException {
        int port = FreePorts.take();
        address = "jdbc:postgresql://127.0.0.1:" + port + "/";
        directory = Files.createTempDirectory("ftq-postgres");
        Path log = Path.of("target/postgres.log");
        server = new ProcessBuilder("sh", "-c", START, "sh", directory.toString(), String.valueOf(port))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        await().atMost(Duration.ofMinutes(2))
                .failFast("the server has exited; see " + log, () -> !server.isAlive())
                .ignoreExceptions()
                .untilAsserted(() -> execute("SELECT 1"));
    }

    private static void execute(String sql) {
        new JdbcTemplate(new DriverManagerDataSource(address + "postgres?user=postgres")).execute(sql);
    }

    @BeforeEach
    void useANewDatabase() {
        String name = "test" + ++databases;
        execute("CREATE DATABASE " + name);
        System.setProperty(URL, address + name + "?user=postgres");
    }

    @AfterAll
    static void stop() throws IOException, InterruptedException {
        System.clearProperty(URL);
        new ProcessBuilder("kill", "-QUIT", String.valueOf(server.pid()))
                .start()
                .waitFor();
        server.waitFor();
        FileSystemUtils.deleteRecursively(directory);
    }

    static class Switching {
        @Autowired
        private DataSource database;

        @Autowired
        private FtqTemplate jobs;

        @FtqWorker(value = "undeclared", once = true)
        void undeclared(WorkItem item) {
            credit(item);
        }

        @Transactional
        @FtqWorker(value = "tenants", once = true)
        void credit(WorkItem item) {
            JdbcTemplate sql = new JdbcTemplate(database);
            sql.execute(item.text() + " search_path = acme");
            sql.update("UPDATE account SET balance = balance + 1");
            jobs.pushResult(item, "jobs", "receipt");
        }
    }

    @Test
    void aMethodMaySwitchToItsTenant() {
        TransactionsTest.application(false).withBean(Switching.class).run(context -> {
            JdbcTemplate sql = new JdbcTemplate(context.getBean(DataSource.class));
            OnceScenario.prepare(context.getBean(DataSource.class));
            sql.execute("CREATE SCHEMA acme; CREATE TABLE acme.account AS TABLE account");
            InMemoryFtq ftq = context.getBean(InMemoryFtq.class);
            ftq.push("tenants", "SET LOCAL", "SET");
            ftq.runDueJobsTwice();
            ftq.push("undeclared", "SET LOCAL");
            ftq.runDueJobs();
            assertThat(ftq.items("undeclared").get(0).failure().orElseThrow().reason())
                    .contains("has switched schemas");
            assertThat(ftq.items("tenants")).isEmpty();
            assertThat(ftq.texts("jobs")).hasSize(2);
            assertThat(sql.queryForObject("SELECT balance FROM acme.account", Long.class))
                    .isEqualTo(2);
            assertThat(sql.queryForObject("SELECT balance FROM account", Long.class))
                    .isZero();
        });
    }

    @Test
    void aTenantsSearchPathDoesNotMoveTheOutbox() {
        TransactionsTest.application(true).run(context -> {
            JdbcTemplate sql = new JdbcTemplate(context.getBean(DataSource.class));
            sql.execute("CREATE SCHEMA acme; CREATE TABLE acme.ftq_outbox (LIKE ftq_outbox INCLUDING ALL)");
            context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
                sql.execute("SET LOCAL search_path = acme");
                context.getBean(FtqTemplate.class).push("jobs", "a");
            });
            assertThat(context.getBean(InMemoryFtq.class).texts("jobs")).containsExactly("a");
        });
    }

    @Test
    void tenantsThatDifferOnlyInTheirUserPushIntoTheirOwnOutboxes() {
        String url = System.getProperty(URL);
        new JdbcTemplate(new DriverManagerDataSource(url))
                .execute(
                        "CREATE USER ann; CREATE USER bob; CREATE SCHEMA AUTHORIZATION ann; CREATE SCHEMA AUTHORIZATION bob");
        String shared = url.substring(0, url.indexOf('?'));
        DataSource ann = new DriverManagerDataSource(shared, "ann", "");
        AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return TenantDatabasesTest.TENANT.get();
            }
        };
        routing.setTargetDataSources(Map.of("ann", ann, "bob", new DriverManagerDataSource(shared, "bob", "")));
        routing.setDefaultTargetDataSource(ann);
        try (FullNode node = new FullNode("jobs")) {
            TransactionsTest.application(true)
                    .withPropertyValues("ftqueue.in-memory=false")
                    .withBean(FtqClient.class, node::client)
                    .withBean(DataSource.class, () -> routing)
                    .withBean(TenantDatabasesTest.Forwarder.class)
                    .run(context -> {
                        context.getBean(FtqTemplate.class).push("orders", "ann");
                        context.getBean(FtqTemplate.class).push("orders", "bob");
                        await().until(() -> node.client()
                                        .size(QueueRef.of(Label.of("jobs")))
                                        .join()
                                == 2);
                    });
        }
    }

    @Nested
    class Deployments extends OnceLikeATransactionTest {}

    @Nested
    class Generated extends GeneratedAspectsTest {}
}
