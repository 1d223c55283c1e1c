package org.ftqueue.api;

import static org.ftqueue.api.QueueCommand.AcknowledgeWith.MAX_RESULT_BYTES;
import static org.ftqueue.api.QueueCommand.MAX_BATCH;
import static org.ftqueue.api.QueueCommand.MAX_BATCH_BYTES;
import static org.ftqueue.api.QueueCommand.MAX_IDS;
import static org.ftqueue.api.QueueCommand.Transaction.MAX_OPERATIONS;
import static org.ftqueue.api.QueueCommand.Transaction.MAX_PUSHES;

import java.util.List;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.QueueCommand.CloseBatch;
import org.ftqueue.api.QueueCommand.OpenBatch;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.PushForIds;
import org.ftqueue.api.QueueCommand.Settlement;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.TakeItems;

/** The longer checks of the records in {@link QueueCommand}. Each throws {@link IllegalArgumentException}. */
final class CommandBounds {

    private CommandBounds() {}

    static void checkPush(List<byte[]> items, PushOptions options) {
        long bytes = 0;
        for (int i = 0; i < items.size(); i++) {
            bytes += items.get(i).length;
        }
        if (items.isEmpty() || items.size() > MAX_BATCH || bytes > MAX_BATCH_BYTES) {
            throw new IllegalArgumentException("one push carries 1 to " + MAX_BATCH + " items and at most "
                    + MAX_BATCH_BYTES + " bytes, not " + items.size() + " items of " + bytes + " bytes");
        }
        if (items.size() > 1 && options.unique().isPresent()) {
            throw new IllegalArgumentException("a push with a unique key carries one item, not " + items.size());
        }
        long withAttributes = bytes + (long) items.size() * options.attributes().storedBytes();
        if (withAttributes > MAX_BATCH_BYTES + Attributes.MAX_STORED_BYTES) {
            throw new IllegalArgumentException("each item of a push stores the attributes, so these " + items.size()
                    + " items take " + withAttributes + " bytes of at most "
                    + (MAX_BATCH_BYTES + Attributes.MAX_STORED_BYTES) + "; push fewer at once");
        }
    }

    static void checkTransaction(List<QueueCommand> operations) {
        if (operations.isEmpty() || operations.size() > MAX_OPERATIONS) {
            checkCounts(operations);
        }
        for (QueueCommand operation : operations) {
            if (!(operation instanceof Push
                    || operation instanceof PushForIds
                    || operation instanceof TakeItems
                    || operation instanceof Pop
                    || operation instanceof Take
                    || operation instanceof OpenBatch
                    || operation instanceof CloseBatch
                    || (operation instanceof JobCommand.SendOnce guard && guard.steps() > 0)
                    || operation instanceof Settlement)) {
                // Sessions remember this text, so it must equal that of earlier versions.
                throw new IllegalArgumentException(
                        "a transaction is made of pushes, pops, takes, acks, releases, extensions and rejections");
            }
        }
    }

    private static void checkCounts(List<QueueCommand> operations) {
        long pushes = operations.stream()
                .filter(operation -> operation instanceof Push || operation instanceof PushForIds)
                .count();
        long others = operations.size() - pushes;
        if (operations.isEmpty() || pushes > MAX_PUSHES || others > MAX_OPERATIONS) {
            throw new IllegalArgumentException("a transaction has at least one operation, and at most " + MAX_PUSHES
                    + " pushes and " + MAX_OPERATIONS + " others, not " + pushes + " and " + others);
        }
    }

    static void checkResult(byte[] result) {
        if (result.length > MAX_RESULT_BYTES) {
            throw new IllegalArgumentException("a result has at most " + MAX_RESULT_BYTES + " bytes, not "
                    + result.length + "; push a larger one to a queue");
        }
    }

    static <T> List<T> checked(List<T> ids) {
        if (ids.isEmpty() || ids.size() > MAX_IDS) {
            throw new IllegalArgumentException("one command names 1 to " + MAX_IDS + " items, not " + ids.size());
        }
        return List.copyOf(ids);
    }

    static void checkRepair(Repair.Action action, List<Repair.Target> jobs) {
        long bytes = checked(jobs).stream().mapToLong(job -> job.body().length).sum();
        long allowedBytes = action.deletes() ? 0 : MAX_BATCH_BYTES - (jobs.size() - 1L) * Repair.Target.HEAD_BYTES;
        if (bytes > allowedBytes) {
            throw new IllegalArgumentException(
                    "the bodies of this repair have " + bytes + " bytes, and the limit is " + allowedBytes);
        }
    }
}
