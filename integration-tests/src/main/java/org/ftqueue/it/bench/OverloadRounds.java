package org.ftqueue.it.bench;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;

/** Asks for more than the cluster can serve, round after round, and counts only answers that come in time. */
final class OverloadRounds {
    private static final int CONNECTIONS = 64;
    private static final int ITEMS = 10;
    private static final int ITEM_BYTES = 16;
    private static final int FACTOR = 4;
    private static final int ROUNDS = 5;
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final OutageRun run;

    OverloadRounds(OutageRun run) {
        this.run = run;
    }

    /** A request is short and moves items, so that making four times too many takes little CPU time from the nodes. */
    void ofCommands() throws InterruptedException {
        double seconds = Math.max(4, run.scaled(12));
        QueueRef queue = QueueRef.of(run.client().create(Label.of("overload")).join());
        QueueRef other = QueueRef.of(run.client().create(Label.of("other")).join());
        run.client()
                .push(queue, Collections.nCopies(ITEMS, new byte[ITEM_BYTES]))
                .join();
        QueueCommand command = new QueueCommand.Transaction(
                List.of(new QueueCommand.Move(queue, other, ITEMS), new QueueCommand.Move(other, queue, ITEMS)));
        ClientOptions options = ClientOptions.of(run.cluster().addresses()).withDeadline(DEADLINE);
        List<FtqClient> clients = Stream.generate(() -> FtqClient.connect(options))
                .limit(CONNECTIONS)
                .toList();
        IntFunction<CompletableFuture<Answer>> request =
                number -> clients.get(number % CONNECTIONS).submit(command);
        try {
            double best = 0;
            for (int inFlight : List.of(1_024, 256, 1_024, 4_096)) {
                best = Math.max(
                        best,
                        ClosedLoop.run(
                                        slot -> request.apply(slot).thenAccept(FtqTarget::requireApplied),
                                        inFlight,
                                        1,
                                        seconds / 2)
                                .operationsPerSecond());
            }
            run.row("best rate | %,.0f requests a second | ", best);
            offer(request, best, seconds);
        } finally {
            clients.forEach(FtqClient::abort);
        }
    }

    private void offer(IntFunction<CompletableFuture<Answer>> request, double best, double seconds)
            throws InterruptedException {
        LongAdder applied = new LongAdder();
        LongAdder refused = new LongAdder();
        LongAdder unknown = new LongAdder();
        for (int round = 1; round <= ROUNDS; round++) {
            long begun = System.nanoTime();
            int sent = 0;
            for (double passed = 0; passed < seconds; passed = OutageRun.secondsSince(begun)) {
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
            double possible = best * OutageRun.secondsSince(begun);
            run.row(
                    "round %d at %.1f times that (%,d refused, %,d unknown) | %.2f of the best | 0.8, no decline",
                    round,
                    sent / possible,
                    refused.sumThenReset(),
                    unknown.sumThenReset(),
                    (double) applied.sumThenReset() / possible);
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
