package org.ftqueue.it.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.ftqueue.Tier.sized;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.process.DatabaseServer;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FreePorts;
import org.ftqueue.it.process.MySql;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.ShellSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Django 6 on real nodes and databases. The system property {@code ftq.django} names an interpreter that has it. */
class DjangoIT {
    private static final String PAGE = "clients/django.md";
    private static final String PYTHON = System.getProperty("ftq.django", "python3");
    private static final Path HOME = Distribution.ofSystemProperty().home();
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    // The blocks of commands on the page, after that which names the database and starts the cluster.
    private static final int INSTALL = 1;
    private static final int START = 2;
    private static final int ORDER = 3;

    private static final int ORDERS = sized(500, 5_000);
    private static final int KILLS = Victim.values().length * sized(1, 2);

    /** The first two are in the order in which the page starts them. */
    private enum Victim {
        SITE,
        WORKER,
        DATABASE,
        LEADER
    }

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private static TestCluster emptied(SharedCluster shared) {
        shared.destroyQueues();
        return shared.take();
    }

    @Test
    void theTestsOfTheBackendPass() throws Exception {
        Postgres postgres = SharedDatabases.postgres();
        MySql mySql = SharedDatabases.mariaDb();
        TestCluster cluster = emptied(SharedCluster.ONE_NODE);
        try (ShellSession shell = new ShellSession(directory, cluster.addresses())) {
            shell.set("POSTGRES_URL", postgres.url());
            shell.set("MYSQL_URL", mySql.url() + "&allowPublicKeyRetrieval=true");
            shell.set("FTQ", HOME.resolve("bin/ftq").toString());
            shell.set("DJANGO_SETTINGS_MODULE", "tests.django_tasks.settings");
            shell.set("PYTHONPATH", Python.project().resolve("src") + ":" + Python.project());

            assertThat(
                            shell.run(
                                    PYTHON
                                            + " -B -m unittest tests.django_tasks.test_backend tests.django_tasks.test_released"
                                            + " tests.django_tasks.test_enqueue tests.django_tasks.test_traces tests.django_tasks.test_many"))
                    .endsWith("\nOK\n")
                    .doesNotContain("Ran 0 tests");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "django test --parallel 2 tests.django_project",
                "pytest -p no:cacheprovider --pyargs tests.django_project"
            })
    void theTestsOfAProjectLeaveTheClusterAlone(String runner) throws Exception {
        TestCluster cluster = emptied(SharedCluster.ONE_NODE);
        try (ShellSession shell = new ShellSession(directory, cluster.addresses());
                FtqClient client = FtqClient.connect(ClientOptions.of(cluster.addresses()))) {
            shell.set("DJANGO_SETTINGS_MODULE", "tests.django_project.settings");
            shell.set("PYTHONPATH", Python.project().resolve("src") + ":" + Python.project());

            assertThat(shell.run(PYTHON + " -B -m " + runner)).containsAnyOf("Ran 25 tests", "25 passed");
            assertThat(client.listDetails("*", 0, 10).join().queues()).isEmpty();
        }
    }

    @Test
    void theCodeOnThePageIsThatOfTheShop() throws Exception {
        StringBuilder shop = new StringBuilder();
        for (String file : List.of("settings.py", "tasks.py", "views.py")) {
            shop.append(Files.readString(HOME.resolve("conf/django/shop").resolve(file)));
        }
        assertThat(shop).contains(PageBlocks.of(PAGE, "py"));
    }

    @Test
    @Tag("hunt")
    void eachOrderHasOneReceiptAndOneCreditOnPostgresWhileEverythingIsKilled() throws Exception {
        Postgres database = SharedDatabases.postgres();
        runTheShop(database, "");
    }

    @Test
    @Tag("hunt")
    void eachOrderHasOneReceiptAndOneCreditOnMySqlWhileEverythingIsKilled() throws Exception {
        MySql database = SharedDatabases.mariaDb();
        runTheShop(database, "?allowPublicKeyRetrieval=true");
    }

