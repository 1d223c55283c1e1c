package org.ftqueue.it.bench;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;

/** Three nodes, by default with small heaps, and 64 workers with a connection each. A worker takes one item, then acknowledges it. */
final class GroupWorkers implements AutoCloseable {
    private static final int WORKERS = 64;
    private static final int TRANSACTIONS_AT_ONCE = 4;

    /** Of each request, and of each wait for an item. No lease expires before. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final FtqBacklog nodes;
    private final List<FtqClient> clients;
    private int queues;

    GroupWorkers(Distribution distribution) {
        this(distribution, FtqBacklog.SPEC);
    }

    GroupWorkers(Distribution distribution, ClusterSpec spec) {
        nodes = new FtqBacklog(distribution, spec);
        nodes.create(0);
        ClientOptions options = ClientOptions.of(cluster().addresses()).withDeadline(TIMEOUT);
        clients =
                Stream.generate(() -> FtqClient.connect(options)).limit(WORKERS).toList();
        Batches.run(WORKERS, WORKERS, i -> clients.get(i).session());
    }

    TestCluster cluster() {
        return nodes.cluster();
    }

    /** Returns one of the clients, for requests between two measurements. */
    FtqClient client() {
        return clients.get(0);
    }

    QueueRef newQueue() {
        return QueueRef.of(client().create(Label.of("groups-" + queues++)).join());
    }

    /** Sends so many pushes in their order, 1,000 in each transaction. Returns the pushes a second. */
    double push(int count, IntFunction<QueueCommand> push) {
        long begun = System.nanoTime();
        int most = QueueCommand.Transaction.MAX_OPERATIONS;
        Batches.run(
                (count + most - 1) / most,
                TRANSACTIONS_AT_ONCE,
                step -> client().transaction(IntStream.range(step * most, Math.min(count, (step + 1) * most))
                        .mapToObj(push)
                        .toList()));
        return perSecond(count, begun);
    }

    /** Has the workers finish so many items, and returns the items a second. Throws if a request is not applied. */
    double work(QueueRef queue, int count) {
        var take =
                new QueueCommand.TakeItems(new QueueCommand.Take(List.of(queue), 1, 2 * TIMEOUT.toMillis()), "bench");
        AtomicLong left = new AtomicLong(count);
        long begun = System.nanoTime();
        Batches.run(WORKERS, WORKERS, i -> {
            CompletableFuture<Void> ended = new CompletableFuture<>();
            next(clients.get(i), take, left, ended);
            return ended;
        });
        return perSecond(count, begun);
    }

    private static void next(
            FtqClient client, QueueCommand.TakeItems take, AtomicLong left, CompletableFuture<Void> ended) {
        if (left.getAndDecrement() <= 0) {
            ended.complete(null);
            return;
        }
        var unused = client.takeWaiting(take, TIMEOUT)
                .thenCompose(answer -> acknowledge(client, applied(answer)))
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        next(client, take, left, ended);
                    } else {
                        left.set(0);
                        ended.completeExceptionally(failure);
                    }
                });
    }

    private static CompletableFuture<Void> acknowledge(FtqClient client, Outcome.Applied taken) {
        TakenItem only = DeliveryOps.TAKE_ITEMS.decodeReply(taken.reply()).get(0);
        return client.submit(new QueueCommand.Acknowledge(only.lease())).thenAccept(GroupWorkers::applied);
    }

    private static Outcome.Applied applied(Answer answer) {
        if (answer.outcome() instanceof Outcome.Applied applied) {
            return applied;
        }
        throw new IllegalStateException("a request of a worker was not applied: " + answer.outcome());
    }

    private static double perSecond(int count, long begunNanos) {
        return count * 1e9 / (System.nanoTime() - begunNanos);
    }

    @Override
    public void close() {
        clients.forEach(FtqClient::close);
        nodes.close();
    }
}
