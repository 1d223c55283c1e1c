package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.util.Set;
import javax.sql.DataSource;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxRelay;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.testing.GuardedNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.sqlite.SQLiteDataSource;

/** {@code ftq outbox adopt}, {@code list} and {@code forget}, on a database of another cluster in which one row waits. */
class AdoptIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    private InProcessFtq ftq;

    @BeforeEach
    void connect() {
        ftq = new InProcessFtq(UserEnvironment.at(DESK.home())
                .with("FTQ_CONNECT", NodeAddress.join(DESK.cluster().addresses())));
    }

    @ParameterizedTest
    @CsvSource({"--send-rows, 1", "--drop-rows, 0"})
    void waitingRowsNeedAChoice(String choice, int jobs) throws Exception {
        Postgres server = SharedDatabases.postgres();
        String queue = "adopted" + choice;
        giveToAnotherCluster(server.dataSource(), queue);

        Ended undecided = ftq.run("outbox", "adopt", "--yes", "--database", server.url());
        assertThat(undecided.code()).isEqualTo(2);
        assertThat(undecided.err()).contains("rows wait in it: 1", "--send-rows", "--drop-rows");
        assertThat(ftq.run("outbox", "adopt", choice, "--database", server.url())
                        .err())
                .contains("--yes");
        assertThatThrownBy(() -> flush(server.dataSource())).hasMessageContaining("ftq outbox adopt");

        String checkpoint = ftq.done("outbox", "adopt", "--yes", choice, "--database", server.url())
                .strip();
        flush(server.dataSource());

        assertThat(ftq.done("queue", "size", queue)).isEqualTo(jobs + "\n");
        assertThat(Sql.run(server.dataSource(), "SELECT id FROM ftq_outbox")).isEmpty();
        assertThat(ftq.done("outbox", "list").lines()).anyMatch(line -> line.matches(checkpoint + ".*relayed"));
        assertThat(ftq.done("queue", "list")).contains(queue).doesNotContain("ftq.outbox.");
        assertThat(ftq.run("queue", "pop", checkpoint).err()).contains("ftq outbox forget");
        ftq.done("outbox", "forget", checkpoint, "--yes");
        assertThat(ftq.done("outbox", "list")).doesNotContain(checkpoint);
    }

    @Test
    void thePrintedStatementsAdoptAFile() throws Exception {
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + DESK.home().resolve("shop.db"));
        giveToAnotherCluster(database, "of-a-file");

        try (var connection = database.getConnection();
                var statement = connection.createStatement()) {
            statement.executeUpdate(ftq.done("outbox", "adopt", "--sql", "--send-rows"));
        }
        flush(database);

        assertThat(ftq.done("queue", "size", "of-a-file")).isEqualTo("1\n");
    }

    private void giveToAnotherCluster(DataSource database, String queue) throws Exception {
        ftq.done("queue", "create", queue);
        Outbox.createTables(database);
        try (GuardedNode other = new GuardedNode()) {
            new OutboxRelay(database, other.client(Set.of())).flush();
        }
        Sql.run(database, "INSERT INTO ftq_outbox (queue, body) VALUES (?, 'x')", queue);
    }

    private static void flush(DataSource database) throws SQLException, InterruptedException {
        try (FtqClient client =
                FtqClient.connect(ClientOptions.of(DESK.cluster().addresses()))) {
            new OutboxRelay(database, client).flush();
        }
    }
}