    private void runTheShop(DatabaseServer database, String query) throws Exception {
        TestCluster cluster = emptied(SharedCluster.PROCESSES);
        try (ShellSession shell = new ShellSession(directory, cluster.addresses())) {
            String site = "127.0.0.1:" + FreePorts.take(1).remove();
            shell.set(
                    "FTQ_DATABASE_URL",
                    database.url().replaceAll("jdbc:(\\w+)://(.*)\\?user=(\\w+)", "$1://$3@$2") + query);
            shell.set("SHOP_ADDRESS", site);
            shell.set("GUNICORN_CMD_ARGS", "--bind " + site);
            install(shell);

            List<String> commands = block(START)
                    .replace("ftqueue_worker", "ftqueue_worker --lease 2s")
                    .lines()
                    .toList();
            Process[] programs = commands.stream().map(shell::start).toArray(Process[]::new);
            placeAndAwait(shell, database, 1, 1);
            for (int kill = 0; kill < KILLS; kill++) {
                int first = ORDERS / KILLS * kill + 1;
                int last = ORDERS / KILLS * (kill + 1);
                Process customers = placeAndAwait(shell, database, first, last);
                Victim victim = Victim.values()[kill % Victim.values().length];
                System.out.printf(
                        "killing %s at %d orders and %d receipts%n",
                        victim, count(database, "shop_order"), count(database, "shop_receipt"));
                switch (victim) {
                    case SITE, WORKER -> {
                        ShellSession.kill(programs[victim.ordinal()]);
                        programs[victim.ordinal()] = shell.start(commands.get(victim.ordinal()));
                    }
                    case DATABASE -> database.killAndRestart();
                    case LEADER -> {
                        cluster.kill(cluster.awaitLeader());
                        cluster.heal();
                    }
                }
                shell.finish(customers);
                await().atMost(TIMEOUT).until(() -> count(database, "shop_receipt") == accepted(last));
            }

            String printed = shell.run(block(ORDER).replace("5000", String.valueOf(ORDERS)));
            System.out.println(printed);
            assertThat(printed)
                    .isEqualTo(PageBlocks.of(PAGE, "text")
                            .get(0)
                            .replace("500 declined", ORDERS / 10 + " declined")
                            .replace("9000", String.valueOf(2 * accepted(ORDERS)))
                            .replace("4500", String.valueOf(accepted(ORDERS))));
            assertThat(shell.run("ftq queue push default extra; ! python manage.py audit --wait 10"))
                    .contains("these numbers differ");
        }
    }

    /** The environment sees the interpreter's Django, so pip installs only the wheel, and needs no index. */
    private void install(ShellSession shell) throws Exception {
        shell.run(PYTHON + " -m venv --system-site-packages --without-pip environment");
        Path programs = directory.resolve("environment/bin");
        // pip would have written this program.
        Files.writeString(programs.resolve("gunicorn"), "#!/bin/sh\nexec python -m gunicorn \"$@\"\n");
        assertThat(programs.resolve("gunicorn").toFile().setExecutable(true)).isTrue();
        shell.set("PATH", programs + ":" + HOME.resolve("bin") + ":" + System.getenv("PATH"));
        shell.set("PIP_NO_INDEX", "1");
        shell.set("ftq_home", HOME.toString());
        shell.run(block(INSTALL));
        shell.changeDirectory("shop");
        assertThat(shell.run(
                        "python manage.py makemigrations --check; python -c 'import ftqueue; print(ftqueue.__file__)'"))
                .contains("/environment/lib/");
    }

    /** Starts customers, and returns them when the first of their jobs is done. */
    private static Process placeAndAwait(ShellSession shell, DatabaseServer database, int first, int last)
            throws Exception {
        long before = count(database, "shop_receipt");
        Process customers = shell.start("python place_orders.py " + last + " --first " + first);
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> count(database, "shop_receipt") > before);
        return customers;
    }

    private static long count(DatabaseServer database, String table) throws Exception {
        return database.number("SELECT count(*) FROM " + table);
    }

    private static int accepted(int orders) {
        return orders - orders / 10;
    }

    private static String block(int number) throws Exception {
        return PageBlocks.of(PAGE, "sh").get(number);
    }
}
