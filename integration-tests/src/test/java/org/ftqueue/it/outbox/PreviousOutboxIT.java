package org.ftqueue.it.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.it.upgrade.Release;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxRelay;
import org.ftqueue.outbox.relay.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** During a deployment, an application with the libraries of the previous release shares the outbox tables with one of this version. */
@Tag("release")
@Tag("data")
class PreviousOutboxIT {
    @Test
    @SuppressWarnings("try") // The old relay also ends before its block does.
    void eachRelaySendsTheRowsOfTheOtherVersionOnce() throws Exception {
        DataSource database = SharedDatabases.postgres().dataSource();
        SharedCluster.ONE_NODE.destroyQueues();
        List<NodeAddress> nodes = SharedCluster.ONE_NODE.take().addresses();
        try (URLClassLoader old = librariesOfThePreviousRelease();
                AutoCloseable oldClient = connect(old, nodes);
                FtqClient client = FtqClient.connect(ClientOptions.of(nodes));
                Connection connection = database.getConnection()) {
            QueueRef jobs = QueueRef.of(client.create(Label.of("jobs")).join());
            Class<?> oldOutbox = old.loadClass(Outbox.class.getName());
            Object oldRelay = old.loadClass(OutboxRelay.class.getName())
                    .getConstructor(DataSource.class, old.loadClass(FtqClient.class.getName()))
                    .newInstance(database, oldClient);
            Outbox.createTables(database);
            oldOutbox.getMethod("createTables", DataSource.class).invoke(null, database);

            oldOutbox
                    .getMethod("push", Connection.class, String.class, String.class)
                    .invoke(null, connection, "jobs", "old");
            new OutboxRelay(database, client).flush();
            Outbox.push(connection, "jobs", "new");
            oldRelay.getClass().getMethod("flush").invoke(oldRelay);

            assertThat(oldOutbox).isNotEqualTo(Outbox.class);
            assertThat(Sql.run(database, "SELECT id FROM ftq_outbox")).isEmpty();
            new OutboxRelay(database, client).flush();
            assertThat(client.pop(jobs, 3).join()).map(Item::text).containsExactly("old", "new");

            // The old relay knows no roles, and takes the checkpoint whenever it is first.
            List<String> numbers =
                    IntStream.range(0, 500).mapToObj(String::valueOf).toList();
            OutboxRelay relay = new OutboxRelay(database, client);
            try (relay;
                    AutoCloseable running = (AutoCloseable) oldRelay) {
                relay.start();
                running.getClass().getMethod("start").invoke(running);
                for (String number : numbers) {
                    Outbox.push(connection, "jobs", number);
                    relay.wake();
                    running.getClass().getMethod("wake").invoke(running);
                }
                await().until(() ->
                        Sql.run(connection, "SELECT id FROM ftq_outbox").isEmpty());
                running.close();
                Outbox.push(connection, "jobs", "alone");
                relay.wake();
                await().until(() ->
                        Sql.run(connection, "SELECT id FROM ftq_outbox").isEmpty());
                assertThat(relay.isActive()).isTrue();
            }
            assertThat(client.pop(jobs, 500).join()).map(Item::text).isEqualTo(numbers);
            assertThat(client.pop(jobs, 500).join()).map(Item::text).containsExactly("alone");
        }
    }

    private static URLClassLoader librariesOfThePreviousRelease() throws Exception {
        List<URL> jars = new ArrayList<>();
        for (String prefix : List.of("ftqueue-client-", "ftqueue-outbox-", "netty-")) {
            for (Path jar : Release.PREVIOUS.distribution(System.out::println).jars(prefix)) {
                jars.add(jar.toUri().toURL());
            }
        }
        return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    private static AutoCloseable connect(ClassLoader libraries, List<NodeAddress> nodes) throws Exception {
        Object addresses = libraries
                .loadClass(NodeAddress.class.getName())
                .getMethod("parseList", String.class)
                .invoke(null, NodeAddress.join(nodes));
        Class<?> options = libraries.loadClass(ClientOptions.class.getName());
        return (AutoCloseable) libraries
                .loadClass(FtqClient.class.getName())
                .getMethod("connect", options)
                .invoke(null, options.getMethod("of", List.class).invoke(null, addresses));
    }
}
