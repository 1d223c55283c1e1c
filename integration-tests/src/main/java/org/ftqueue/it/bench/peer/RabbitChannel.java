package org.ftqueue.it.bench.peer;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.MessageProperties;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.ftqueue.internal.env.DaemonThreads;

/** One connection and its channel. What it confirms is handed to another thread, since the one that reads must not publish. */
final class RabbitChannel {
    private static final Executor CONFIRMED = Executors.newFixedThreadPool(2, DaemonThreads.named("confirmed"));

    private final Connection connection;
    private final Channel channel;
    private final String queue;
    private boolean consuming;

    /** An item that came before it was asked for, and who asked before one came; null otherwise. */
    private Delivery held;

    private CompletableFuture<Void> wanted;
    private final NavigableMap<Long, CompletableFuture<Void>> pending = new TreeMap<>();

    RabbitChannel(Connection connection) throws IOException {
        this(connection, "queue");
    }

    RabbitChannel(Connection connection, String queue) throws IOException {
        this.queue = queue;
        this.connection = connection;
        this.channel = connection.createChannel();
        channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
        channel.confirmSelect();
        channel.addConfirmListener(this::confirmed, (number, all) -> refused(number, all));
    }

    synchronized CompletableFuture<Void> publish(byte[] item) {
        CompletableFuture<Void> confirmed = new CompletableFuture<>();
        synchronized (pending) {
            pending.put(channel.getNextPublishSeqNo(), confirmed);
        }
        try {
            channel.basicPublish("", queue, MessageProperties.MINIMAL_PERSISTENT_BASIC, item);
        } catch (IOException e) {
            confirmed.completeExceptionally(e);
        }
        return confirmed;
    }

    /** Waits for an item, and acknowledges it; the channel gets the next one afterwards. */
    synchronized CompletableFuture<Void> work() {
        try {
            if (!consuming) {
                consuming = true;
                channel.basicQos(1);
                channel.basicConsume(queue, false, (tag, delivery) -> delivered(delivery), tag -> {});
            }
            CompletableFuture<Void> done = new CompletableFuture<>();
            wanted = done;
            acknowledge();
            return done;
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private synchronized void delivered(Delivery delivery) throws IOException {
        held = delivery;
        acknowledge();
    }

    private void acknowledge() throws IOException {
        if (held != null && wanted != null) {
            channel.basicAck(held.getEnvelope().getDeliveryTag(), false);
            CompletableFuture<Void> done = wanted;
            held = null;
            wanted = null;
            CONFIRMED.execute(() -> done.complete(null));
        }
    }

    private void confirmed(long number, boolean allUpTo) {
        List<CompletableFuture<Void>> done = take(number, allUpTo);
        CONFIRMED.execute(() -> done.forEach(publication -> publication.complete(null)));
    }

    private void refused(long number, boolean allUpTo) {
        List<CompletableFuture<Void>> done = take(number, allUpTo);
        IOException refusal = new IOException("not confirmed");
        CONFIRMED.execute(() -> done.forEach(publication -> publication.completeExceptionally(refusal)));
    }

    private List<CompletableFuture<Void>> take(long number, boolean allUpTo) {
        synchronized (pending) {
            SortedMap<Long, CompletableFuture<Void>> taken =
                    allUpTo ? pending.headMap(number, true) : pending.subMap(number, true, number, true);
            List<CompletableFuture<Void>> done = new ArrayList<>(taken.values());
            taken.clear();
            return done;
        }
    }

    void purge() throws IOException {
        channel.queuePurge(queue);
    }

    void close() {
        connection.abort();
    }
}
