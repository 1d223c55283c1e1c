package org.ftqueue.outbox.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tables of earlier releases, on the databases that those supported. */
public abstract class ReleasedCases {
    private static final String LABEL = "ftq.outbox.0123456789abcdef";

    private final InMemoryFtq ftq = new InMemoryFtq();

    protected abstract DataSource database();

    protected TestedRelay.Language language() {
        return TestedRelay.JAVA;
    }

    @BeforeEach
    protected void dropTables() throws SQLException {
        Sql.dropOutbox(database());
        ftq.create("jobs");
    }

    @AfterEach
    protected void close() {
        ftq.close();
    }

    @Test
    protected void theTablesOfEveryReleaseAreRelayed() throws Exception {
        ReleasedTables.assertRelayed(database(), false);
        ReleasedTables.assertRelayed(database(), true);
    }

    /** Rows and a checkpoint as 0.4.0 stores them. */
    @Test
    protected void theFirstFormatIsRead() throws Exception {
        Outbox.createTables(database());
        try (Connection connection = database().getConnection()) {
            String place = Dialect.of(connection) == Dialect.POSTGRESQL ? "postgres.public" : "";
            sql("INSERT INTO ftq_outbox_identity (id, checkpoint_queue, place) VALUES (1, '" + LABEL + "', '" + place
                    + "')");
            OutboxTable.insert(
                    connection,
                    NewRows.TABLE,
                    7,
                    "jobs",
                    null,
                    false,
                    HexFormat.of().parseHex("0302046a6f627300010000000161"));
            OutboxTable.insert(
                    connection,
                    NewRows.TABLE,
                    8,
                    "jobs",
                    null,
                    false,
                    HexFormat.of().parseHex("0302046a6f627300010000000162"));
        }
        ftq.create(LABEL);
        ftq.client()
                .push(
                        QueueRef.of(Label.of(LABEL)),
                        List.of(HexFormat.of().parseHex("0100000000000000010000000000000007")))
                .join();
        flush();
        assertThat(ftq.texts("jobs")).containsExactly("b");
        assertThat(sql("SELECT checkpoint_queue FROM ftq_outbox_identity")).containsExactly(LABEL);
    }

    private void flush() throws Exception {
        language().relay(database(), ftq.client()).flush();
    }

    private List<String> sql(String sql) throws SQLException {
        return Sql.run(database(), sql);
    }
}
