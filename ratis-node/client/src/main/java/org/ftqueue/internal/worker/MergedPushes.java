package org.ftqueue.internal.worker;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.internal.wire.queue.QueueOps;

/** Fits the commands of a handler into one transaction. Thread-safe. */
public final class MergedPushes {
    /** So many commands fit a short transaction beside a checkpoint and a further one. */
    static final int MOST_UNMERGED = Transaction.MAX_OPERATIONS - 2;

    private MergedPushes() {}

    /** Returns the bytes that the commands take in a transaction. */
    static long bytesOf(List<QueueCommand> commands) {
        return commands.stream()
                .mapToLong(command -> (long) Integer.BYTES + QueueOps.encode(command).length)
                .sum();
    }

    /** Returns the commands, with neighbouring pushes of the same queue and options merged if they are many. That saves bytes. */
    public static List<QueueCommand> of(List<QueueCommand> commands) {
        if (commands.size() <= MOST_UNMERGED) {
            return commands;
        }
        List<QueueCommand> merged = new ArrayList<>();
        int next = 0;
        while (next < commands.size()) {
            QueueCommand command = commands.get(next++);
            if (command instanceof Push first) {
                List<byte[]> items = new ArrayList<>(first.items());
                Merge merge = Merge.of(first);
                while (next < commands.size() && commands.get(next) instanceof Push more && merge.accepts(more)) {
                    merge = merge.plus(more);
                    items.addAll(more.items());
                    next++;
                }
                command = new Push(first.queue(), items, first.options());
            }
            merged.add(command);
        }
        return merged;
    }

    /** Neighbouring pushes that go as one, and how many items and stored bytes they have. */
    record Merge(Push first, int items, long bytes) {
        static Merge of(Push push) {
            return new Merge(push, 0, 0).plus(push);
        }

        boolean accepts(Push more) {
            return first.options().key().isEmpty()
                    && first.options().unique().isEmpty()
                    && more.queue().equals(first.queue())
                    && more.options().equals(first.options())
                    && items + more.items().size() <= QueueCommand.MAX_BATCH
                    && plus(more).bytes <= QueueCommand.MAX_BATCH_BYTES;
        }

        Merge plus(Push more) {
            long all = bytes
                    + (long) more.items().size() * more.options().attributes().storedBytes();
            for (byte[] item : more.items()) {
                all += item.length;
            }
            return new Merge(first, items + more.items().size(), all);
        }
    }

    /** Throws {@link IllegalArgumentException} if the request is too large to be sent. Returns its bytes. */
    static int requireSendable(QueueCommand request) {
        int bytes = QueueOps.encode(request).length;
        if (bytes > Envelope.MAX_COMMAND_BYTES) {
            throw new IllegalArgumentException("the pushes of one job have at most 1 MiB, not " + bytes
                    + " bytes; use checkpoints, or save more often");
        }
        return bytes;
    }
}
