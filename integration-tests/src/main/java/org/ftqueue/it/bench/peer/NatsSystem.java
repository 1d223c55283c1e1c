package org.ftqueue.it.bench.peer;

import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.StorageType;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.ftqueue.it.bench.MeasuredSystem;
import org.ftqueue.it.bench.Target;

/** Three servers and one replicated stream on files. It answers before anything is forced to a disk. */
public final class NatsSystem implements MeasuredSystem {
    private static final int NODES = 3;
    private static final int QUEUES = 7;
    private static final String WORKERS = "workers";

    private final ForeignServers servers = new ForeignServers("nats");
    private final String[] urls;

    private interface ItemWorkers extends Target.OfItems, Target.Workers, Target.Purgeable {}

    public NatsSystem() throws IOException, InterruptedException {
        List<Integer> ports = ForeignServers.freePorts(2 * NODES);
        urls = ports.subList(0, NODES).stream()
                .map(port -> "nats://127.0.0.1:" + port)
                .toArray(String[]::new);
        String routes = ports.subList(NODES, 2 * NODES).stream()
                .map(port -> "nats://127.0.0.1:" + port)
                .collect(Collectors.joining(", "));
        for (int node = 0; node < NODES; node++) {
            Path config = Files.writeString(servers.directory().resolve("nats-" + node + ".conf"), """
                    server_name: n%d
                    host: 127.0.0.1
                    port: %d
                    jetstream { store_dir: "%s", max_file: 1T }
                    cluster { name: bench, host: 127.0.0.1, port: %d, routes: [%s] }
                    """.formatted(
                            node,
                            ports.get(node),
                            servers.directory().resolve("data-" + node),
                            ports.get(NODES + node),
                            routes));
            servers.start("nats-server", "-c", config.toString());
        }
        ports.subList(0, NODES).forEach(servers::awaitListening);
        Connection connection = open();
        Awaitility.await("a leader of the streams")
                .atMost(Duration.ofSeconds(30))
                .until(() -> isCreated(connection));
        connection.close();
    }

    ForeignServers servers() {
        return servers;
    }

    Connection open() throws IOException, InterruptedException {
        return Nats.connect(new Options.Builder()
                .servers(urls)
                .connectionTimeout(Duration.ofSeconds(10))
                .build());
    }

    private static boolean isCreated(Connection connection) {
        try {
            connection
                    .jetStreamManagement()
                    .addStream(StreamConfiguration.builder()
                            .name("queues")
                            .subjects("queue.>")
                            .replicas(NODES)
                            .storageType(StorageType.File)
                            .retentionPolicy(RetentionPolicy.WorkQueue)
                            .build());
            connection
                    .jetStreamManagement()
                    .addOrUpdateConsumer(
                            "queues",
                            ConsumerConfiguration.builder().durable(WORKERS).build());
            return true;
        } catch (IOException | JetStreamApiException notYet) {
            return false;
        }
    }

    @Override
    public Target connect(int connections) throws IOException {
        List<Connection> open = new ArrayList<>();
        List<JetStream> streams = new ArrayList<>();
        try {
            for (int i = 0; i < connections; i++) {
                open.add(open());
                streams.add(open.get(i).jetStream());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
        BlockingCalls calls = new BlockingCalls(connections);
        Map<Integer, JetStreamSubscription> consumers = new ConcurrentHashMap<>();
        return new ItemWorkers() {
            @Override
            public CompletableFuture<?> push(int slot, byte[] item) {
                return streams.get(slot % connections).publishAsync("queue." + slot % QUEUES, item);
            }

            /** By one consumer that all connections pull from. */
            @Override
            public CompletableFuture<?> work(int slot) {
                return calls.run(() -> {
                    JetStreamSubscription consumer = consumers.get(slot);
                    if (consumer == null) {
                        consumer = streams.get(slot % connections)
                                .subscribe(null, PullSubscribeOptions.bind("queues", WORKERS));
                        consumers.put(slot, consumer);
                    }
                    consumer.fetch(1, Duration.ofSeconds(10)).get(0).ack();
                });
            }

            @Override
            public void purge() throws IOException, JetStreamApiException {
                open.get(0).jetStreamManagement().purgeStream("queues");
            }

            @Override
            public void close() {
                calls.close();
                for (Connection connection : open) {
                    try {
                        connection.close();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                }
            }
        };
    }

    @Override
    public void close() {
        servers.close();
    }
}
