package org.ftqueue.it.bench;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.load.work.BulkJobs;

/** Asks for more than the cluster can serve, round after round, and counts only answers that come in time. */
final class OverloadRounds {
    private static final int CONNECTIONS = 64;

    /** That a request moves. */
    private static final int ITEMS = Integer.getInteger("ftq.moved", 20);

    private static final int STOCK = 200_000;
    private static final int ITEM_BYTES = 16;
    private static final int FACTOR = 4;
    private static final int ROUNDS = 5;
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final OutageRun run;
    private final NodeMeter meter;

    OverloadRounds(OutageRun run) {
        this.run = run;
        this.meter = new NodeMeter(run.cluster());
    }

    /** A request is short and moves items, so that making four times too many takes little CPU time from the nodes. */
    void ofCommands() throws InterruptedException {
        double seconds = Math.max(4, run.scaled(12));
        QueueRef one = stocked("one");
        QueueRef other = stocked("other");
        List<QueueCommand> moves =
                List.of(new QueueCommand.Move(one, other, ITEMS), new QueueCommand.Move(other, one, ITEMS));
        ClientOptions options = ClientOptions.of(run.cluster().addresses()).withDeadline(DEADLINE);
        List<FtqClient> clients = Stream.generate(() -> FtqClient.connect(options))
                .limit(CONNECTIONS)
                .toList();
        IntFunction<CompletableFuture<Answer>> request = number -> clients.get(number % CONNECTIONS)
                .submit(moves.get(ThreadLocalRandom.current().nextInt(2)));
        try {
            double best = 0;
            for (int inFlight : List.of(1_024, 256, 1_024, 4_096)) {
                best = Math.max(best, rate(request, inFlight, seconds / 2));
            }
            double microsBefore = meter.cpuMicros();
            LongAdder answers = new LongAdder();
            rate(
                    slot -> request.apply(slot).whenComplete((answer, failure) -> answers.increment()),
                    4_096,
                    seconds / 2);
            run.row(
                    "best rate | %,.0f requests a second, %.0f µs of the nodes for an answer | ",
                    best, (meter.cpuMicros() - microsBefore) / (double) answers.sum());
            offer(request, best, seconds);
            // Each ends after the backlog of its connection.
            CompletableFuture.allOf(
                            IntStream.range(0, CONNECTIONS).mapToObj(request).toArray(CompletableFuture<?>[]::new))
                    .join();
            run.row("afterwards, without overload | %.2f of the best | ", rate(request, 4_096, seconds / 2) / best);
        } finally {
            clients.forEach(FtqClient::abort);
        }
    }

    private static double rate(IntFunction<CompletableFuture<Answer>> request, int inFlight, double seconds)
            throws InterruptedException {
        return ClosedLoop.run(slot -> request.apply(slot).thenAccept(FtqTarget::requireApplied), inFlight, 1, seconds)
                .operationsPerSecond();
    }

    private QueueRef stocked(String label) {
        BulkJobs jobs = new BulkJobs(run.client(), label, ITEM_BYTES);
        run.push(jobs, STOCK, PushOptions.NONE);
        return jobs.queue();
    }

    private void offer(IntFunction<CompletableFuture<Answer>> request, double best, double seconds)
            throws InterruptedException {
        LongAdder applied = new LongAdder();
        LongAdder refused = new LongAdder();
        LongAdder unknown = new LongAdder();
        for (int round = 1; round <= ROUNDS; round++) {
            GarbageFreeClock clock = new GarbageFreeClock();
            double microsBefore = meter.cpuMicros();
            int sent = 0;
            for (double passed = 0; passed < seconds; passed = clock.seconds()) {
                while (sent < FACTOR * best * passed) {
                    var unused = request.apply(sent++)
                            .thenApply(Answer::outcome)
                            .thenAccept(outcome -> (outcome instanceof Outcome.Applied
                                            ? applied
                                            : outcome instanceof Outcome.Rejected ? refused : unknown)
                                    .increment());
                }
                TimeUnit.MILLISECONDS.sleep(10);
            }
            double possible = best * clock.seconds();
            double answers = (double) applied.sumThenReset();
            run.row(
                    "round %d at %.1f times that (%,d refused, %,d unknown, load paused %.1f s) | %.2f of the best,"
                            + " %.0f µs of the nodes for an answer | 0.8, no decline",
                    round,
                    sent / possible,
                    refused.sumThenReset(),
                    unknown.sumThenReset(),
                    clock.pausedSeconds(),
                    answers / possible,
                    (meter.cpuMicros() - microsBefore) / answers);
        }
    }

    void ofReaders() throws InterruptedException {
        int readers = run.scaled(3_000);
        List<ManyClients.Round> rounds = new ManyClients(run.cluster()).read(readers);
        for (int i = 0; i < rounds.size(); i++) {
            run.row(
                    "round %d of %,d clients that read 1 MiB | %,d served in %.1f s | all, no decline",
                    i + 1,
                    readers,
                    rounds.get(i).served(),
                    (double) rounds.get(i).millis() / 1e3);
        }
    }
}
