package org.ftqueue.it.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.bench.peer.Peer;
import org.ftqueue.it.bench.peer.RabbitSystem;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.ordering.leader.turns.Overtaking;

/**
 * Measures the wait of a {@link QuietClient} beside a flood. All systems run at once and are measured in turn. Each round has three
 * measurements: the quiet client beside a thread that only burns CPU time, the flood alone, and both together. Used once.
 */
final class Floods {
    private static final double SETTLING_SECONDS = 0.5;
    private static final int CONNECTIONS = 16;
    private static final int LARGE_IN_FLIGHT = 32;
    private static final int FAILING_WORKERS = 4;
    private static final String REASON = "x".repeat(900);

    private final NeighbourSpeed.Run run;
    private final List<Subject> subjects = new ArrayList<>();
    private final List<AutoCloseable> opened = new ArrayList<>();

    /** Runs a flood for the settling time and so many seconds, and empties its queues. Returns its items a second. */
    @FunctionalInterface
    private interface Flood {
        double run(double seconds) throws Exception;
    }

    private record Round(double controlMillis, QuietClient.Waits waits, double rateAlone, double rate) {}

    private record Subject(String name, QuietClient quiet, Flood flood, List<Round> rounds) {}

    Floods(NeighbourSpeed.Run run) {
        this.run = run;
    }

    void ofLargeItems(boolean withPeers) throws Exception {
        try {
            for (Map.Entry<String, Distribution> build : run.builds().entrySet()) {
                FtqSystem system = open(new FtqSystem(build.getValue()));
                add(build.getKey(), QuietClient.of(system.addresses()), large(open(system.connect(CONNECTIONS))));
            }
            if (withPeers && !Peer.installed(Peer.RABBITMQ).isEmpty()) {
                RabbitSystem rabbit = open(new RabbitSystem());
                add(Peer.RABBITMQ.toString(), QuietClient.of(rabbit), large(open(rabbit.connectTo(0, CONNECTIONS))));
            }
            measure("pushes of 1 MiB");
        } finally {
            close();
        }
    }

    /** RabbitMQ has no command that gives a message back with a reason and a delay. */
    void ofFailingBatches() throws Exception {
        try {
            for (Map.Entry<String, Distribution> build : run.builds().entrySet()) {
                FtqSystem system = open(new FtqSystem(build.getValue()));
                List<FtqClient> workers = IntStream.range(0, FAILING_WORKERS)
                        .mapToObj(worker -> open(system.client()))
                        .toList();
                add(build.getKey(), QuietClient.of(system.addresses()), failing(workers));
            }
            measure("failing batches of 10,000");
        } finally {
            close();
        }
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.add(0, resource);
        return resource;
    }

