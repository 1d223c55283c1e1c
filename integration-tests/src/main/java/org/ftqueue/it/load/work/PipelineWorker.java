package org.ftqueue.it.load.work;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.ftqueue.api.Item;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.it.load.UserThreads;

/**
 * Makes each item of one queue an item of the next, in one transaction with the acknowledgement, and is killed all the time. It
 * never asks what became of a transaction: either all of it happened, or somebody gets the items again.
 */
public final class PipelineWorker implements UserThreads.User {
    private static final int STEPS_OF_A_LIFE = 20;
    private static final int MOST_ITEMS = 100;
    private static final Duration LEASE = Duration.ofSeconds(2);
    private static final Duration WAIT = Duration.ofMillis(100);

    private final ClientOptions options;
    private final QueueRef from;
    private final QueueRef to;
    private final UnaryOperator<String> work;
    private List<LeasedItem> held = List.of();
    private volatile FtqClient client;
    private volatile boolean closed;

    /** @param work what comes of an item */
    public PipelineWorker(ClientOptions options, QueueRef from, QueueRef to, UnaryOperator<String> work) {
        this.options = options;
        this.from = from;
        this.to = to;
        this.work = work;
        this.client = FtqClient.connect(options);
    }

    @Override
    public void step(SplittableRandom random) throws InterruptedException {
        QueueCommand.Take take = new QueueCommand.Take(List.of(from), 1 + random.nextInt(MOST_ITEMS), LEASE.toMillis());
        if (held.isEmpty()) {
            Answer taken = client.takeWaiting(take, WAIT).join();
            held = taken.outcome() instanceof Outcome.Applied applied
                    ? QueueReplies.decodeLeasedItems(applied.reply())
                    : List.of();
        } else {
            List<QueueCommand> operations = moves(held);
            if (random.nextBoolean()) {
                operations.add(take);
            }
            CompletableFuture<Answer> done = client.submit(new QueueCommand.Transaction(operations));
            if (random.nextInt(STEPS_OF_A_LIFE) == 0) {
                die(random);
            }
            // What it took is ready for others after a while, if the answer was lost.
            held = done.join().outcome() instanceof Outcome.Applied applied && operations.contains(take)
                    ? QueueReplies.decodeLeasedItems(
                            QueueReplies.decodeReplies(applied.reply()).get(operations.size() - 1))
                    : List.of();
        }
    }

    private List<QueueCommand> moves(List<LeasedItem> items) {
        List<QueueCommand> moves = new ArrayList<>();
        items.forEach(item -> moves.add(new QueueCommand.Acknowledge(item.lease())));
        moves.add(new QueueCommand.Push(
                to,
                items.stream()
                        .map(item -> Item.of(work.apply(Item.text(item.item()))))
                        .toList()));
        return moves;
    }

    private void die(SplittableRandom random) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(random.nextInt(5));
        client.abort();
        client = FtqClient.connect(options);
        if (closed) {
            client.abort();
        }
    }

    @Override
    public void close() {
        closed = true;
        client.abort();
    }
}
