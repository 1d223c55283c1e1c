package org.ftqueue.edge;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.edge.WorkerConnection.Notes;
import org.ftqueue.edge.WorkerConnection.Take;
import org.ftqueue.report.LocalView;
import org.ftqueue.report.QueueLeases;
import org.ftqueue.wire.ConnectedWorker;
import org.ftqueue.wire.WorkerList;

/**
 * Makes the list of workers from the notes of the connections and the leases of the queues. A connection can outlive its workers. So a
 * take counts only while its worker waits for one of its queues or holds a lease in one, and for a few seconds after it was sent. Used once.
 */
final class WorkerListing {
    private static final long RECENT_NANOS = TimeUnit.MILLISECONDS.toNanos(ConnectedWorker.SILENT_MILLIS);

    private final LocalView state;
    private final List<Notes> connections;
    private final long nowNanos;
    private final Map<QueueRef, QueueLeases> leases;
    private final Map<Key, Row> rows = new TreeMap<>(
            Comparator.comparing(Key::name).thenComparing(Key::identity).thenComparing(Key::address));

    /** The waits of one gRPC channel have one key, and so have the SQS programs of one identity. */
    private record Key(String name, String identity, String address) {}

    /** The address of a connection with takes, by the worker's name, identity and host. */
    private final Map<Key, String> takers = new HashMap<>();

    private static final class Row {
        private final Map<String, ConnectedWorker.Queue> queues = new TreeMap<>();
        private long heardMillis = Long.MAX_VALUE;
    }

    WorkerListing(LocalView state, List<Notes> connections, long nowNanos) {
        this.state = state;
        this.connections = connections;
        this.nowNanos = nowNanos;
        Set<QueueRef> queues = new HashSet<>();
        for (Notes connection : connections) {
            queues.addAll(connection.waits());
            connection.takes().forEach(take -> queues.addAll(take.source().queues()));
            for (Take take : connection.takes()) {
                take.source()
                        .name()
                        .ifPresent(name -> takers.put(
                                onItsHost(connection, name), connection.origin().address()));
            }
        }
        this.leases = state.leasesOf(queues);
    }

    /** Returns the workers in the order of their names. Queues that do not exist are left out. */
    WorkerList list() {
        connections.forEach(this::addWorkersOf);
        List<ConnectedWorker> workers = new ArrayList<>();
        rows.forEach((key, row) -> workers.add(new ConnectedWorker(
                key.name(), key.identity(), key.address(), row.heardMillis, List.copyOf(row.queues.values()))));
        return new WorkerList(workers, connections.stream().allMatch(Notes::complete));
    }

    /** A wait has no name, and follows a take. So the waits for a queue belong to the newest takes from that queue. */
    private void addWorkersOf(Notes connection) {
        Map<Label, Integer> unclaimedWaits = new HashMap<>();
        existing(connection.waits()).forEach(queue -> unclaimedWaits.merge(queue.queue(), 1, Integer::sum));
        Set<Label> named = new HashSet<>();
        for (Take take : connection.takes()) {
            Optional<String> name = take.source()
                    .name()
                    .or(() -> take.extended().flatMap(state::holderOf).map(QueueLeases.Holder::name));
            if (name.isEmpty()) {
                continue;
            }
            List<ConnectedWorker.Queue> queues = new ArrayList<>();
            for (QueueLeases queue : existing(List.copyOf(take.source().queues()))) {
                boolean waits = take.extended().isEmpty() && unclaimedWaits.merge(queue.queue(), -1, Integer::sum) >= 0;
                queues.add(use(connection, name.get(), queue, waits));
                if (waits) {
                    named.add(queue.queue());
                }
            }
            if (nowNanos - take.nanos() < RECENT_NANOS
                    || queues.stream().anyMatch(queue -> queue.waits() || queue.running() > 0)) {
                // A worker can have a second connection for its extensions.
                boolean takesHere = connection.takes().stream()
                        .anyMatch(each -> each.source().name().equals(name));
                String own = connection.origin().address();
                String address = takesHere ? own : takers.getOrDefault(onItsHost(connection, name.get()), own);
                queues.forEach(queue -> add(connection, name.get(), address, queue));
            }
        }
        existing(connection.waits()).stream()
                .filter(queue -> !named.contains(queue.queue()))
                .forEach(queue -> add(connection, "", connection.origin().address(), use(connection, "", queue, true)));
    }

    private static Key onItsHost(Notes connection, String name) {
        String address = connection.origin().address();
        return new Key(name, connection.origin().identity().name(), address.substring(0, address.lastIndexOf(':') + 1));
    }

    private List<QueueLeases> existing(List<QueueRef> queues) {
        return queues.stream().map(leases::get).filter(Objects::nonNull).toList();
    }

    private static ConnectedWorker.Queue use(Notes connection, String name, QueueLeases queue, boolean waits) {
        return new ConnectedWorker.Queue(
                queue.queue(),
                waits,
                queue.heldBy(connection.origin().identity().name(), name));
    }

    private void add(Notes connection, String name, String address, ConnectedWorker.Queue queue) {
        Origin origin = connection.origin();
        Row row = rows.computeIfAbsent(new Key(name, origin.identity().name(), address), any -> new Row());
        row.heardMillis = Math.min(row.heardMillis, TimeUnit.NANOSECONDS.toMillis(nowNanos - connection.heardNanos()));
        row.queues.merge(queue.label().toString(), queue, (one, other) -> one.waits() ? one : other);
    }
}
