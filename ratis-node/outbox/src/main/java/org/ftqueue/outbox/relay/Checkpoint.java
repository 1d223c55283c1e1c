package org.ftqueue.outbox.relay;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.internal.queue.OutboxReport.State;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.internal.wire.queue.OutboxOps;
import org.ftqueue.internal.worker.RelayAccess;

/**
 * The only item of an outbox's checkpoint queue. It lists the rows of the last round, and is replaced in the transaction that pushes the
 * next round. That transaction acknowledges it by its number, so it is a compare-and-set. Methods block.
 *
 * @param number of the item in its queue
 */
record Checkpoint(int queueId, long number, List<RowKey> rows) {
    /** Returns the cluster's id together with the state of this queue, so that both are of one cluster. Changes nothing. */
    static OutboxReport report(FtqClient client, Label label) throws InterruptedException {
        try {
            return await(client.query(OutboxOps.OUTBOXES, new QueueCommand.Query.Outboxes(Optional.of(label), 0)));
        } catch (RejectedException e) {
            if (e.reason() == Reason.MALFORMED) {
                throw new IllegalStateException(
                        "this relay needs nodes of 0.11.0 or later; upgrade them, and run: ftq cluster upgrade", e);
            }
            throw e;
        }
    }

    /** Returns the state of the checkpoint's queue; empty if there is none. Changes nothing. */
    static Optional<OutboxReport.Entry> state(FtqClient client, Label label) throws InterruptedException {
        return report(client, label).checkpoints().stream().findFirst();
    }

    /** Creates the queue and its first checkpoint, unless they exist, and names their database. */
    static void open(FtqClient client, QueueCommand.OpenOutbox open) throws InterruptedException {
        await(client.create(open.checkpointQueue()));
        RelayAccess.statesOf(client).execute(open);
    }

    /** Reads the checkpoint of a queue whose state is known. */
    static Checkpoint read(FtqClient client, OutboxReport.Entry queue) throws InterruptedException {
        if (queue.state() != State.READY) {
            throw new IllegalStateException(
                    queue.state() == State.PAUSED
                            ? "the relays' queue is paused; run: ftq queue resume " + ShellWord.operands(queue.label())
                            : "queue '" + queue.label() + "' must hold one ready checkpoint; only relays may use it");
        }
        // The number was read first. If the body is of a later checkpoint, its rows were pushed too, and the next
        // replacement fails.
        return new Checkpoint(queue.queueId(), queue.number(), rowsIn(client, queue));
    }

    /** Returns the rows that the checkpoint lists, also in a paused queue. Changes nothing. */
    static List<RowKey> rowsIn(FtqClient client, OutboxReport.Entry queue) throws InterruptedException {
        byte[] body = await(client.top(QueueRef.of(queue.queueId())));
        if (!OutboxOps.isCheckpoint(body)) {
            throw new IllegalStateException("the item in queue '" + queue.label()
                    + "' is not a checkpoint of this version; upgrade the application, or if no relay wrote it, run: ftq outbox forget "
                    + ShellWord.operands(queue.label()));
        }
        List<RowKey> keys = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(body, 1, body.length - 1); in.hasRemaining(); ) {
            keys.add(new RowKey(in.getLong(), in.getLong()));
        }
        return keys;
    }

    /** Returns whether this is still the checkpoint in that queue. */
    boolean isIn(OutboxReport.Entry queue) {
        return queue.queueId() == queueId && queue.number() == number;
    }

    /**
     * Does the pushes and replaces this checkpoint, or does nothing. Its own rows must have been deleted, or be among {@code keys}.
     *
     * @throws RejectedException with {@link Reason#LEASE_LOST} if it is not the current one; with another reason if a push is refused
     */
    Checkpoint replace(FtqClient client, List<RowKey> keys, List<QueueCommand> pushes) throws InterruptedException {
        List<QueueCommand> steps = new ArrayList<>();
        steps.add(new QueueCommand.Take(List.of(QueueRef.of(queueId)), 1, OutboxOps.LEASE_MILLIS));
        steps.add(new QueueCommand.Acknowledge(new Lease(queueId, number, 1)));
        steps.add(push(keys));
        steps.addAll(pushes);
        await(client.transaction(steps));
        return new Checkpoint(queueId, number + 1, keys);
    }

    /**
     * Asks whether the cluster would refuse each of these commands, and stores none. Each comes before the acknowledgement of a
     * delivery that does not exist, so its transaction fails at the command or at that step. The requests are in flight together.
     */
    List<Optional<RejectedException>> refusalsOf(FtqClient client, List<QueueCommand> commands)
            throws InterruptedException {
        QueueCommand never = new QueueCommand.Acknowledge(new Lease(queueId, number, Integer.MAX_VALUE));
        List<CompletableFuture<?>> answers = new ArrayList<>();
        commands.forEach(command -> answers.add(client.transaction(List.of(command, never, push(List.of())))));
        List<Optional<RejectedException>> refusals = new ArrayList<>();
        for (CompletableFuture<?> answer : answers) {
            try {
                await(answer);
                throw new IllegalStateException("the cluster has accepted a lease that it never gave");
            } catch (RejectedException e) {
                refusals.add(Optional.of(e).filter(refusal -> refusal.reason() != Reason.LEASE_LOST));
            }
        }
        return refusals;
    }

    /** Replaces the current checkpoint with a copy. After a restore or an expired lease, it is not the one that {@link #replace} names. */
    void renew(FtqClient client) throws InterruptedException {
        QueueRef queue = QueueRef.of(queueId);
        LeasedItem item = await(
                        client.take(List.of(queue), 1, Duration.ofMillis(OutboxOps.LEASE_MILLIS), Duration.ZERO))
                .get(0);
        await(client.transaction(List.of(
                new QueueCommand.Acknowledge(item.lease()), new QueueCommand.Push(queue, List.of(item.item())))));
    }

    private QueueCommand push(List<RowKey> keys) {
        ByteBuffer out =
                ByteBuffer.allocate(1 + keys.size() * OutboxOps.ROW_BYTES).put(OutboxOps.CHECKPOINT_FORMAT);
        keys.forEach(key -> out.putLong(key.id()).putLong(key.token()));
        return new QueueCommand.Push(QueueRef.of(queueId), List.of(out.array()));
    }

    private static <T> T await(CompletableFuture<T> answer) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        }
    }
}
