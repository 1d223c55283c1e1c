package org.ftqueue.outbox.once;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.WorkItem;
import org.ftqueue.internal.worker.JobRun;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxRelay;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.testing.InMemoryFtq;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No push vanishes with plain JDBC. Each cell counts its jobs. */
class JdbcPushTableTest {
    enum Place {
        ITEM,
        OUTBOX,
        REMEMBERED,
        ITEM_IN_ONCE,
        OUTBOX_IN_ONCE,
        HELPER_OF_ONCE,
        UNDONE_IN_ONCE,
        /** Each of two calls has a hook with the same push, and the first run ends between them. */
        HOOKS_OF_ONCE
    }

    enum FirstRun {
        SUCCEEDS,
        ROLLS_BACK,
        FAILS_AFTER_THE_COMMIT
    }

    record Cell(Place place, FirstRun firstRun) {
        int jobs() {
            return switch (place) {
                case ITEM, REMEMBERED, ITEM_IN_ONCE, OUTBOX_IN_ONCE, HELPER_OF_ONCE -> 1;
                // Without once, the retry commits a second transaction.
                case OUTBOX -> firstRun == FirstRun.FAILS_AFTER_THE_COMMIT ? 2 : 1;
                case UNDONE_IN_ONCE -> 0;
                case HOOKS_OF_ONCE -> 2;
            };
        }

        void run(DataSource database, WorkItem item) throws Exception {
            Once once = Once.in(database);
            switch (place) {
                case ITEM, OUTBOX, REMEMBERED ->
                    new JdbcTransactions(database).commit(connection -> order(connection, item));
                case ITEM_IN_ONCE, OUTBOX_IN_ONCE, HELPER_OF_ONCE, UNDONE_IN_ONCE ->
                    once.run(item, "order", connection -> order(connection, item));
                case HOOKS_OF_ONCE -> {
                    once = once.through(new WithHook(database, () -> item.push("next", toString())));
                    once.run(item, "order", connection -> order(connection, item));
                    failIf(FirstRun.FAILS_AFTER_THE_COMMIT, item);
                    once.run(item, "second", connection -> null);
                }
            }
            failIf(FirstRun.FAILS_AFTER_THE_COMMIT, item);
        }

        private String order(Connection connection, WorkItem item) throws SQLException {
            switch (place) {
                case ITEM, ITEM_IN_ONCE -> item.push("next", toString());
                case OUTBOX, OUTBOX_IN_ONCE -> Outbox.push(connection, "next", toString());
                case REMEMBERED -> {
                    QueueCommand.Push push =
                            new QueueCommand.Push(QueueRef.of(Label.of("next")), List.of(Item.of(toString())));
                    JobRun.of(item).pushRemembered(push, push);
                }
                case HELPER_OF_ONCE ->
                    CompletableFuture.runAsync(() -> item.push("next", toString()), task -> new Thread(task).start())
                            .join();
                case UNDONE_IN_ONCE -> {
                    Savepoint before = connection.setSavepoint();
                    item.push("next", toString());
                    connection.rollback(before);
                }
                case HOOKS_OF_ONCE -> {}
            }
            failIf(FirstRun.ROLLS_BACK, item);
            return "\"called\"";
        }

        private void failIf(FirstRun now, WorkItem item) {
            if (firstRun == now && item.deliveries() == 1) {
                throw new IllegalStateException("on purpose");
            }
        }
    }

    /** Stands for a framework whose function registers a hook, so a skipped call has none. */
    private record WithHook(DataSource database, Runnable hook) implements OnceTransactions {
        @Override
        public void commit(Steps steps) throws Exception {
            List<String> before = Sql.run(database, "SELECT count(*) FROM ftq_once");
            new JdbcTransactions(database).commit(steps);
            if (!before.equals(Sql.run(database, "SELECT count(*) FROM ftq_once"))) {
                hook.run();
            }
        }

        @Override
        public boolean gatesResults() {
            return false;
        }
    }

    @ParameterizedTest(name = "auto-commit {0}, as in a worker: {1}")
    @CsvSource({"ON, true", "OFF, true", "ON, false"})
    void eachCellHasItsJobs(String autoCommit, boolean worker) throws Exception {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:pushes" + autoCommit + worker + ";DB_CLOSE_DELAY=-1;AUTOCOMMIT=" + autoCommit);
        Once.createTable(database);
        List<Cell> cells = new ArrayList<>();
        for (FirstRun firstRun : FirstRun.values()) {
            for (Place place : Place.values()) {
                cells.add(new Cell(place, firstRun));
            }
        }
        try (InMemoryFtq ftq = new InMemoryFtq();
                OutboxRelay relay = new OutboxRelay(database, ftq.client())) {
            relay.flush();
            ftq.create("next");
            for (int cell = 0; cell < cells.size(); cell++) {
                ftq.push("jobs", String.valueOf(cell));
            }
            ftq.client().work("jobs", item -> {
                if (worker) {
                    OnceScenario.asInAWorker(item);
                }
                cells.get(Integer.parseInt(item.text())).run(database, item);
            });
            ftq.runDueJobs();
            ftq.advance(Duration.ofHours(1));
            relay.flush();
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
