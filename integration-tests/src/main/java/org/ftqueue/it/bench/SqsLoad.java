package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.protocol.Json;
import org.ftqueue.it.protocol.SqsConnection;

/** SQS clients of one standard queue, each with a connection and one request in flight. Any error ends the benchmark. */
final class SqsLoad implements AutoCloseable {
    private static final String BODY = "\"MessageBody\":\"" + "x".repeat(100) + "\"";
    private static final String HANDLE = "\"ReceiptHandle\":\"";

    private final List<SqsConnection> connections;
    private final String queueUrl;

    /** Spreads the clients evenly over the servers, and creates the queue if it is missing. */
    SqsLoad(List<NodeAddress> servers, int clients) {
        connections = IntStream.range(0, clients)
                .mapToObj(client -> new SqsConnection(servers.get(client % servers.size())))
                .toList();
        String created = call(connections.get(0), "CreateQueue", "\"QueueName\":\"bench\"")
                .join();
        queueUrl = "\"QueueUrl\":\"" + Json.object(created).get("QueueUrl") + "\",";
    }

    /** Sends for this long; returns the number of messages. */
    long send(int batch, double seconds) {
        long end = System.nanoTime() + (long) (seconds * 1e9);
        String action = batch == 1 ? "SendMessage" : "SendMessageBatch";
        String fields = queueUrl + (batch == 1 ? BODY : entries(Collections.nCopies(batch, BODY)));
        return repeat(connection -> System.nanoTime() - end > 0
                ? CompletableFuture.completedFuture(0)
                : call(connection, action, fields).thenApply(answer -> batch));
    }

    /** Receives and deletes until the queue is empty; returns the number of messages. */
    long receiveAndDelete(int batch) {
        String receive = queueUrl + "\"MaxNumberOfMessages\":" + batch;
        String action = batch == 1 ? "DeleteMessage" : "DeleteMessageBatch";
        return repeat(connection -> call(connection, "ReceiveMessage", receive)
                .thenApply(SqsLoad::handles)
                .thenCompose(handles -> handles.isEmpty()
                        ? CompletableFuture.completedFuture(0)
                        : call(connection, action, queueUrl + (batch == 1 ? handles.get(0) : entries(handles)))
                                .thenApply(answer -> handles.size())));
    }

    /** Starts a long poll of 20 seconds on each connection. */
    List<CompletableFuture<String>> poll() {
        return connections.stream()
                .map(connection -> call(connection, "ReceiveMessage", queueUrl + "\"WaitTimeSeconds\":20"))
                .toList();
    }

    /** Repeats a step on each connection until it handles no message; returns the sum of messages. */
    private long repeat(Function<SqsConnection, CompletableFuture<Integer>> step) {
        List<CompletableFuture<Long>> sums = connections.stream()
                .map(connection -> repeat(() -> step.apply(connection), 0))
                .toList();
        return sums.stream()
                .mapToLong(sum -> sum.orTimeout(2, TimeUnit.MINUTES).join())
                .sum();
    }

    private static CompletableFuture<Long> repeat(Supplier<CompletableFuture<Integer>> step, long sum) {
        return step.get()
                .thenCompose(more -> more == 0 ? CompletableFuture.completedFuture(sum) : repeat(step, sum + more));
    }

    private static CompletableFuture<String> call(SqsConnection connection, String action, String fields) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return connection
                .call(action, "{" + fields + "}", new UUID(random.nextLong(), random.nextLong()))
                .thenApply(response -> {
                    if (response.body().contains("SenderFault")) {
                        throw new IllegalStateException("an entry of a batch failed: " + response.body());
                    }
                    return response.orThrow();
                });
    }

    /** Returns the fields {@code ReceiptHandle} as JSON text. A parser would cost CPU time that the servers need. */
    private static List<String> handles(String json) {
        List<String> handles = new ArrayList<>();
        for (int at = json.indexOf(HANDLE); at >= 0; at = json.indexOf(HANDLE, at + 1)) {
            handles.add(json.substring(at, json.indexOf('"', at + HANDLE.length()) + 1));
        }
        return handles;
    }

    private static String entries(List<String> fields) {
        return IntStream.range(0, fields.size())
                .mapToObj(id -> "{\"Id\":\"" + id + "\"," + fields.get(id) + "}")
                .collect(Collectors.joining(",", "\"Entries\":[", "]"));
    }

    @Override
    public void close() {
        connections.forEach(SqsConnection::close);
    }
}
