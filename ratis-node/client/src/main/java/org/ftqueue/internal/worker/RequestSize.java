package org.ftqueue.internal.worker;

import java.util.List;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.internal.worker.MergedPushes.Merge;
import org.jspecify.annotations.Nullable;

/**
 * The size of a handler's commands in the request that {@link MergedPushes#of} makes of them. Python's {@code _request_size.py} has the
 * same limits. Immutable.
 *
 * @param pushes after merging
 * @param last   what the next push may be merged into
 */
record RequestSize(
        int commands,
        int pushes,
        int others,
        long plainBytes,
        long mergedBytes,
        @Nullable Merge last) {
    static final RequestSize EMPTY = new RequestSize(0, 0, 0, 0, 0, null);

    /** The head of the transaction and an acknowledgement take the rest. */
    private static final int MOST_BYTES = Envelope.MAX_COMMAND_BYTES - 32;

    RequestSize plus(QueueCommand command) {
        long bytes = MergedPushes.bytesOf(List.of(command));
        long plain = plainBytes + bytes;
        if (!(command instanceof Push push)) {
            return new RequestSize(commands + 1, pushes, others + 1, plain, mergedBytes + bytes, null);
        } else if (last == null || !last.accepts(push)) {
            return new RequestSize(commands + 1, pushes + 1, others, plain, mergedBytes + bytes, Merge.of(push));
        }
        long items = push.items().stream()
                .mapToLong(item -> (long) Integer.BYTES + item.length)
                .sum();
        return new RequestSize(commands + 1, pushes, others, plain, mergedBytes + items, last.plus(push));
    }

    /** Throws {@link IllegalArgumentException} unless one request can carry them beside a result of so many bytes. */
    void requireFits(int resultBytes) {
        String limit;
        if (pushes > Transaction.MAX_PUSHES) {
            limit = "10,000 pushes";
        } else if (others > MergedPushes.MOST_UNMERGED) {
            limit = MergedPushes.MOST_UNMERGED + " commands for batches";
        } else if (resultBytes + (commands > MergedPushes.MOST_UNMERGED ? mergedBytes : plainBytes) > MOST_BYTES) {
            limit = "1 MiB of pushes, with their options and its result";
        } else {
            return;
        }
        throw new IllegalArgumentException(
                "a run holds at most " + limit + "; store each part of them with a checkpoint or a step");
    }
}
