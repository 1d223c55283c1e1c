package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxCases;
import org.ftqueue.outbox.OutboxRelay;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The outbox on PostgreSQL. */
class PostgresOutboxIT extends OutboxCases {
    private static Postgres postgres;
    private static HikariDataSource pool;

    @BeforeAll
    static void start() throws IOException {
        postgres = new Postgres();
        pool = new HikariDataSource();
        pool.setDataSource(postgres.dataSource());
    }

    @AfterAll
    static void stop() {
        pool.close();
        postgres.close();
    }

    @Override
    protected DataSource database() {
        return pool;
    }

    @Test
    void severalInstancesStartAtOnceOnAnEmptyDatabase() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try (InMemoryFtq ftq = new InMemoryFtq();
                Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            Callable<Boolean> instance = () -> {
                Outbox.createTables(pool);
                new OutboxRelay(pool, ftq.client()).flush();
                return true;
            };
            for (int round = 1; round <= 10; round++) {
                statement.execute("DROP TABLE ftq_outbox, ftq_outbox_identity");
                for (Future<Boolean> started : threads.invokeAll(Collections.nCopies(4, instance))) {
                    started.get();
                }
                assertThat(ftq.client().listDetails("*", 0, 100).join().queues())
                        .hasSize(round);
            }
        } finally {
            threads.shutdown();
        }
    }
}
