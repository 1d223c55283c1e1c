package org.ftqueue.it.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.NodeStatus;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Operator;
import org.ftqueue.it.process.TestCluster;

/**
 * What a state of very many small items costs: memory, disk, the start of a node, and the pushes that are answered while
 * a snapshot is written beside those of the same run that are answered while none is. Prints tables.
 */
public final class LargeState {
    private static final int QUEUES = 100;
    private static final int BATCH = QueueCommand.MAX_BATCH;
    private static final int BATCHES_ON_THE_WAY = 4;
    private static final int SNAPSHOT_EVERY_SECONDS = 20;
    private static final int[] CLIENTS = {1, 64};

    private final TestCluster cluster;
    private final FtqClient client;
    private final SnapshotTimes snapshots;
    private final int items;
    private final double seconds;

    private record Sample(long fromNanos, long toNanos) {}

    private LargeState(TestCluster cluster, FtqClient client, SnapshotTimes snapshots, int items, double seconds) {
        this.cluster = cluster;
        this.client = client;
        this.snapshots = snapshots;
        this.items = items;
        this.seconds = seconds;
    }

    /** @param args items, seconds of each load */
    public static void main(String[] args) throws Exception {
        int items = args.length > 0 ? Integer.parseInt(args[0]) : 10_000_000;
        double seconds = args.length > 1 ? Double.parseDouble(args[1]) : 60;
        RaftConfig raft = new RaftConfig(
                RaftConfig.DEFAULT.electionTimeoutMinMillis(),
                RaftConfig.DEFAULT.electionTimeoutMaxMillis(),
                RaftConfig.DEFAULT.entriesInFlight(),
                Integer.MAX_VALUE,
                1 << 20,
                SNAPSHOT_EVERY_SECONDS,
                RaftConfig.DEFAULT.keepFreeMebibytes(),
                RaftConfig.DEFAULT.throughGrpc());
        try (TestCluster cluster =
                TestCluster.start(Distribution.ofSystemProperty(), new ClusterSpec(3, raft, Set.of(), 0, 0))) {
            cluster.awaitLeader();
            try (FtqClient client = FtqClient.connect(ClientOptions.of(cluster.addresses()));
                    SnapshotTimes snapshots = new SnapshotTimes(cluster)) {
                new LargeState(cluster, client, snapshots, items, seconds).run();
            }
        }
        System.exit(0);
    }

    private void run() throws Exception {
        List<String> figures = new ArrayList<>();
        for (int clients : CLIENTS) {
            figures.add(row("log bytes of a push, " + clients + " clients", "%.0f", logBytesOfAPush(clients)));
        }
        NodeId follower = cluster.followers().get(0);
        double heapBefore = liveHeap(follower);
        long from = System.nanoTime();
        fill();
        figures.add(row("seconds to push them all", "%.1f", (System.nanoTime() - from) / 1e9));
        figures.add(row("bytes of heap for an item", "%.1f", (liveHeap(follower) - heapBefore) / items));
        figures.add(row("bytes of a snapshot for an item", "%.1f", (double) awaitSnapshotBytes(follower) / items));

        List<String> loads = new ArrayList<>();
        for (int clients : CLIENTS) {
            loads.addAll(load(clients));
        }
        figures.add(row(
                "seconds to write a snapshot, under that load, median",
                "%.1f",
                Spread.of(snapshots.writings(), SnapshotTimes.Writing::seconds).median()));
        snapshots.close();
        figures.add(row("seconds from the start of a node until it serves", "%.1f", restartSeconds(follower)));
        figures.add(row("seconds from the start of a fourth node until it votes", "%.1f", joinSeconds()));

        System.out.printf(Locale.ROOT, "%n| %,d items in %d queues | |%n|---|---|%n", items, QUEUES);
        figures.forEach(System.out::println);
        System.out.println("\n| pushes of | answered while | pushes | p50 ms | p99 ms | longest ms |");
        System.out.println("|---|---|---|---|---|---|");
        loads.forEach(System.out::println);
    }

    private static String row(String what, String format, double value) {
        String row = "| " + what + " | " + String.format(Locale.ROOT, format, value) + " |";
        System.out.println(row);
        return row;
    }

    // ---- filling

    private void fill() {
        List<QueueRef> queues = IntStream.range(0, QUEUES)
                .mapToObj(number ->
                        QueueRef.of(client.create(Label.of("large " + number)).join()))
                .toList();
        Batches.run((items + BATCH - 1) / BATCH, BATCHES_ON_THE_WAY, i -> {
            List<byte[]> batch = IntStream.range(i * BATCH, Math.min(items, (i + 1) * BATCH))
                    .mapToObj(Item::of)
                    .toList();
            return client.submit(new QueueCommand.Push(queues.get(i % QUEUES), batch))
                    .thenAccept(FtqTarget::requireApplied);
        });
        cluster.nodes().forEach(cluster::awaitCaughtUp);
    }

    // ---- sizes

