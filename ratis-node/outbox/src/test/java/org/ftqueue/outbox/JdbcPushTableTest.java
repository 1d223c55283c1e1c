package org.ftqueue.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.sql.DataSource;
import org.ftqueue.client.WorkItem;
import org.ftqueue.testing.InMemoryFtq;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No push vanishes with plain JDBC, which has no hooks. Each cell counts its jobs. */
class JdbcPushTableTest {
    enum FirstRun {
        SUCCEEDS,
        ROLLS_BACK,
        FAILS_AFTER_THE_COMMIT
    }

    record Cell(boolean outbox, boolean once, FirstRun firstRun) {
        /** Without once, the retry commits a second transaction. */
        int jobs() {
            return outbox && !once && firstRun == FirstRun.FAILS_AFTER_THE_COMMIT ? 2 : 1;
        }

        void run(DataSource database, WorkItem item) throws Exception {
            if (once) {
                Once.run(database, item, "order", connection -> order(connection, item));
            } else {
                try (Connection connection = database.getConnection()) {
                    connection.setAutoCommit(false);
                    order(connection, item);
                    connection.commit();
                }
            }
            failIf(FirstRun.FAILS_AFTER_THE_COMMIT, item);
        }

        private String order(Connection connection, WorkItem item) throws SQLException {
            if (outbox) {
                Outbox.push(connection, "next", toString());
            } else {
                item.push("next", toString());
            }
            failIf(FirstRun.ROLLS_BACK, item);
            return "null";
        }

        private void failIf(FirstRun now, WorkItem item) {
            if (firstRun == now && item.deliveries() == 1) {
                throw new IllegalStateException("on purpose");
            }
        }
    }

    @ParameterizedTest(name = "auto-commit {0}")
    @ValueSource(strings = {"ON", "OFF"})
    void eachCellHasItsJobs(String autoCommit) throws Exception {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:pushes" + autoCommit + ";DB_CLOSE_DELAY=-1;AUTOCOMMIT=" + autoCommit);
        Outbox.createTables(database);
        List<Cell> cells = new ArrayList<>();
        for (FirstRun firstRun : FirstRun.values()) {
            for (boolean outbox : List.of(false, true)) {
                cells.add(new Cell(outbox, false, firstRun));
                cells.add(new Cell(outbox, true, firstRun));
            }
        }
        try (InMemoryFtq ftq = new InMemoryFtq();
                OutboxRelay relay = new OutboxRelay(database, ftq.client())) {
            ftq.create("next");
            for (int cell = 0; cell < cells.size(); cell++) {
                ftq.push("jobs", String.valueOf(cell));
            }
            ftq.client()
                    .work(
                            "jobs",
                            item -> cells.get(Integer.parseInt(item.text())).run(database, item));
            ftq.runDueJobs();
            ftq.advance(Duration.ofHours(1));
            ftq.runDueJobs();
            relay.flush();

            assertThat(ftq.items("jobs")).isEmpty();
            assertThat(ftq.texts("next"))
                    .containsExactlyInAnyOrderElementsOf(cells.stream()
                            .flatMap(cell -> Collections.nCopies(cell.jobs(), cell.toString()).stream())
                            .toList());
        } finally {
            Once.removeDatabase(database);
        }
    }
}
