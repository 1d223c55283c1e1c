package org.ftqueue.it.load.sqs;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
        long begun = System.nanoTime();
        while (System.nanoTime() - begun < TIMEOUT.toNanos()) {
            node = (node + 1) % nodes.size();
            SqsConnection connection = connections.computeIfAbsent(node, index -> new SqsConnection(nodes.get(index)));
            try {
                HttpConnection.Response response =
                        connection.call(action, json, invocationId).get(ATTEMPT_MILLIS, TimeUnit.MILLISECONDS);
                if (response.status() != 503 && !isOutOfDiskSpace(response)) {
                    return Json.object(response.orThrow());
                }
            } catch (ExecutionException | TimeoutException unanswered) {
                connection.close();
                connections.remove(node);
            }
            Thread.sleep(BACKOFF_MILLIS);
        }
        throw new IllegalStateException("no node answered " + action + " " + json, new TimeoutException());
    }

    private static boolean isOutOfDiskSpace(HttpConnection.Response response) {
        return response.body().contains("#OverLimit") && response.body().contains("disk");
    }

    @Override
    public void close() {
        connections.values().forEach(SqsConnection::close);
    }
}
