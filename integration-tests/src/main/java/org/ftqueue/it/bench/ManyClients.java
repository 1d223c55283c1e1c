package org.ftqueue.it.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.Query.Top;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;

/** What connections cost a node that rest, and how long thousands of clients wait that read a large item at the same time. */
public final class ManyClients {
    private static final int ITEM_BYTES = 1 << 20;
    private static final int AT_A_TIME = 500;
    private static final int ROUNDS = 5;
    private static final double WARM_UP_SECONDS = 6;

    private final TestCluster cluster;
    private final FtqClient first;

    /** How many readers had the item, and when the last answer came. */
    record Round(long served, long millis) {}

    ManyClients(TestCluster cluster) {
        this.cluster = cluster;
        this.first = client();
    }

    /** @param args connections that rest, readers */
    public static void main(String[] args) throws Exception {
        int resting = args.length > 0 ? Integer.parseInt(args[0]) : 10_000;
        int readers = args.length > 1 ? Integer.parseInt(args[1]) : 3_000;
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), ClusterSpec.ofThree())) {
            cluster.awaitLeader();
            ManyClients many = new ManyClients(cluster);
            many.warmUp();
            many.rest(resting);
            many.read(readers);
        }
        System.exit(0);
    }

    private FtqClient client() {
        return FtqClient.connect(ClientOptions.of(cluster.addresses()));
    }

    private void warmUp() throws InterruptedException {
        try (Target target = FtqTarget.connect(cluster.addresses(), 64)) {
            ClosedLoop.run(target::push, 1024, WARM_UP_SECONDS, 0);
        }
    }

    private void rest(int connections) throws Exception {
        long pid = cluster.status(cluster.awaitLeader()).orElseThrow().pid();
        long before = ServerProcesses.residentBytes(pid);
        List<FtqClient> clients = connect(connections);
        long after = ServerProcesses.residentBytes(pid);
        System.out.printf(
                Locale.ROOT,
                "%,d connections that rest: %,d MB more memory of the leader%n",
                connections,
                (after - before) / 1_000_000);
        clients.forEach(FtqClient::close);
    }

    /** Some at a time, since it is not their coming that is measured. Each has been answered once. */
    private List<FtqClient> connect(int count) {
        List<FtqClient> clients = new ArrayList<>();
        while (clients.size() < count) {
            List<FtqClient> more = Stream.generate(this::client)
                    .limit(Math.min(AT_A_TIME, count - clients.size()))
                    .toList();
            all(more.stream().map(client -> client.id(Label.of("none"))).toList());
            clients.addAll(more);
        }
        return clients;
    }

    private static void all(List<? extends CompletableFuture<?>> futures) {
        CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new)).join();
    }

    /**
     * Drops the item at once. A future that has waited is in the old generation, where it keeps its value alive even as garbage. This
     * one JVM would copy gigabytes, on the cores that the nodes need.
     */
    private static CompletableFuture<Boolean> isServed(CompletableFuture<Answer> read) {
        return read.thenApply(answer -> {
            read.obtrudeValue(null);
            return answer.outcome() instanceof Outcome.Applied;
        });
    }

    List<Round> read(int readers) throws InterruptedException {
        List<Round> rounds = new ArrayList<>();
        QueueRef queue = QueueRef.of(first.create(Label.of("large")).join());
        first.push(queue, List.of(new byte[ITEM_BYTES])).join();
        List<FtqClient> clients = connect(readers);
        for (int round = 1; round <= ROUNDS; round++) {
            Histogram millis = new ConcurrentHistogram(TimeUnit.MINUTES.toMillis(10), 3);
            long from = System.nanoTime();
            List<CompletableFuture<Boolean>> answers = clients.stream()
                    .map(client -> isServed(client.read(new Top(queue, false))).thenApply(served -> {
                        millis.recordValue(
                                Duration.ofNanos(System.nanoTime() - from).toMillis());
                        return served;
                    }))
                    .toList();
            all(answers);
            long served = answers.stream().filter(CompletableFuture::join).count();
            rounds.add(new Round(served, millis.getMaxValue()));
            System.out.printf(
                    Locale.ROOT,
                    "%d | %,d readers of an item of 1 MiB | %,d have it | p50 %,d ms | last %,d ms%n",
                    round,
                    readers,
                    served,
                    millis.getValueAtPercentile(50),
                    millis.getMaxValue());
        }
        clients.forEach(FtqClient::close);
        return rounds;
    }
}
