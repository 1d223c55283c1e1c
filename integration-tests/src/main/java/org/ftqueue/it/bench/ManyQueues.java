package org.ftqueue.it.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;

/**
 * Measures workers that take from many small queues in turn, directly after the fill, and then the same items in a hundredth of the
 * queues. Each has a cluster of its own, one after the other, since the work of an unused one would count.
 */
final class ManyQueues {
    private static final int ITEMS_OF_SMALL_QUEUE = 10;
    private static final int ITEM_BYTES = 200;
    private static final int FEWER = 100;
    private static final int WORKERS = 16;
    private static final int BULK_WORKERS = 4;
    private static final int BULK = 100;

    private final TestCluster cluster;
    private final NodeMeter meter;
    private final List<FtqClient> clients;
    private final int queues;
    private final AtomicInteger turn = new AtomicInteger();
    private final LongAdder finished = new LongAdder();

    private record Round(double rate, double cpuMicros) {}

    /** {@code busy} counts the refusals after the fill, which the client library has hidden by retries. */
    private record Result(List<Round> single, List<Round> bulk, double busy) {}

    private ManyQueues(TestCluster cluster, List<FtqClient> clients, int queues) {
        this.cluster = cluster;
        this.meter = new NodeMeter(cluster);
        this.clients = clients;
        this.queues = queues;
    }

    static void measure(NeighbourSpeed.Run run, int queues) throws InterruptedException {
        for (var build : run.builds().entrySet()) {
            int fewer = Math.max(1, queues / FEWER);
            Result few = measure(run, build.getValue(), fewer, ITEMS_OF_SMALL_QUEUE * FEWER);
            Result many = measure(run, build.getValue(), queues, ITEMS_OF_SMALL_QUEUE);
            report(run, build.getKey(), "single takes", fewer, few.single(), queues, many.single());
            report(run, build.getKey(), "transactions of 100 takes", fewer, few.bulk(), queues, many.bulk());
            run.row("all takes from " + queues + " queues", build.getKey(), "BUSY answers", List.of(many.busy()));
        }
    }

    private static void report(
            NeighbourSpeed.Run run,
            String system,
            String load,
            int fewer,
            List<Round> few,
            int queues,
            List<Round> many) {
        List<Double> fewMicros = report(run, system, load + " from " + fewer + " queues", few);
        List<Double> manyMicros = report(run, system, load + " from " + queues + " queues", many);
        run.row(load, system, "ratio of the CPU times", NeighbourSpeed.ratios(manyMicros, fewMicros));
    }

    private static List<Double> report(NeighbourSpeed.Run run, String system, String load, List<Round> rounds) {
        List<Double> micros = rounds.stream().map(Round::cpuMicros).toList();
        run.row(load, system, "jobs a second", rounds.stream().map(Round::rate).toList());
        run.row(load, system, "CPU time of all nodes for a job, microseconds", micros);
        return micros;
    }

    private static Result measure(NeighbourSpeed.Run run, Distribution build, int queues, int itemsOfEach)
            throws InterruptedException {
        List<FtqClient> clients = new ArrayList<>();
        try (TestCluster cluster = TestCluster.start(build, ClusterSpec.ofThree())) {
            // A request that waits for a load holds up the later ones of its session.
            while (clients.size() < WORKERS) {
                clients.add(
                        FtqClient.connect(ClientOptions.of(cluster.addresses()).withDeadline(OutageRun.TIMEOUT)));
            }
            ManyQueues workers = new ManyQueues(cluster, clients, queues);
            long begun = System.nanoTime();
            workers.fill(itemsOfEach);
            System.out.printf(Locale.ROOT, "%,d queues filled in %.0f s%n", queues, OutageRun.secondsSince(begun));
            double busyOfFill = workers.busyAnswers();
            List<Round> single = workers.rounds(run, WORKERS, 1);
            List<Round> bulk = workers.rounds(run, BULK_WORKERS, BULK);
            Result result = new Result(single, bulk, workers.busyAnswers() - busyOfFill);
            cluster.assertNoneDied();
            clients.forEach(FtqClient::close);
            return result;
        }
    }

    /** The queues get the ids from 1 on. */
    private void fill(int itemsOfEach) {
        Batches.run(queues, 4_000, queue -> clients.get(queue % WORKERS).create(Label.of("queue " + queue)));
        List<byte[]> items = Collections.nCopies(itemsOfEach, new byte[ITEM_BYTES]);
        Batches.run(
                queues,
                Math.max(1, 20_000 / itemsOfEach),
                queue -> clients.get(queue % WORKERS).push(QueueRef.of(queue + 1), items));
    }

    /** A first round warms up, and is left out. */
    private List<Round> rounds(NeighbourSpeed.Run run, int workers, int takes) throws InterruptedException {
        List<Round> rounds = new ArrayList<>();
        for (int round = 0; round <= run.rounds(); round++) {
            double microsBefore = meter.cpuMicros();
            long begun = System.nanoTime();
            NeighbourSpeed.rateOf(
                    ClosedLoop.run(worker -> work(clients.get(worker), takes), workers, 0, run.seconds()));
            long jobs = finished.sumThenReset();
            rounds.add(new Round(jobs / OutageRun.secondsSince(begun), (meter.cpuMicros() - microsBefore) / jobs));
            System.out.println(takes + " at once: " + rounds.get(round));
        }
        return rounds.subList(1, rounds.size());
    }

    /** Takes one job from each of the next queues, and acknowledges them. Fails if a queue is empty, as after too many rounds. */
    private CompletableFuture<?> work(FtqClient client, int takes) {
        int first = turn.getAndAdd(takes);
        List<QueueCommand> steps = IntStream.range(first, first + takes)
                .<QueueCommand>mapToObj(next ->
                        new QueueCommand.Take(List.of(QueueRef.of(1 + next % queues)), 1, OutageRun.TIMEOUT.toMillis()))
                .toList();
        return client.transaction(steps)
                .thenCompose(replies -> client.transaction(replies.stream()
                        .<QueueCommand>map(reply -> new QueueCommand.Acknowledge(
                                QueueReplies.decodeLeasedItems(reply).get(0).lease()))
                        .toList()))
                .thenRun(() -> finished.add(takes));
    }

    private double busyAnswers() {
        return cluster.nodes().stream()
                .mapToDouble(node -> meter.metric(node, "ftqueue_rejections_total{reason=\"BUSY\""))
                .sum();
    }
}
