package org.ftqueue.outbox;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.worker.JobStates;
import org.ftqueue.internal.worker.RelayAccess;

/** The relays of one client's workers: one for each of the {@link KnownDatabases}, until the last worker ends. Thread-safe. */
final class WorkerRelays {
    /** An application may make a DataSource for each job. */
    private static final int MOST_UNNAMED = 64;

    private final FtqClient client;

    // A proxy of a DataSource may have no hash code. Both are guarded by this.
    private final IdentityHashMap<DataSource, OutboxRelay> running = new IdentityHashMap<>();
    /** They are never started, and only write rows and look for another relay. */
    private final IdentityHashMap<DataSource, OutboxRelay> unnamed = new IdentityHashMap<>();

    private WorkerRelays(JobStates cluster) {
        this.client = RelayAccess.clientOf(cluster);
    }

    static WorkerRelays of(JobStates cluster) {
        return cluster.attachment(WorkerRelays.class, () -> new WorkerRelays(cluster));
    }

    /** Starts the relays that are missing. Does not block. */
    synchronized void start() {
        for (KnownDatabases.Known known : KnownDatabases.all()) {
            DataSource source = known.source().orElse(null);
            if (source != null && known.relay().isEmpty() && !running.containsKey(source)) {
                OutboxRelay relay = new OutboxRelay(source, client);
                running.put(source, relay);
                relay.startIfUsed();
            }
        }
    }

    /** Returns the relay that runs for this DataSource. */
    synchronized Optional<OutboxRelay> runningFor(DataSource database) {
        return KnownDatabases.find(database)
                .flatMap(KnownDatabases.Known::relay)
                .or(() -> Optional.ofNullable(running.get(database)));
    }

    /** Returns all that run, also those of a framework. */
    List<OutboxRelay> all() {
        return KnownDatabases.all().stream()
                .flatMap(known -> known.source().flatMap(this::runningFor).stream())
                .toList();
    }

    /** Returns a relay that never runs, for a database that may have one in another process. */
    synchronized OutboxRelay writerFor(DataSource database) {
        if (unnamed.size() >= MOST_UNNAMED) {
            unnamed.clear();
        }
        return unnamed.computeIfAbsent(database, source -> new OutboxRelay(source, client));
    }

    /** Ends the relay of this database, if it has one. Blocks for at most 2 seconds. */
    void stop(DataSource database) {
        OutboxRelay relay;
        synchronized (this) {
            relay = running.remove(database);
        }
        if (relay != null) {
            relay.close();
        }
    }

    /** Lets all relays move their last rows, and ends them, unless a further worker has started. Blocks for at most 2 seconds. */
    void stopUnless(BooleanSupplier hasWorker) {
        List<OutboxRelay> ending = new ArrayList<>();
        synchronized (this) {
            if (!hasWorker.getAsBoolean()) {
                ending.addAll(running.values());
                running.clear();
            }
        }
        OutboxRelay.closeAll(ending);
    }
}
