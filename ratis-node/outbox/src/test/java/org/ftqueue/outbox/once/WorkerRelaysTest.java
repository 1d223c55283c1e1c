package org.ftqueue.outbox.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.ftqueue.outbox.once.OnceScenario.balance;
import static org.ftqueue.outbox.once.OnceScenario.book;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.internal.worker.RelayAccess;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.testing.FullNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** Real workers relay for the databases that the program has named. */
class WorkerRelaysTest {
    private static final WorkOptions UNTIL_EMPTY = WorkOptions.of("jobs").withUntilEmpty();

    private final FullNode node = new FullNode("jobs", "next");
    private final FtqClient client = node.client();

    @TempDir
    private Path directory;

    private DataSource database;

    private DataSource open() {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + directory.resolve("bank.db"));
        return source;
    }

    @BeforeEach
    void prepare() throws SQLException {
        forgetAll();
        database = open();
        OnceScenario.prepare(database);
        client.push(queue("jobs"), List.of(Item.of("3"))).join();
    }

    private static void forgetAll() {
        KnownDatabases.all().forEach(known -> known.source().ifPresent(Once::removeDatabase));
    }

    @AfterEach
    void close() {
        forgetAll();
        node.close();
    }

    private static QueueRef queue(String label) {
        return QueueRef.of(Label.of(label));
    }

    private List<QueuedItem> items(String label) {
        return client.items(queue(label), ItemFilter.ALL, Optional.empty(), 100)
                .join()
                .items();
    }

    private static WorkHandler booksAndPushes(DataSource source) {
        return item -> Once.run(source, item, "book", connection -> {
            item.push("next", "receipt");
            return book(connection, 1);
        });
    }

    @Test
    void aWorkerMovesTheRowsOfADataSourceThatLeadsToANamedDatabase() {
        try (Worker worker = client.work("jobs", booksAndPushes(open()))) {
            await().until(() -> items("next").size() == 1);
            assertThat(worker.ended()).isNotDone();
        }
    }

    @Test
    void aWorkerThatEndsWhenItsQueueIsEmptyRunsTheJobsThatItHasPushed() throws SQLException {
        client.work(
                        UNTIL_EMPTY,
                        item -> Once.run(database, item, "book", connection -> {
                            int left = Integer.parseInt(item.text()) - 1;
                            if (left > 0) {
                                item.push("jobs", Integer.toString(left));
                            }
                            return book(connection, 1);
                        }))
                .ended()
                .join();
        assertThat(balance(database)).isEqualTo(3);
    }

    @Test
    void aWorkerMovesItsLastRowsBeforeItEnds() {
        CompletableFuture<Worker> worker = new CompletableFuture<>();
        worker.complete(client.work("jobs", item -> {
            worker.join().stop();
            booksAndPushes(database).handle(item);
        }));
        worker.join().ended().join();

        assertThat(items("next")).hasSize(1);
        assertThat(WorkerRelays.of(RelayAccess.statesOf(client)).all()).isEmpty();
    }

    @Test
    void aPushWithoutARelayCommitsNothingAndUsesNoAttempt() throws SQLException {
        forgetAll();
        assertThatThrownBy(client.work(UNTIL_EMPTY, booksAndPushes(database)).ended()::join)
                .hasRootCauseInstanceOf(WorkerFaultException.class)
                .hasMessageContaining("call Once.addDatabase(dataSource) before the worker starts");
        assertThat(balance(database)).isZero();
        assertThat(items("jobs").get(0).deliveries()).isZero();
    }

    @Test
    void aDatabaseWithoutAnOutboxStopsOnlyTheJobsThatPush() throws SQLException {
        Sql.run(database, "DROP TABLE ftq_outbox");
        Sql.run(database, "DROP TABLE ftq_outbox_identity");
        client.work(UNTIL_EMPTY, item -> Once.run(database, item, "book", connection -> book(connection, 1)))
                .ended()
                .join();
        client.push(queue("jobs"), List.of(Item.of("pushes"))).join();

        assertThatThrownBy(client.work(UNTIL_EMPTY, booksAndPushes(database)).ended()::join)
                .hasRootCauseInstanceOf(WorkerFaultException.class)
                .hasMessageContaining("create-tables");
        assertThat(balance(database)).isOne();
    }
}
