package org.ftqueue.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.it.Alone;
import org.ftqueue.it.bench.NodeMeter;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** More clients push jobs of 1 MB than the leader has memory for. {@code LargeFramesTest} has the rules, in virtual time. */
@Tag("hunt")
@Alone
@Timeout(300)
class LargePushesIT {
    private static final Label JOBS = Label.of("jobs");
    private static final Label SMALL = Label.of("small");

    private final byte[] item = new byte[1_000_000];
    private final AtomicInteger failed = new AtomicInteger();
    private final AtomicLong slowestNanos = new AtomicLong();

    @ParameterizedTest
    @CsvSource({"128, 64, 6", "1024, 64, 6", "128, 300, 2"})
    void eachIsStoredAndHardlyAnyIsSentTwiceWhileSmallPushesGoOn(int heapMebibytes, int senders, int pushesEach) {
        new SplittableRandom(1).nextBytes(item);
        ClusterSpec spec =
                new ClusterSpec(3, RaftConfig.DEFAULT, Set.of(), 0, heapMebibytes).withElectionTimeout(2_000);
        List<FtqClient> clients = new ArrayList<>();
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), spec);
                FtqClient quiet = FtqClient.connect(ClientOptions.of(cluster.addresses()))) {
            quiet.create(SMALL).join();
            for (int i = 0; i < senders; i++) {
                clients.add(FtqClient.connect(ClientOptions.of(cluster.addresses())));
                clients.get(i).create(JOBS).join();
            }

            long began = System.nanoTime();
            CompletableFuture<Void> flood = CompletableFuture.allOf(
                    clients.stream().map(client -> push(client, pushesEach)).toArray(CompletableFuture[]::new));
            int small = 0;
            for (; !flood.isDone(); small++) {
                quiet.push(QueueRef.of(SMALL), List.of(new byte[4])).join();
            }
            long nanos = System.nanoTime() - began;

            NodeMeter meter = new NodeMeter(cluster);
            long refusals = (long) cluster.nodes().stream()
                    .mapToDouble(node -> meter.metric(node, "ftqueue_rejections_total{reason=\"BUSY\""))
                    .sum();
            System.out.printf(
                    "heap of %d MiB: %d pushes in %.1f s, %d failed, %d refusals, the slowest %.1f s; %d small pushes%n",
                    heapMebibytes,
                    senders * pushesEach,
                    nanos / 1e9,
                    failed.get(),
                    refusals,
                    slowestNanos.get() / 1e9,
                    small);
            assertThat(cluster.incidents()).isEmpty();
            assertThat(failed).hasValue(0);
            assertThat(quiet.size(QueueRef.of(JOBS)).join()).isEqualTo((long) senders * pushesEach);
            assertThat(refusals).isLessThan(senders * pushesEach / 10);
            assertThat(small)
                    .as("small pushes, which wait for no round of the large ones")
                    .isGreaterThan(4 * pushesEach);
        } finally {
            clients.forEach(FtqClient::abort);
        }
    }

    private CompletableFuture<Void> push(FtqClient client, int count) {
        if (count == 0) {
            return CompletableFuture.completedFuture(null);
        }
        long began = System.nanoTime();
        return client.push(QueueRef.of(JOBS), List.of(item))
                .handle((stored, failure) -> {
                    failed.addAndGet(failure == null ? 0 : 1);
                    return slowestNanos.accumulateAndGet(System.nanoTime() - began, Math::max);
                })
                .thenComposeAsync(slowest -> push(client, count - 1));
    }
}
