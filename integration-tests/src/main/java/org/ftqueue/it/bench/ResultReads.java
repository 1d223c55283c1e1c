package org.ftqueue.it.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.AcknowledgeWith;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.wire.queue.JobOps;

/** Measures reads of random results on disk by their ids, on an idle cluster and beside a light load. The builds take turns. */
final class ResultReads implements AutoCloseable {
    private static final int JOBS = 200_000;
    private static final int BULK = 500;
    private static final int RESULT_BYTES = 1_000;
    private static final int READERS = 16;
    private static final int BURST = 40_000;
    private static final long PUSH_EVERY_MILLIS = 5;
    private static final double SETTLING_SECONDS = 0.3;

    private final FtqSystem system;
    private final List<FtqClient> readers;
    private final FtqClient pusher;
    private final int jobs;
    private final QueueRef other;
    private final List<Double> idle = new ArrayList<>();
    private final List<Double> busy = new ArrayList<>();

    private ResultReads(Distribution build) {
        system = new FtqSystem(build);
        readers =
                IntStream.range(0, READERS).mapToObj(reader -> system.client()).toList();
        pusher = system.client();
        jobs = pusher.create(Label.of("jobs")).join();
        other = QueueRef.of(pusher.create(Label.of("other")).join());
    }

    static void measure(NeighbourSpeed.Run run) throws InterruptedException {
        Map<String, ResultReads> builds = new LinkedHashMap<>();
        try {
            run.builds().forEach((name, build) -> builds.put(name, new ResultReads(build)));
            for (ResultReads build : builds.values()) {
                build.fill();
                build.rate(2 * run.seconds());
            }
            for (int round = 0; round < run.rounds(); round++) {
                for (ResultReads build : builds.values()) {
                    build.idle.add(build.rate(run.seconds()));
                    build.busy.add(build.rateBesidePushes(run.seconds()));
                }
            }
            // 0.4.0 would need more than the timeout of a read.
            ResultReads ours = Objects.requireNonNull(builds.get(FtqSystem.NAME));
            run.row(
                    "results by id from disk",
                    FtqSystem.NAME,
                    "one client that asks for " + BURST + " at once, a second",
                    Stream.generate(ours::rateOfBurst).limit(3).toList());
        } finally {
            builds.values().forEach(ResultReads::close);
        }
        String load = "results by id from disk";
        builds.forEach((name, build) -> {
            run.row(load, name, "idle, a second", build.idle);
            run.row(load, name, "beside 200 pushes a second, a second", build.busy);
            run.row(load, name, "part of the idle rate", NeighbourSpeed.ratios(build.busy, build.idle));
        });
    }

    private void fill() {
        QueueRef queue = QueueRef.of(jobs);
        pusher.configure(QueueCommand.Configure.keepDone(queue, PushOptions.MAX_MILLIS))
                .join();
        Batches.run(
                JOBS / BULK,
                4,
                step -> pusher.push(queue, Collections.nCopies(BULK, Target.OfItems.SMALL))
                        .thenCompose(size ->
                                pusher.takeItems(List.of(queue), BULK, OutageRun.TIMEOUT, Duration.ZERO, "bench"))
                        .thenCompose(taken -> pusher.transaction(taken.stream()
                                .<QueueCommand>map(job -> new AcknowledgeWith(
                                        job.lease(), resultOf(job.item().id())))
                                .toList())));
    }

    private static byte[] resultOf(ItemId id) {
        return Arrays.copyOf(Item.of(id.toString()), RESULT_BYTES);
    }

    private double rate(double seconds) throws InterruptedException {
        return NeighbourSpeed.rateOf(ClosedLoop.run(this::read, READERS, SETTLING_SECONDS, seconds));
    }

    /** The worker of a batch's follow-up reads the results of its members like this. */
    private double rateOfBurst() {
        long begun = System.nanoTime();
        Batches.run(BURST, BURST, step -> read(0));
        return BURST / OutageRun.secondsSince(begun);
    }

    /** The newest results may still be in the heap, and are left out. */
    private CompletableFuture<?> read(int reader) {
        ItemId id = new ItemId(jobs, ThreadLocalRandom.current().nextInt(JOBS * 9 / 10), 0);
        return readers.get(reader)
                .query(JobOps.STATUS, new Query.Status(QueueRef.of(jobs), id))
                .thenAccept(item -> {
                    if (!Arrays.equals(item.result().orElseThrow(), resultOf(id))) {
                        throw new IllegalStateException("item " + id + " has the result of another");
                    }
                });
    }

    private double rateBesidePushes(double seconds) throws InterruptedException {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        List<CompletableFuture<?>> pushes = Collections.synchronizedList(new ArrayList<>());
        var unused = timer.scheduleAtFixedRate(
                () -> pushes.add(pusher.push(other, List.of(Target.OfItems.SMALL))),
                0,
                PUSH_EVERY_MILLIS,
                TimeUnit.MILLISECONDS);
        try {
            return rate(seconds);
        } finally {
            timer.shutdownNow();
            List.copyOf(pushes).forEach(CompletableFuture::join);
        }
    }

    @Override
    public void close() {
        readers.forEach(FtqClient::close);
        pusher.close();
        system.close();
    }
}
