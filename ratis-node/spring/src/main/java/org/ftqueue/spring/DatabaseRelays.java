package org.ftqueue.spring;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.once.KnownDatabases;
import org.ftqueue.outbox.relay.Relay;
import org.ftqueue.outbox.relay.Relay.Backlog;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/**
 * One relay for the application's DataSource, or for each target of one that routes. A target other than the default one may be down
 * or a replica, so it neither delays nor stops the start. Thread-safe.
 */
final class DatabaseRelays implements AutoCloseable {
    private final DataSource database;
    private final FtqClient client;
    private final FtqProperties properties;
    private final Map<DataSource, Target> targets = new ConcurrentHashMap<>();

    /** Where a thread without a tenant is routed; the routing DataSource itself if it refuses such a thread. */
    private final Target main;

    private boolean closed;

    /** One database. {@code prepared} completes after the attempt to create its tables and find their name. */
    record Target(DataSource source, Relay relay, CompletableFuture<?> prepared) {}

    /** Creates the tables of the default database. Blocks. */
    DatabaseRelays(DataSource database, FtqClient client, FtqProperties properties) throws SQLException {
        this.database = database;
        this.client = client;
        this.properties = properties;
        Optional<DataSource> withoutTenant = Routing.targetOf(database);
        DataSource source = withoutTenant.orElse(database);
        // In a test, the relay uses the connection that has just committed: the pool may have no other.
        boolean sharesConnection = properties.inMemory() && source.equals(database);
        Relay relay = relayOf(sharesConnection ? new TransactionAwareDataSourceProxy(source) : source);
        this.main = new Target(source, relay, CompletableFuture.completedFuture(true));
        if (withoutTenant.isPresent()) {
            shareWithOnce(source, relay);
            try {
                prepare(source, relay);
            } catch (SQLException | RuntimeException e) {
                Once.removeDatabase(source);
                throw e;
            }
            targets.put(source, main);
        }
        followRouting();
    }

    private Relay relayOf(DataSource source) {
        Relay relay = new Relay(source, client);
        relay.pollEvery(properties.outbox().poll());
        return relay;
    }

    private void prepare(DataSource source, Relay relay) throws SQLException {
        if (properties.outbox().createTables()) {
            Outbox.createTables(source);
        }
        try {
            relay.findTables();
        } catch (SQLException reportedByTheRelay) {
            // Without the task of creating tables, the application starts while its database is away.
        }
    }

    /** Must precede {@link #prepare}. Otherwise all workers of the JVM, also those of another cluster, would start relays for the database. */
    private void shareWithOnce(DataSource source, Relay relay) {
        KnownDatabases.name(source, relay, properties.once().schemas());
    }

    /** An application may add and remove tenants while it runs. */
    private synchronized void followRouting() {
        if (closed) {
            return;
        }
        List<DataSource> listed = Routing.targetsOf(database);
        for (DataSource source : listed) {
            if (!source.equals(database) && !targets.containsKey(source)) {
                Relay relay = relayOf(source);
                shareWithOnce(source, relay);
                targets.put(source, new Target(source, relay, prepareInBackground(source, relay)));
            }
        }
        remove(all().stream()
                .filter(target -> !target.equals(main) && !listed.contains(target.source()))
                .toList());
    }

    private CompletableFuture<?> prepareInBackground(DataSource source, Relay relay) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        prepare(source, relay);
                    } catch (SQLException | RuntimeException e) {
                        LogFactory.getLog(FtqTemplate.class)
                                .warn("cannot create the outbox in a target of the routing DataSource: "
                                        + e.getMessage());
                    }
                },
                task -> DaemonThreads.start("ftq-outbox-tables", task));
    }

    /** Returns the database to which this thread is routed; empty if the DataSource does not list it. Waits for its tables. */
    Optional<Target> ofThisThread() {
        DataSource source = Routing.targetOf(database).orElse(database);
        if (!targets.containsKey(source)) {
            followRouting();
        }
        Optional<Target> target = Optional.ofNullable(targets.get(source));
        target.ifPresent(found -> found.prepared().join());
        return target;
    }

    Target main() {
        return main;
    }

    List<Target> all() {
        return List.copyOf(targets.values());
    }

    /** Starts the relays that do not run yet. */
    synchronized void start() {
        followRouting();
        for (Target target : all()) {
            if (target.equals(main)) {
                target.relay().start();
            } else {
                var unused = target.prepared().thenRun(target.relay()::startIfUsed);
            }
        }
    }

    /** Leaves out the further targets that are replicas or down. Blocks. */
    Backlog backlog() throws SQLException {
        Backlog sum = targets.containsValue(main) ? main.relay().backlog() : new Backlog(0, Duration.ZERO);
        for (Target target : all()) {
            try {
                if (!target.equals(main) && target.relay().findTables()) {
                    Backlog own = target.relay().backlog();
                    sum = new Backlog(sum.rows() + own.rows(), Collections.max(List.of(sum.age(), own.age())));
                }
            } catch (SQLException reportedByTheRelay) {
                // The gauges of the other tenants must go on.
            }
        }
        return sum;
    }

    private void remove(List<Target> ended) {
        for (Target target : ended) {
            targets.remove(target.source());
            Once.removeDatabase(target.source());
        }
        Relay.closeAll(ended.stream().map(Target::relay).toList());
    }

    @Override
    public synchronized void close() {
        closed = true;
        remove(all());
    }
}
