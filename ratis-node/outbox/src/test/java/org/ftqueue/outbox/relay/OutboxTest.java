package org.ftqueue.outbox.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.outbox.OutboxRelay;
import org.ftqueue.testing.FullNode;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The outbox on H2, which needs no server. */
class OutboxTest extends OutboxCases {
    @BeforeAll
    static void recordForARelease() throws Exception {
        String release = System.getProperty("ftq.release");
        if (release != null) {
            JdbcDataSource database = new JdbcDataSource();
            database.setURL("jdbc:h2:mem:released;DB_CLOSE_DELAY=-1");
            Path directory = Files.createDirectories(Path.of("src/test/resources/org/ftqueue/outbox"));
            Files.writeString(directory.resolve("released-" + release + ".sql"), ReleasedTables.record(database));
        }
    }

    @Test
    void queuesAndBatchesWithoutARightAreToldFromOtherRefusals() throws Exception {
        Sql.run(database(), "INSERT INTO ftq_outbox (queue, body) VALUES ('jobs', 'a')");
        Sql.run(
                database(),
                "INSERT INTO ftq_outbox (queue, batch, follow_up_queue, body) VALUES ('', 'b', 'jobs', 'c')");
        try (FullNode node = new FullNode("jobs")) {
            OutboxRelay relay = new OutboxRelay(database(), node.client());
            node.refuse(step -> step instanceof QueueCommand.OpenBatch
                    || (step instanceof QueueCommand.Push push
                            && push.queue() instanceof QueueRef.ByLabel named
                            && named.label().equals(Label.of("jobs"))));
            relay.flush();
            assertThat(relay.refusals()).hasSize(2);
            assertThat(relay.denied()).isEmpty();
            node.refuseForRights();
            relay.flush();
            relay.flush();
            assertThat(relay.denied()).containsExactly("batch 'b'", "jobs");
            node.refuseForAnUnknownReason();
            relay.flush();
            relay.flush();
            assertThat(relay.refusals().values()).hasSize(2).allMatch(line -> line.endsWith("over its quota"));
            assertThat(relay.denied()).isEmpty();
            node.refuse(step -> false);
            relay.flush();
            assertThat(relay.denied()).isEmpty();
        }
    }

    @Nested
    class ReadableRows extends ReadableRowCases {
        @Override
        protected DataSource database() {
            return OutboxTest.this.database();
        }
    }

    @Nested
    class Released extends ReleasedCases {
        @Override
        protected DataSource database() {
            return OutboxTest.this.database();
        }
    }

    @Override
    protected DataSource database() {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:outbox;DB_CLOSE_DELAY=-1");
        return database;
    }
}