    private void close() throws Exception {
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    private void add(String name, QuietClient quiet, Flood flood) {
        subjects.add(new Subject(name, open(quiet), flood, new ArrayList<>()));
    }

    private static Flood large(Target.Purgeable target) {
        byte[] item = new byte[Item.MAX_BYTES];
        new Random(1).nextBytes(item);
        return seconds -> {
            ClosedLoop.Figures figures = ClosedLoop.run(
                    slot -> ((Target.OfItems) target).push(slot, item), LARGE_IN_FLIGHT, SETTLING_SECONDS, seconds);
            target.purge();
            return NeighbourSpeed.rateOf(figures);
        };
    }

    /** A batch can take a large part of a measurement, so the rate is that of the whole flood, to the end of its last batch. */
    private static Flood failing(List<FtqClient> workers) {
        QueueRef queue = QueueRef.of(workers.get(0).create(Label.of("failing")).join());
        return seconds -> {
            LongAdder failed = new LongAdder();
            long begun = System.nanoTime();
            NeighbourSpeed.rateOf(ClosedLoop.run(
                    slot -> failBatch(workers.get(slot), queue, failed), workers.size(), SETTLING_SECONDS, seconds));
            double rate = failed.sum() / OutageRun.secondsSince(begun);
            workers.get(0).purge(queue).join();
            return rate;
        };
    }

    private static CompletableFuture<?> failBatch(FtqClient worker, QueueRef queue, LongAdder failed) {
        return worker.push(queue, Collections.nCopies(QueueCommand.MAX_BATCH, new byte[50]))
                .thenCompose(
                        size -> worker.take(List.of(queue), QueueCommand.MAX_BATCH, OutageRun.TIMEOUT, Duration.ZERO))
                .thenCompose(taken -> fail(worker, taken).thenRun(() -> failed.add(taken.size())));
    }

    private static CompletableFuture<?> fail(FtqClient worker, List<LeasedItem> items) {
        int count = Math.min(items.size(), QueueCommand.Transaction.MAX_OPERATIONS);
        if (count == 0) {
            return CompletableFuture.completedFuture(items);
        }
        List<QueueCommand> failures = items.subList(0, count).stream()
                .<QueueCommand>map(item -> new GiveBack(item.lease(), GiveBack.How.RELEASE, 3_600_000, REASON))
                .toList();
        return worker.transaction(failures)
                .thenCompose(
                        done -> fail(worker, items.subList(count, items.size())).thenApply(rest -> done));
    }

    /** A flood is alone only when the leader has forgotten the quiet client. The turns of other systems take that long. */
    private void measure(String load) throws Exception {
        for (Subject subject : subjects) {
            subject.flood().run(run.seconds());
        }
        for (int round = 0; round < run.rounds(); round++) {
            for (Subject subject : subjects) {
                subject.rounds().add(round(subject));
            }
            if (subjects.size() == 1) {
                TimeUnit.NANOSECONDS.sleep(Overtaking.SHARED_NANOS);
            }
        }
        for (Subject subject : subjects) {
            List<Double> control =
                    subject.rounds().stream().map(Round::controlMillis).toList();
            List<Double> waits = subject.rounds().stream()
                    .map(round -> round.waits().median())
                    .toList();
            List<Double> longest = subject.rounds().stream()
                    .map(round -> round.waits().longest())
                    .toList();
            List<Double> alone = subject.rounds().stream().map(Round::rateAlone).toList();
            List<Double> rates = subject.rounds().stream().map(Round::rate).toList();
            run.row(load, subject.name(), "quiet push beside CPU load only, ms", control);
            run.row(load, subject.name(), "quiet push beside the flood, ms", waits);
            run.row(load, subject.name(), "ratio of these", NeighbourSpeed.ratios(waits, control));
            run.row(load, subject.name(), "longest quiet push of a round, ms", longest);
            run.row(load, subject.name(), "flood alone, items a second", alone);
            run.row(load, subject.name(), "flood beside the quiet client, items a second", rates);
            run.row(load, subject.name(), "part of its rate that the flood keeps", NeighbourSpeed.ratios(rates, alone));
        }
    }

    private Round round(Subject subject) throws Exception {
        double controlMillis = control(subject.quiet());
        double rateAlone = subject.flood().run(run.seconds());
        // It begins before the flood is measured, so that all of the measured time is shared.
        subject.quiet().start(SETTLING_SECONDS / 2, run.seconds() + SETTLING_SECONDS / 2);
        double rate = subject.flood().run(run.seconds());
        return new Round(controlMillis, subject.quiet().finish(), rateAlone, rate);
    }

    /** It begins after a pause, in which the system that was measured before finishes its writes. */
    private double control(QuietClient quiet) throws Exception {
        AtomicBoolean burning = new AtomicBoolean(true);
        Thread burner = new Thread(() -> {
            while (burning.get()) {
                Thread.onSpinWait();
            }
        });
        burner.start();
        try {
            quiet.start(SETTLING_SECONDS, run.seconds() / 2);
            return quiet.finish().median();
        } finally {
            burning.set(false);
            burner.join();
        }
    }
}
