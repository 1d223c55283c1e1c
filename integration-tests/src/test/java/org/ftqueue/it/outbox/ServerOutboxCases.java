package org.ftqueue.it.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.OutboxOps;
import org.ftqueue.it.process.DatabaseServer;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.relay.OutboxCases;
import org.ftqueue.outbox.relay.Relay;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.Test;

/** The promises of the outbox, and those that only a database server can show. */
abstract class ServerOutboxCases extends OutboxCases {
    @Test
    void severalInstancesStartAtOnceOnAnEmptyDatabase() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try (InMemoryFtq ftq = new InMemoryFtq();
                Connection connection = database().getConnection();
                Statement statement = connection.createStatement()) {
            Callable<Boolean> instance = () -> {
                Outbox.createTables(database());
                language().relay(database(), ftq.client()).flush();
                return true;
            };
            for (int round = 1; round <= 10; round++) {
                statement.execute("DROP TABLE ftq_outbox, ftq_outbox_identity");
                for (Future<Boolean> started : threads.invokeAll(Collections.nCopies(4, instance))) {
                    started.get();
                }
                assertThat(ftq.client()
                                .query(OutboxOps.OUTBOXES, new QueueCommand.Query.Outboxes(Optional.empty(), 0))
                                .join()
                                .checkpoints())
                        .hasSize(round);
            }
        } finally {
            threads.shutdown();
        }
    }

    /** The pool's only connection keeps the setting of its last user, and the tenant has tables of the same names. */
    @Test
    void aTenantsSchemaChangesNeitherWhereRowsGoNorWhereTheRelayLooks() throws Exception {
        try (InMemoryFtq ftq = new InMemoryFtq();
                HikariDataSource one = new HikariDataSource()) {
            one.setDataSource(unpooled());
            one.setMaximumPoolSize(1);
            ftq.create("jobs");
            Relay relay = new Relay(one, ftq.client());
            relay.flush();
            Label checkpoint = Outbox.checkpointQueue(database());
            boolean postgres;
            try (Connection connection = one.getConnection()) {
                postgres = connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
                Sql.run(connection, "CREATE SCHEMA tenant");
                Sql.run(connection, postgres ? "SET search_path = tenant" : "USE tenant");
            }
            try {
                Outbox.createTables(one);
                try (Connection connection = one.getConnection()) {
                    relay.requireServed(connection, "");
                    relay.insert(
                            connection,
                            new QueueCommand.Push(
                                    QueueRef.of(Label.of("jobs")), List.of(Item.of("a")), PushOptions.NONE));
                }
                assertThat(Sql.run(database(), "SELECT id FROM ftq_outbox")).hasSize(1);
                relay.flush();
                assertThat(ftq.texts("jobs")).containsExactly("a");
                assertThat(Sql.run(database(), "SELECT id FROM ftq_outbox")).isEmpty();
                assertThat(Outbox.checkpointQueue(database())).isEqualTo(checkpoint);
                assertThat(Sql.run(one, "SELECT id FROM ftq_outbox_identity")).isEmpty();
            } finally {
                Sql.run(database(), "DROP SCHEMA tenant" + (postgres ? " CASCADE" : ""));
            }
        }
    }

    /** Another relay's delete holds the same locks as this transaction, for a moment. */
    @Test
    void aFlushOutlastsTheServersLockTimeout() throws Exception {
        Locks locks = locks();
        Sql.run(database(), locks.shortenTimeout());
        try (InMemoryFtq ftq = new InMemoryFtq();
                Connection other = unpooled().getConnection()) {
            ftq.create("jobs");
            Outbox.push(other, "jobs", "a");
            other.setAutoCommit(false);
            Sql.run(other, "SELECT id FROM ftq_outbox FOR UPDATE");
            FutureTask<Boolean> flush = new FutureTask<>(() -> {
                language().relay(unpooled(), ftq.client()).flush();
                return true;
            });
            new Thread(flush).start();
            Set<String> waits = new HashSet<>();
            // MariaDB refreshes its list of transactions only if it was not read for 100 ms.
            await().pollInterval(Duration.ofMillis(200)).until(() -> {
                waits.addAll(Sql.run(database(), locks.listWaits()));
                return waits.size() > 1 || flush.isDone();
            });
            other.commit();

            flush.get();
            assertThat(ftq.texts("jobs")).containsExactly("a");
            assertThat(Sql.run(database(), "SELECT id FROM ftq_outbox")).isEmpty();
        } finally {
            Sql.run(database(), locks.resetTimeout());
        }
    }

    /** Statements that set the lock timeout of new connections, and a query with a value for each statement that waits for a lock. */
    record Locks(String shortenTimeout, String resetTimeout, String listWaits) {}

    abstract Locks locks();

    private DataSource unpooled() {
        return ((HikariDataSource) database()).getDataSource();
    }

    /** Returns a source that chooses the server for each statement, as a load-balancing proxy does. */
    DataSource routing(DatabaseServer standby, Predicate<String> toStandby) {
        return proxy(DataSource.class, (source, open, none) -> {
            Connection primary = database().getConnection();
            Connection replica = standby.dataSource().getConnection();
            return proxy(Connection.class, (connection, method, arguments) -> {
                if (method.getName().equals("close")) {
                    replica.close();
                }
                boolean astray = method.getName().equals("prepareStatement") && toStandby.test((String) arguments[0]);
                return method.invoke(astray ? replica : primary, arguments);
            });
        });
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
