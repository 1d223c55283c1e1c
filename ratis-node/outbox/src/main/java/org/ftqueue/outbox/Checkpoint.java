package org.ftqueue.outbox;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.text.ShellWord;

/**
 * The only item of an outbox's checkpoint queue. It lists the rows of the last round, and is replaced in the transaction that pushes the
 * next round. That transaction acknowledges it by its number, so it is a compare-and-set. Methods block.
 *
 * @param number of the item in its queue
 */
record Checkpoint(int queueId, long number, List<RowKey> rows) {
    private static final byte FORMAT = 1;
    private static final int KEY_BYTES = 2 * Long.BYTES;
    private static final Duration LEASE = Duration.ofSeconds(5);

    /** Reads the checkpoint, and creates it if there is none. Throws {@link Ownership.OtherCluster} if it must not. */
    static Checkpoint read(FtqClient client, Label label) throws InterruptedException {
        QueueDetails details = existing(client, label);
        if (details.settings().paused()
                || details.leased() + details.delayed() > 0
                || details.summary().size() != 1) {
            throw new IllegalStateException("queue '" + label
                    + "' must hold one ready item and must not be paused; only relays may use it. After a paused restore, run: ftq queue resume "
                    + ShellWord.operands(label));
        }
        // The number is read first. If the body is of a later checkpoint, its rows were pushed too, and the next
        // replacement fails.
        int id = details.summary().id();
        return new Checkpoint(id, details.summary().pushed() - 1, decode(label, await(client.top(QueueRef.of(id)))));
    }

    /** Returns the rows that the checkpoint lists, or none if there is no checkpoint. Changes nothing. */
    static List<RowKey> rowsIn(FtqClient client, Label label) throws InterruptedException {
        try {
            return decode(label, await(client.top(QueueRef.of(label))));
        } catch (RejectedException e) {
            if (e.reason() != Reason.NO_SUCH_QUEUE && e.reason() != Reason.QUEUE_EMPTY) {
                throw e;
            }
            return List.of();
        }
    }

    /** Returns the details of the checkpoint's queue; empty if there is no checkpoint. Changes nothing. */
    static Optional<QueueDetails> queue(FtqClient client, Label label) throws InterruptedException {
        return details(client, label).filter(Checkpoint::hasItem);
    }

    private static boolean hasItem(QueueDetails queue) {
        return queue.summary().size() + queue.leased() + queue.delayed() > 0;
    }

    private static Optional<QueueDetails> details(FtqClient client, Label label) throws InterruptedException {
        try {
            return Optional.of(await(client.details(QueueRef.of(label))));
        } catch (RejectedException e) {
            rethrowUnless(Reason.NO_SUCH_QUEUE, e);
            return Optional.empty();
        }
    }

    /** Returns whether this is still the checkpoint in that queue. */
    boolean isIn(QueueDetails queue) {
        return queue.summary().id() == queueId && queue.summary().pushed() - 1 == number;
    }

    private static QueueDetails existing(FtqClient client, Label label) throws InterruptedException {
        Optional<QueueDetails> found = details(client, label);
        if (found.isEmpty()) {
            Ownership.require(client, label);
        } else if (hasItem(found.get())) {
            return found.get();
        }
        QueueRef queue = QueueRef.of(await(client.create(label)));
        // With a limit of one item, only one of several relays pushes the first checkpoint.
        await(client.configure(new QueueCommand.Configure(
                queue,
                Optional.of(new QueueOptions(0, Optional.empty())),
                Optional.empty(),
                OptionalLong.of(1),
                OptionalLong.empty())));
        try {
            await(client.push(queue, List.of(encode(List.of()))));
        } catch (RejectedException e) {
            rethrowUnless(Reason.LIMIT_EXCEEDED, e);
        }
        return await(client.details(queue));
    }

    /**
     * Does the pushes and replaces this checkpoint, or does nothing. Its own rows must have been deleted.
     *
     * @throws RejectedException with {@link Reason#LEASE_LOST} if it is not the current one; with another reason if a push is refused
     */
    Checkpoint replace(FtqClient client, List<RowKey> keys, List<QueueCommand> pushes) throws InterruptedException {
        QueueRef queue = QueueRef.of(queueId);
        List<QueueCommand> steps = new ArrayList<>();
        steps.add(new QueueCommand.Take(List.of(queue), 1, LEASE.toMillis()));
        steps.add(new QueueCommand.Acknowledge(new Lease(queueId, number, 1)));
        steps.add(new QueueCommand.Push(queue, List.of(encode(keys))));
        steps.addAll(pushes);
        await(client.transaction(steps));
        return new Checkpoint(queueId, number + 1, keys);
    }

    /** Replaces the current checkpoint with a copy. One that an operator has taken is past the delivery that {@link #replace} names. */
    void renew(FtqClient client) throws InterruptedException {
        QueueRef queue = QueueRef.of(queueId);
        LeasedItem item =
                await(client.take(List.of(queue), 1, LEASE, Duration.ZERO)).get(0);
        await(client.transaction(List.of(
                new QueueCommand.Acknowledge(item.lease()), new QueueCommand.Push(queue, List.of(item.item())))));
    }

    private static byte[] encode(List<RowKey> keys) {
        ByteBuffer out = ByteBuffer.allocate(1 + keys.size() * KEY_BYTES).put(FORMAT);
        keys.forEach(key -> out.putLong(key.id()).putLong(key.token()));
        return out.array();
    }

    private static List<RowKey> decode(Label label, byte[] body) {
        ByteBuffer in = ByteBuffer.wrap(body);
        if (body.length % KEY_BYTES != 1 || in.get() != FORMAT) {
            throw new IllegalStateException(
                    "the item in queue '" + label
                            + "' is not a checkpoint of this version; upgrade the application, or delete the item if no relay wrote it");
        }
        List<RowKey> keys = new ArrayList<>();
        while (in.hasRemaining()) {
            keys.add(new RowKey(in.getLong(), in.getLong()));
        }
        return keys;
    }

    private static void rethrowUnless(Reason expected, RejectedException e) {
        if (e.reason() != expected) {
            throw e;
        }
    }

    private static <T> T await(CompletableFuture<T> answer) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        }
    }
}
