package org.ftqueue.it.bench.peer;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.MessageProperties;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.ftqueue.it.bench.BacklogSystem;

/**
 * Quorum queues with publisher confirms. Consumers have a prefetch of one batch, and their acknowledgements are not confirmed. Kept
 * items become dead letters: those that stayed unacknowledged would use up the prefetch.
 */
public final class RabbitBacklog implements BacklogSystem {
    private static final String DEAD = "dead";
    private static final long CONFIRM_MILLIS = TimeUnit.MINUTES.toMillis(2);

    /** A queue of RabbitMQ 3.10 whose nodes are all killed right after its creation may never elect a leader again. */
    private static final long SETTLE_SECONDS = 12;

    private final RabbitSystem system = new RabbitSystem();

    /** Starts the nodes; returns when they are a cluster. */
    public RabbitBacklog() throws IOException {}

    private static String name(int queue) {
        return "queue-" + queue;
    }

    @Override
    public void create(int queues) throws IOException, InterruptedException, TimeoutException {
        try (Connection connection = system.open(0);
                Channel channel = connection.createChannel()) {
            channel.queueDeclare(DEAD, true, false, false, Map.of("x-queue-type", "quorum"));
            Map<String, Object> arguments =
                    Map.of("x-queue-type", "quorum", "x-dead-letter-exchange", "", "x-dead-letter-routing-key", DEAD);
            for (int queue = 0; queue < queues; queue++) {
                channel.queueDeclare(name(queue), true, false, false, arguments);
            }
        }
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
    }

    @Override
    public Clients connect(int connections, int queues) throws IOException, TimeoutException {
        Channels channels = new Channels(queues);
        try {
            for (int i = 0; i < connections; i++) {
                channels.add(system.open(i));
            }
        } catch (IOException | TimeoutException | RuntimeException e) {
            channels.close();
            throw e;
        }
        return channels;
    }

    private record Delivered(Channel channel, long tag) {}

    /** What any consumer of a queue was sent is there for all threads, so none waits for an item that another one holds. */
    private static final class Channels implements Clients {
        private final List<Connection> connections = new ArrayList<>();
        private final List<Channel> publishers = new ArrayList<>();
        private final List<BlockingQueue<Delivered>> delivered = new ArrayList<>();
        private final Map<Integer, Channel> consuming = new ConcurrentHashMap<>();
        private final Set<Integer> consumers = ConcurrentHashMap.newKeySet();
        private final AtomicLong taken = new AtomicLong();

        Channels(int queues) {
            while (delivered.size() < queues) {
                delivered.add(new LinkedBlockingQueue<>());
            }
        }

        void add(Connection connection) throws IOException {
            connections.add(connection);
            Channel channel = connection.createChannel();
            channel.confirmSelect();
            publishers.add(channel);
        }

        @Override
        public void push(int connection, int queue, byte[] item, int count)
                throws IOException, InterruptedException, TimeoutException {
            Channel channel = publishers.get(connection);
            for (int i = 0; i < count; i++) {
                channel.basicPublish("", name(queue), MessageProperties.MINIMAL_PERSISTENT_BASIC, item);
            }
            channel.waitForConfirmsOrDie(CONFIRM_MILLIS);
        }

        @Override
        public int work(int connection, int queue, int count, boolean keep) throws IOException, InterruptedException {
            // One queue has a consumer on each connection; of many, each has one.
            if (consumers.add(delivered.size() == 1 ? connection : queue)) {
                subscribe(connection, queue, count);
            }
            for (int done = 0; done < count; done++) {
                Delivered next = delivered.get(queue).poll(1, TimeUnit.SECONDS);
                if (next == null) {
                    return done;
                } else if (keep && taken.incrementAndGet() % KEPT_ONE_IN == 0) {
                    next.channel().basicReject(next.tag(), false);
                } else {
                    next.channel().basicAck(next.tag(), false);
                }
            }
            return count;
        }

        private void subscribe(int connection, int queue, int prefetch) throws IOException {
            if (!consuming.containsKey(connection)) {
                consuming.put(connection, connections.get(connection).createChannel());
            }
            Channel channel = Objects.requireNonNull(consuming.get(connection));
            BlockingQueue<Delivered> into = delivered.get(queue);
            channel.basicQos(prefetch);
            channel.basicConsume(
                    name(queue),
                    false,
                    (consumer, delivery) -> into.add(
                            new Delivered(channel, delivery.getEnvelope().getDeliveryTag())),
                    consumer -> {});
        }

        @Override
        public void endWork() throws IOException, TimeoutException {
            for (Channel channel : consuming.values()) {
                channel.close();
            }
            consuming.clear();
            consumers.clear();
            // New ones: a closed channel may still hand over what it had received.
            delivered.replaceAll(old -> new LinkedBlockingQueue<>());
        }

        @Override
        public void close() {
            connections.forEach(Connection::abort);
        }
    }

    @Override
    public List<ProcessHandle> processes() {
        return system.servers().running();
    }

    @Override
    public List<Path> directories() {
        return IntStream.range(0, 3)
                .mapToObj(
                        node -> system.servers().directory().resolve("r" + node).resolve("data"))
                .toList();
    }

    @Override
    public void kill() {
        system.servers().end();
    }

    @Override
    public void restart() throws IOException {
        system.servers().restart();
    }

    @Override
    public void close() {
        system.close();
    }
}