    private double liveHeap(NodeId node) throws IOException, InterruptedException {
        long pid = cluster.status(node).map(NodeStatus::pid).orElseThrow();
        Path jcmd = Distribution.javaExecutable().resolveSibling("jcmd");
        new ProcessBuilder(jcmd.toString(), Long.toString(pid), "GC.run")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
        return snapshots.metric(node, "jvm_memory_used_bytes{area=\"heap\"");
    }

    private long awaitSnapshotBytes(NodeId node) throws IOException, InterruptedException {
        long all = cluster.status(node).map(NodeStatus::appliedIndex).orElseThrow();
        while (cluster.status(node).map(NodeStatus::snapshotIndex).orElse(-1L) < all) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
        return Files.size(newest(node, "snapshot.\\d+_\\d+"));
    }

    private double logBytesOfAPush(int clients) throws IOException, InterruptedException {
        NodeId leader = cluster.awaitLeader();
        try (Target target = FtqTarget.connect(cluster.addresses(), clients)) {
            // Warm, and with sessions and queues that are there.
            ClosedLoop.run(target::push, clients, 0, 2);
            Queue<Sample> pushes = new ConcurrentLinkedQueue<>();
            long before = usedLog(leader);
            ClosedLoop.run(slot -> timed(target, slot, pushes), clients, 0, 3);
            return (double) (usedLog(leader) - before) / pushes.size();
        }
    }

    /** The open segment has its next pieces in it already, as zeros. */
    private long usedLog(NodeId node) throws IOException {
        byte[] segment = Files.readAllBytes(newest(node, "log_inprogress_\\d+"));
        int end = segment.length;
        while (end > 0 && segment[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private Path newest(NodeId node, String name) throws IOException {
        try (Stream<Path> files = Files.walk(cluster.dataOf(node))) {
            return files.filter(file -> file.getFileName().toString().matches(name))
                    .max(Comparator.comparing(file -> file.toFile().lastModified()))
                    .orElseThrow();
        }
    }

    // ---- times

    private List<String> load(int clients) throws InterruptedException {
        Queue<Sample> samples = new ConcurrentLinkedQueue<>();
        try (Target target = FtqTarget.connect(cluster.addresses(), clients)) {
            ClosedLoop.run(target::push, clients, 0, 3);
            ClosedLoop.run(slot -> timed(target, slot, samples), clients, 0, seconds);
        }
        // The last one is found out a look later.
        TimeUnit.SECONDS.sleep(1);
        List<SnapshotTimes.Writing> writings = List.copyOf(snapshots.writings());
        Predicate<Sample> meanwhile =
                sample -> writings.stream().anyMatch(writing -> writing.overlaps(sample.fromNanos(), sample.toNanos()));
        Histogram with = histogram(samples.stream().filter(meanwhile));
        Histogram without = histogram(samples.stream().filter(meanwhile.negate()));
        List<String> rows = List.of(
                line(clients + " clients", "no snapshot is written", without),
                line("", "a node writes one", with),
                String.format(
                        Locale.ROOT,
                        "| | ratio | | **%.2f** | **%.2f** | %.2f |",
                        ratio(with.getValueAtPercentile(50), without.getValueAtPercentile(50)),
                        ratio(with.getValueAtPercentile(99), without.getValueAtPercentile(99)),
                        ratio(with.getMaxValue(), without.getMaxValue())));
        rows.forEach(System.out::println);
        return rows;
    }

    private static CompletableFuture<?> timed(Target target, int slot, Queue<Sample> samples) {
        long from = System.nanoTime();
        return target.push(slot).thenRun(() -> samples.add(new Sample(from, System.nanoTime())));
    }

    private static Histogram histogram(Stream<Sample> samples) {
        Histogram nanos = new Histogram(TimeUnit.MINUTES.toNanos(1), 3);
        samples.forEach(sample -> nanos.recordValue(sample.toNanos() - sample.fromNanos()));
        return nanos;
    }

    private static double ratio(long with, long without) {
        return (double) with / without;
    }

    private static String line(String who, String when, Histogram nanos) {
        return String.format(
                Locale.ROOT,
                "| %s | %s | %,d | %.2f | %.2f | %.0f |",
                who,
                when,
                nanos.getTotalCount(),
                nanos.getValueAtPercentile(50) / 1e6,
                nanos.getValueAtPercentile(99) / 1e6,
                nanos.getMaxValue() / 1e6);
    }

    private double joinSeconds() throws InterruptedException {
        long from = System.nanoTime();
        NodeId fourth = cluster.startOneMore();
        Operator operator = new Operator(cluster);
        operator.awaitWaiting(fourth);
        operator.add(fourth);
        return (System.nanoTime() - from) / 1e9;
    }

    private double restartSeconds(NodeId node) {
        cluster.kill(node);
        long from = System.nanoTime();
        cluster.restart(node);
        cluster.awaitCaughtUp(node);
        return (System.nanoTime() - from) / 1e9;
    }
}
