package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.ftqueue.FreePorts;
import org.ftqueue.Slow;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The starter's tests of transactions and batches on MariaDB, or with {@code -Dftq.mysqld=PROGRAM} on MySQL. */
@Slow
class OnMySqlTest {
    private static final String URL = "spring.datasource.url";

    private static Process server;
    private static String address;
    private static int databases;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        int port = FreePorts.take();
        address = "jdbc:mariadb://127.0.0.1:" + port + "/";
        Path log = Path.of("target/mysql.log");
        server = new ProcessBuilder(
                        "../../integration-tests/src/main/sh/mysql-server",
                        directory.toString(),
                        String.valueOf(port),
                        System.getProperty("ftq.mysqld", ""))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        await().atMost(Duration.ofMinutes(2))
                .failFast("the server has exited; see " + log, () -> !server.isAlive())
                .ignoreExceptions()
                .untilAsserted(() -> execute("SELECT 1"));
    }

    private static void execute(String sql) {
        new JdbcTemplate(new DriverManagerDataSource(address + "?user=root")).execute(sql);
    }

    @BeforeEach
    void useANewDatabase() {
        String name = "test" + ++databases;
        execute("CREATE DATABASE " + name);
        System.setProperty(URL, address + name + "?user=root");
    }

    @AfterAll
    static void stop() {
        System.clearProperty(URL);
        server.destroyForcibly().onExit().join();
    }

    @Test
    void theApplicationsUseThatServer() {
        TransactionsTest.application(true)
                .run(context ->
                        assertThat(product(context.getBean(DataSource.class))).isIn("MariaDB", "MySQL"));
    }

    private static String product(DataSource database) throws SQLException {
        try (Connection connection = database.getConnection()) {
            return connection.getMetaData().getDatabaseProductName();
        }
    }

    @Nested
    class Transactions extends TransactionsTest {}

    @Nested
    class ResultsAndBatches extends ResultsAndBatchesTest {}

    @Nested
    class Retries extends RetriesInOnceTest {}

    @Nested
    class Deployments extends OnceLikeATransactionTest {}

    @Nested
    class Generated extends GeneratedAspectsTest {}
}
