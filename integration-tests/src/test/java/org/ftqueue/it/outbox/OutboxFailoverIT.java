package org.ftqueue.it.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.ftqueue.it.outbox.ServerOutboxCases.proxy;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.it.process.MySql;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.outbox.relay.TestedRelay;
import org.ftqueue.testing.FullNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The relay while a primary shows commits that its synchronous standby lacks. */
class OutboxFailoverIT {
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));
    private static final String UNCONFIRMED = "the synchronous standby has not confirmed a commit";
    private static final String INSERT = "INSERT INTO ftq_outbox (queue, body) VALUES ('jobs', 'x')";

    private final FullNode node = new FullNode("jobs");

    TestedRelay.Language language() {
        return TestedRelay.JAVA;
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void aDeleteThatTheStandbyLacksKeepsItsRowsInTheCheckpoint() throws Exception {
        try (Postgres primary = new Postgres();
                Postgres standby = primary.newSynchronousStandby()) {
            // This hides the warning of a cancelled wait.
            Sql.run(primary.dataSource(), "ALTER ROLE postgres SET client_min_messages = error");
            TestedRelay first = startedOn(primary.dataSource());
            TestedRelay second = startedOn(primary.dataSource());
            Sql.run(
                    primary.dataSource(),
                    "INSERT INTO ftq_outbox (queue, body) SELECT 'jobs', generate_series(1, 1200)");
            AtomicBoolean lost = new AtomicBoolean();
            node.refuse(step -> {
                if (step instanceof QueueCommand.Push push && push.queue().equals(JOBS) && !lost.get()) {
                    standby.stop();
                    lost.set(true);
                }
                return false;
            });
            FutureTask<?> flush = inBackground(() -> flush(first));
            await().untilTrue(lost);
            assertThatThrownBy(() -> cancelWaits(primary, flush)).hasMessageContaining(UNCONFIRMED);
            assertThat(primary.number("SELECT count(*) FROM ftq_outbox")).isEqualTo(700);

            // Their deletes find no row.
            for (TestedRelay relay :
                    new TestedRelay[] {first, second, language().relay(primary.dataSource(), node.client())}) {
                assertThatThrownBy(() -> cancelWaits(primary, inBackground(() -> flush(relay))))
                        .hasMessageContaining(UNCONFIRMED);
            }

            primary.stop();
            standby.restart();
            standby.promote();
            assertThat(standby.number("SELECT count(*) FROM ftq_outbox")).isEqualTo(1200);
            startedOn(standby.dataSource());
            assertThat(jobs()).isEqualTo(1200);
        }
    }

    @Test
    void aRowThatTheStandbyLacksBecomesNoJob() throws Exception {
        try (Postgres primary = new Postgres();
                Postgres standby = primary.newSynchronousStandby()) {
            AtomicBoolean failedOver = new AtomicBoolean();
            // As a pooler that changes to the new primary between the relay's read and its next statement.
            DataSource pooler = proxy(DataSource.class, (source, open, none) -> {
                Connection old = primary.dataSource().getConnection();
                Connection promoted = failedOver.get() ? standby.dataSource().getConnection() : old;
                return proxy(Connection.class, (connection, method, arguments) -> {
                    if (method.getName().equals("close")) {
                        promoted.close();
                    }
                    boolean writes = method.getName().equals("prepareStatement")
                            && arguments[0].toString().contains("UPDATE");
                    return method.invoke(writes ? promoted : old, arguments);
                });
            });
            TestedRelay relay = startedOn(pooler);
            standby.promote();
            cancelWaits(primary, inBackground(() -> Sql.run(primary.dataSource(), INSERT)));

            assertThatThrownBy(() -> cancelWaits(primary, inBackground(() -> flush(relay))))
                    .hasMessageContaining(UNCONFIRMED);
            failedOver.set(true);
            assertThatThrownBy(relay::flush).hasMessageContaining("server has changed");
            assertThat(jobs()).isZero();
        }
    }

    @Test
    void onMariaDbNoRowIsPushedWhileTheSemisynchronousReplicaIsAway() throws Exception {
        try (MySql server = new MySql("--log-bin=binlog", "--server-id=1")) {
            TestedRelay relay = startedOn(server.dataSource());
            Sql.run(server.dataSource(), INSERT);
            Sql.run(
                    server.dataSource(),
                    "SET GLOBAL rpl_semi_sync_master_timeout = 3600000, GLOBAL rpl_semi_sync_master_enabled = ON");
            FutureTask<?> flush = inBackground(() -> flush(relay));
            await().until(() ->
                    server.number("SELECT count(*) FROM information_schema.processlist WHERE state LIKE '%semi-sync%'")
                            == 1);
            server.killAndRestart();
            assertThatThrownBy(flush::get).hasCauseInstanceOf(SQLException.class);
            assertThat(jobs()).isZero();
            relay.flush();
            assertThat(jobs()).isOne();
        }
    }

    private TestedRelay startedOn(DataSource database) throws SQLException, InterruptedException {
        Outbox.createTables(database);
        return flush(language().relay(database, node.client()));
    }

    private long jobs() {
        return node.client().size(JOBS).join();
    }

    private static TestedRelay flush(TestedRelay relay) throws SQLException, InterruptedException {
        relay.flush();
        return relay;
    }

    private static FutureTask<?> inBackground(Callable<?> work) {
        FutureTask<?> task = new FutureTask<>(work);
        new Thread(task).start();
        return task;
    }

    /** Does what a query timeout does, until the task has ended. Throws its failure. */
    private static void cancelWaits(Postgres primary, FutureTask<?> task) throws Exception {
        await().until(() -> primary.cancelWaitsForStandby() == 0 && task.isDone());
        task.get();
    }
}
