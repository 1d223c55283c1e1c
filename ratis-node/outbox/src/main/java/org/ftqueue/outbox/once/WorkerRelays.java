package org.ftqueue.outbox.once;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.worker.JobStates;
import org.ftqueue.internal.worker.RelayAccess;
import org.ftqueue.outbox.relay.Relay;

/** The relays of one client's workers: one for each of the {@link KnownDatabases}, until the last worker ends. Thread-safe. */
final class WorkerRelays {
    /** An application may make a DataSource for each job. */
    private static final int MOST_UNNAMED = 64;

    private final FtqClient client;

    // A proxy of a DataSource may have no hash code. Both are guarded by this.
    private final IdentityHashMap<DataSource, Relay> running = new IdentityHashMap<>();
    /** They are never started, and only write rows and look for another relay. */
    private final IdentityHashMap<DataSource, Relay> unnamed = new IdentityHashMap<>();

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
                Relay relay = new Relay(source, client);
                running.put(source, relay);
                relay.startIfUsed();
            }
        }
    }

    /** Returns the relay that runs for this DataSource. */
    synchronized Optional<Relay> runningFor(DataSource database) {
        return KnownDatabases.find(database)
                .flatMap(KnownDatabases.Known::relay)
                .or(() -> Optional.ofNullable(running.get(database)));
    }

    /** Returns all that run, also those of a framework. */
    List<Relay> all() {
        return KnownDatabases.all().stream()
                .flatMap(known -> known.source().flatMap(this::runningFor).stream())
                .toList();
    }

    /** Returns a relay that never runs, for a database that may have one in another process. */
    synchronized Relay writerFor(DataSource database) {
        if (unnamed.size() >= MOST_UNNAMED) {
            unnamed.clear();
        }
        return unnamed.computeIfAbsent(database, source -> new Relay(source, client));
    }

    /** Ends the relay of this database, if it has one. Blocks for at most 2 seconds. */
    void stop(DataSource database) {
        Relay relay;
        synchronized (this) {
            relay = running.remove(database);
        }
        if (relay != null) {
            relay.close();
        }
    }

    /** Lets all relays move their last rows, and ends them, unless a further worker has started. Blocks for at most 2 seconds. */
    void stopUnless(BooleanSupplier hasWorker) {
        List<Relay> ending = new ArrayList<>();
        synchronized (this) {
            if (!hasWorker.getAsBoolean()) {
                ending.addAll(running.values());
                running.clear();
            }
        }
        Relay.closeAll(ending);
    }
}
