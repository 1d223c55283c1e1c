package org.ftqueue.it.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.NeedsRoot;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.Alone;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes as containers of 512 MiB and one core run them. Producers have more bytes in flight than the default heap holds. */
@NeedsRoot
@Alone
@Timeout(900)
@Tag("release")
class SmallContainerIT {
    private static final Label JOBS = Label.of("jobs");
    private static final int DISK_MEBIBYTES = 1_024;
    private static final int ITEM_BYTES = 1_000_000;

    /** The three nodes and their clients share the cores of this machine. */
    private static final int ELECTION_TIMEOUT_MILLIS = 2_000;

    private static final int CLIENTS = 32;
    private static final int IN_FLIGHT = 5;

    private final Map<NodeId, Long> peakMebibytes = new TreeMap<>();
    private final Set<Long> stored = ConcurrentHashMap.newKeySet();
    private final AtomicLong numbers = new AtomicLong();

    /** The second heap is the half of the memory that {@code conf/kubernetes} gives it. */
    @ParameterizedTest(name = "heap in MiB, or 0 for the default: {0}")
    @ValueSource(ints = {0, 256})
    void aBacklogOfLargeItemsIsRefusedInTimeAndStaysBelowTheMemoryLimit(int heapMebibytes) throws Exception {
        ClusterSpec spec = ClusterSpec.ofThree()
                .with(ClusterSpec.Own.CONTAINER)
                .withElectionTimeout(ELECTION_TIMEOUT_MILLIS)
                .withSmallDisks(DISK_MEBIBYTES)
                .withSmallHeaps(heapMebibytes);
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), spec)) {
            try {
                fillAndDrain(cluster);
            } finally {
                assertThat(cluster.incidents()).isEmpty();
            }
        }
        System.out.println(numbers + " pushes; peak resident memory in MiB: " + peakMebibytes);
        assertThat(peakMebibytes.values()).allMatch(peak -> peak < ClusterSpec.CONTAINER_MEBIBYTES);
    }

    private void fillAndDrain(TestCluster cluster) throws Exception {
        cluster.nodes().forEach(cluster::awaitCaughtUp);
        try (FtqClient client = connect(cluster)) {
            client.submit(new QueueCommand.SetLimits(QueueLimits.OF_NEW_CLUSTER))
                    .join();
            client.create(JOBS).join();
        }
        // Requests then wait for a leader, and this node needs a snapshot later.
        NodeId late = cluster.awaitLeader();
        cluster.kill(late);

        together(() -> pushUntilRefused(cluster));
        assertThat((long) stored.size() * ITEM_BYTES).isGreaterThan((long) ClusterSpec.CONTAINER_MEBIBYTES << 20);
        cluster.restart(late);
        cluster.awaitCaughtUp(late);
        together(() -> drain(cluster));

        assertThat(stored).isEmpty();
        for (NodeId node : cluster.nodes()) {
            peakMebibytes.put(node, peakMebibytes(cluster.pid(node)));
        }
    }

    private void pushUntilRefused(TestCluster cluster) {
        Reason refusal = null;
        try (FtqClient client = connect(cluster)) {
            while (refusal == null) {
                List<CompletableFuture<?>> pushes = new ArrayList<>();
                for (int i = 0; i < IN_FLIGHT; i++) {
                    long number = numbers.incrementAndGet();
                    byte[] item =
                            ByteBuffer.allocate(ITEM_BYTES).putLong(number).array();
                    pushes.add(client.push(QueueRef.of(JOBS), List.of(item)).thenRun(() -> stored.add(number)));
                }
                try {
                    CompletableFuture.allOf(pushes.toArray(CompletableFuture<?>[]::new))
                            .join();
                } catch (CompletionException e) {
                    if (!(e.getCause() instanceof RejectedException rejected)) {
                        throw e;
                    }
                    refusal = rejected.reason();
                }
            }
        }
        assertThat(refusal).isEqualTo(Reason.NO_SPACE);
    }

    private void drain(TestCluster cluster) {
        try (FtqClient client = connect(cluster)) {
            while (true) {
                byte[] item = client.pop(QueueRef.of(JOBS), 1).join().get(0);
                assertThat(stored.remove(ByteBuffer.wrap(item).getLong())).isTrue();
            }
        } catch (CompletionException e) {
            assertThat(e.getCause())
                    .isInstanceOfSatisfying(
                            RejectedException.class,
                            end -> assertThat(end.reason()).isEqualTo(Reason.QUEUE_EMPTY));
        }
    }

    private static void together(Runnable client) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try {
            for (Future<Object> each : threads.invokeAll(Collections.nCopies(CLIENTS, Executors.callable(client)))) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static FtqClient connect(TestCluster cluster) {
        return FtqClient.connect(ClientOptions.of(cluster.addresses()).withDeadline(Duration.ofMinutes(10)));
    }

    private static long peakMebibytes(long pid) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                        .filter(line -> line.startsWith("VmHWM:"))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                        .findFirst()
                        .orElseThrow()
                >> 10;
    }
}
