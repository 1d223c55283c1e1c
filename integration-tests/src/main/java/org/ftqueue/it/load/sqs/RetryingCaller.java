package org.ftqueue.it.load.sqs;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.protocol.HttpConnection;
import org.ftqueue.it.protocol.Json;
import org.ftqueue.it.protocol.SqsConnection;

/** Retries an SQS request through one node after the other, as an SDK behind a load balancer does. For one thread, except close. */
final class RetryingCaller implements AutoCloseable {
    /** Shorter than many faults, so that the first attempt can be executed after its retry. */
    private static final int ATTEMPT_MILLIS = 2_000;

    private static final int BACKOFF_MILLIS = 100;

    /** Less than the 5 minutes for which a cluster remembers an invocation id. */
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private final List<NodeAddress> nodes;
    private final Map<Integer, SqsConnection> connections = new ConcurrentHashMap<>();
    private int node;

    RetryingCaller(List<NodeAddress> nodes) {
        this.nodes = nodes;
    }

    /** Blocks until the answer is there. Throws {@link IllegalStateException} for any error but status 503 or a full disk. */
    Map<?, ?> call(String action, String json, UUID invocationId) throws InterruptedException {
        return retry(action + " " + json, connection -> connection.call(action, json, invocationId));
    }

    /** As {@link #call}, for a push of the JSON API. Returns the ids. */
    List<?> push(String queue, String json, UUID key) throws InterruptedException {
        return (List<?>)
                Objects.requireNonNull(retry("the push " + json, connection -> connection.push(queue, json, key))
                        .get("ids"));
    }

    /** Sends a push to the next node and never reads its answer, so that it races its retry. */
    void pushAndLoseAnswer(String queue, String json, UUID key) {
        node = (node + 1) % nodes.size();
        SqsConnection connection = new SqsConnection(nodes.get(node));
        var unused = connection
                .push(queue, json, key)
                .orTimeout(ATTEMPT_MILLIS, TimeUnit.MILLISECONDS)
                .whenComplete((lost, failure) -> connection.close());
    }

    private Map<?, ?> retry(String what, Function<SqsConnection, CompletableFuture<HttpConnection.Response>> attempt)
            throws InterruptedException {
        long begun = System.nanoTime();
        while (System.nanoTime() - begun < TIMEOUT.toNanos()) {
            node = (node + 1) % nodes.size();
            SqsConnection connection = connections.computeIfAbsent(node, index -> new SqsConnection(nodes.get(index)));
            try {
                HttpConnection.Response response = attempt.apply(connection).get(ATTEMPT_MILLIS, TimeUnit.MILLISECONDS);
                if (response.status() != 503 && !isOutOfDiskSpace(response)) {
                    return Json.object(response.status() == 201 ? response.body() : response.orThrow());
                }
            } catch (ExecutionException | TimeoutException unanswered) {
                connection.close();
                connections.remove(node);
            }
            Thread.sleep(BACKOFF_MILLIS);
        }
        throw new IllegalStateException("no node answered " + what, new TimeoutException());
    }

    private static boolean isOutOfDiskSpace(HttpConnection.Response response) {
        return (response.status() == 429 || response.body().contains("#OverLimit"))
                && response.body().contains("disk");
    }

    @Override
    public void close() {
        connections.values().forEach(SqsConnection::close);
    }
}
