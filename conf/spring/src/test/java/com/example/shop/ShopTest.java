package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import org.ftqueue.client.WorkItem;
import org.ftqueue.spring.FtqWorker;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

@SpringBootTest
@Import(ShopTest.Importer.class)
class ShopTest {
    @Test
    void onlyAPaidOrderGetsAReceipt(@Autowired Shop shop, @Autowired InMemoryFtq ftq) {
        shop.place(9);
        assertThatThrownBy(() -> shop.place(10)).hasMessageContaining("402");
        assertThat(ftq.texts("receipts")).containsExactly("{\"orderId\":9,\"cents\":250}");

        ftq.runDueJobsTwice();
        assertThat(shop.report()).startsWith("1 orders, 1 receipts");
    }

    static class Importer {
        @Autowired
        private JdbcTemplate database;

        @Transactional
        @FtqWorker("imports")
        void load(WorkItem job) throws IOException {
            database.update("INSERT INTO imported VALUES (?)", job.deliveries());
            if (job.deliveries() == 1) {
                throw new IOException("connection reset");
            }
        }
    }

    @Test
    void aFailedJobLeavesNoRows(@Autowired JdbcTemplate database, @Autowired InMemoryFtq ftq) {
        database.execute("CREATE TABLE imported (delivery INT)");
        ftq.push("imports", "a.csv");
        ftq.runDueJobs();
        ftq.advance(Duration.ofSeconds(2));
        ftq.runDueJobs();
        assertThat(database.queryForList("SELECT delivery FROM imported", Integer.class))
                .containsExactly(2);
    }
}
