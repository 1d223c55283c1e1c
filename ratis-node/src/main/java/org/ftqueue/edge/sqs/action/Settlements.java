package org.ftqueue.edge.sqs.action;

import static org.ftqueue.edge.sqs.action.SqsError.INVALID_RECEIPT_HANDLE;

import java.util.HexFormat;
import java.util.Map;
import java.util.function.Function;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.SqsCommands.Change;
import org.ftqueue.api.SqsCommands.SqsSettle;
import org.ftqueue.api.SqsReplies.Status;
import org.ftqueue.wire.queue.SqsOps;

/** {@code DeleteMessage} and {@code ChangeMessageVisibility}, their batches, and the receipt handles that they take. */
final class Settlements {
    private static final int EPOCH_DIGITS = 16;

    private Settlements() {}

    /** Returns a receipt handle, which every node accepts. */
    static String handle(long epoch, Lease lease) {
        return HexFormat.of().toHexDigits(epoch) + "-" + lease;
    }

    /** As in SQS, a delete with an outdated handle succeeds and changes nothing. */
    static Entries<?, ?> deletes(Call call) {
        return of(call, entry -> change(entry, Change.DELETE), Status.DONE);
    }

    static Entries<?, ?> changesOfVisibility(Call call) {
        return of(
                call,
                entry -> {
                    entry.required("VisibilityTimeout");
                    return change(
                            entry,
                            entry.number("VisibilityTimeout", 0, SqsCommands.MAX_VISIBILITY_SECONDS)
                                    .orElseThrow());
                },
                Status.LEASE_LOST);
    }

    private static Entries<Change, Status> of(Call call, Function<Parameters, Change> parse, Status ifLost) {
        Label queue = call.queue();
        return new Entries<>(
                parse, changes -> call.submit(SqsOps.SETTLE, new SqsSettle(queue, "", changes)), (change, status) -> {
                    Entries.requireDone(status == Status.LEASE_LOST ? ifLost : status);
                    return Map.of();
                });
    }

    private static Change change(Parameters entry, int seconds) {
        String handle = entry.required("ReceiptHandle");
        try {
            if (handle.indexOf('-') == EPOCH_DIGITS) {
                return new Change(
                        HexFormat.fromHexDigitsToLong(handle, 0, EPOCH_DIGITS),
                        Lease.parse(handle.substring(EPOCH_DIGITS + 1)),
                        seconds);
            }
        } catch (IllegalArgumentException malformed) {
            // Every wrong form gets the same message.
        }
        throw INVALID_RECEIPT_HANDLE.because(
                Parameters.quote(handle) + " is not a receipt handle; use the one that ReceiveMessage returned");
    }
}
