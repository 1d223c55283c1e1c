package org.ftqueue.it.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.Tier.sized;

import java.nio.file.Path;
import org.ftqueue.Tier;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.MySql;
import org.ftqueue.it.process.PgBouncer;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.terminal.ShellSession;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs Python's {@code tests/once} on real nodes and databases. System properties name interpreters that have the libraries. */
class PythonOnceIT {
    private static Postgres postgres;
    private static PgBouncer pooler;
    private static MySql mySql;

    /** With settings that {@code once} must overcome. */
    @BeforeAll
    static void start() throws Exception {
        postgres = new Postgres();
        postgres.configure(
                "lock_timeout = 200ms",
                "synchronous_commit = off",
                "client_min_messages = error",
                "autovacuum = off",
                "fsync = off");
        pooler = new PgBouncer(postgres);
        mySql = new MySql("--innodb-lock-wait-timeout=0");
    }

    @AfterAll
    static void stop() {
        pooler.close();
        postgres.close();
        mySql.close();
    }

    @Test
    void theTestsOfTheRelayPass(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        theTestsPass("ftq.fastapi", "test_relay", directory);
    }

    @ParameterizedTest
    @CsvSource({"ftq.fastapi, test_drivers", "ftq.django, test_django"})
    void theTestsPass(String interpreter, String module, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        SharedCluster.ONE_NODE.destroyQueues();
        try (ShellSession shell =
                new ShellSession(directory, SharedCluster.ONE_NODE.take().addresses())) {
            shell.set("POSTGRES_URL", postgres.url());
            shell.set("PGBOUNCER_URL", pooler.url());
            shell.set("MYSQL_URL", mySql.url());
            shell.set("EVERY_SCENARIO", String.valueOf(sized(0, 1)));
            shell.set("DEPLOYMENT_SEED", String.valueOf(Tier.seed()));
            shell.set(
                    "FTQ",
                    Distribution.ofSystemProperty().home().resolve("bin/ftq").toString());
            shell.set("PYTHONPATH", Python.project().resolve("src") + ":" + Python.project());

            // With -f, a failure and its seed are printed also if the later tests would run out of time.
            String printed =
                    shell.run(System.getProperty(interpreter, "python3") + " -B -m unittest -f tests.once." + module);
            System.out.println(printed);
            assertThat(printed).contains("\nOK\n").doesNotContain("Ran 0 tests");
        }
    }
}
