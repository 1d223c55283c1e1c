package org.ftqueue.it.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.ftqueue.it.process.DatabaseServer;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxCases;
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
                assertThat(ftq.client().listDetails("*", 0, 100).join().queues())
                        .hasSize(round);
            }
        } finally {
            threads.shutdown();
        }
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
