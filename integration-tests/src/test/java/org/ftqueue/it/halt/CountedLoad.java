package org.ftqueue.it.halt;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.it.process.TestCluster;

/** One client that pushes numbered jobs without a pause, and remembers which were confirmed. */
final class CountedLoad implements AutoCloseable {
    private static final int IN_FLIGHT = 8;
    private static final String PADDING = ".".repeat(1_000);

    private final FtqClient client;
    private final QueueRef queue;
    private final Set<String> confirmed = ConcurrentHashMap.newKeySet();
    private final Thread thread;
    private volatile boolean stopped;

    CountedLoad(TestCluster cluster, String label) {
        client = FtqClient.connect(ClientOptions.of(cluster.addresses()).withDeadline(Waits.TIMEOUT));
        queue = QueueRef.of(client.create(Label.of(label)).join());
        thread = DaemonThreads.start("load-" + label, this::run);
    }

    private void run() {
        for (int first = 0; !stopped; first += IN_FLIGHT) {
            IntStream.range(first, first + IN_FLIGHT)
                    .mapToObj(number -> number + PADDING)
                    .map(body -> client.push(queue, List.of(Item.of(body)))
                            .handle((size, failure) -> failure == null && confirmed.add(body)))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    /** Waits until so many further jobs are confirmed. */
    void awaitMore(int jobs) {
        int wanted = confirmed.size() + jobs;
        Awaitility.await().until(() -> confirmed.size() >= wanted);
    }

    /** Stops pushing, drains the queue, and checks that each confirmed job was there once. Returns their number. */
    int assertEachOnce() throws InterruptedException {
        stopped = true;
        thread.join();
        Set<String> found = new HashSet<>();
        while (client.size(queue).join() > 0) {
            client.pop(queue, 500)
                    .join()
                    .forEach(body -> assertThat(found.add(Item.text(body)))
                            .as("no job twice")
                            .isTrue());
        }
        assertThat(confirmed.stream().filter(body -> !found.contains(body)).count())
                .as("lost jobs")
                .isZero();
        return confirmed.size();
    }

    @Override
    public void close() {
        stopped = true;
        client.abort();
    }
}
