package org.ftqueue.shell.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.shell.environment.Clients;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;

/** The clients of a benchmark or a load, each with a connection and a session of its own. Thread-safe. */
public final class LoadClients implements AutoCloseable {
    private final List<FtqClient> clients = new ArrayList<>();

    /**
     * Connects, and blocks until every client has a session.
     *
     * @param deadline of each request
     * @throws Failure if a client gets no session
     */
    public LoadClients(int count, List<NodeAddress> nodes, Duration deadline) {
        for (int i = 0; i < count; i++) {
            // Clients start at different nodes, as they would if there were many applications.
            List<NodeAddress> rotated = new ArrayList<>(nodes);
            Collections.rotate(rotated, i);
            clients.add(FtqClient.connect(Clients.options(rotated, deadline)));
        }
        try {
            await(each(FtqClient::session));
        } catch (Failure failure) {
            abort();
            throw failure;
        }
    }

    /** Returns the clients, always in the same order. */
    public List<FtqClient> all() {
        return Collections.unmodifiableList(clients);
    }

    /** Returns a label that no other queue has: the purpose, and a random suffix. */
    public static Label newLabel(String purpose) {
        return Label.of(
                purpose + "-" + Long.toHexString(RandomGenerator.getDefault().nextLong() >>> 16));
    }

    /** Creates the queue, and blocks until it exists. Throws a {@link Failure} otherwise. */
    public QueueRef create(Label label) {
        return QueueRef.of(await(clients.get(0).create(label)));
    }

    /** Blocks until the future has a value. Throws a {@link Failure} for its exception, or for an interrupt. */
    static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get();
        } catch (InterruptedException | ExecutionException e) {
            throw Failures.of(e);
        }
    }

    /** Drops the connections at once. The sessions are left to expire. */
    void abort() {
        clients.forEach(FtqClient::abort);
    }

    /** Closes the sessions and the connections. No request may be in flight. */
    @Override
    public void close() {
        each(client -> client.closeSession().exceptionally(unanswered -> null)).join();
        abort();
    }

    private CompletableFuture<Void> each(Function<FtqClient, CompletableFuture<?>> request) {
        return CompletableFuture.allOf(clients.stream().map(request).toArray(CompletableFuture<?>[]::new));
    }
}
