package org.ftqueue.edge.sqs.action;

import static org.ftqueue.edge.sqs.action.SqsError.INVALID_RECEIPT_HANDLE;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.SqsCommands.Change;
import org.ftqueue.api.SqsCommands.Handle;
import org.ftqueue.api.SqsCommands.SqsDelete;
import org.ftqueue.api.SqsCommands.SqsSettle;
import org.ftqueue.internal.queue.SqsReplies.Delivery;
import org.ftqueue.internal.queue.SqsReplies.Status;
import org.ftqueue.internal.wire.queue.SqsOps;

/** {@code DeleteMessage} and {@code ChangeMessageVisibility}, their batches, and the receipt handles that they take. */
final class Settlements {
    private static final int EPOCH_DIGITS = 16;
    private static final String BEFORE_ID = "_";

    private Settlements() {}

    /** Returns a receipt handle, which every node accepts. */
    static String handle(long epoch, Delivery delivery) {
        return HexFormat.of().toHexDigits(epoch) + "-" + delivery.lease()
                + (delivery.moved() ? BEFORE_ID + delivery.item().id() : "");
    }

    /** A delete succeeds only if its message is gone afterwards. */
    static Entries<?, ?> deletes(Call call) {
        Label queue = call.queue();
        return new Entries<Handle, Status>(
                Settlements::parse, handles -> delete(call, queue, handles), (handle, status) -> {
                    if (status == Status.LEASE_LOST) {
                        throw SqsError.INVALID_PARAMETER.because(
                                "the receipt handle has expired, and the message was not deleted; raise the visibility timeout");
                    }
                    return answer(status);
                });
    }

    /** Only handles whose lease has ended need the second command, which looks for their messages. */
    private static CompletableFuture<List<Status>> delete(Call call, Label queue, List<Handle> handles) {
        List<Change> changes = handles.stream()
                .map(handle -> new Change(handle.epoch(), handle.lease(), Change.DELETE))
                .toList();
        return settle(call, queue, changes).thenCompose(statuses -> {
            List<Handle> late = IntStream.range(0, handles.size())
                    .filter(i -> statuses.get(i) == Status.LEASE_LOST)
                    .mapToObj(handles::get)
                    .toList();
            if (late.isEmpty()) {
                return CompletableFuture.completedFuture(statuses);
            }
            return call.submit(SqsOps.DELETE, new SqsDelete(queue, late))
                    .thenApply(ofLate -> replaceLost(statuses, ofLate.iterator()));
        });
    }

    private static List<Status> replaceLost(List<Status> statuses, Iterator<Status> replacements) {
        List<Status> replaced = new ArrayList<>(statuses);
        replaced.replaceAll(status -> status == Status.LEASE_LOST ? replacements.next() : status);
        return replaced;
    }

    static Entries<?, ?> changesOfVisibility(Call call) {
        Label queue = call.queue();
        return new Entries<Change, Status>(
                Settlements::change, changes -> settle(call, queue, changes), (change, status) -> answer(status));
    }

    private static CompletableFuture<List<Status>> settle(Call call, Label queue, List<Change> changes) {
        return call.submit(SqsOps.SETTLE, new SqsSettle(queue, "", changes));
    }

    private static Map<String, Object> answer(Status status) {
        Entries.requireDone(status);
        return Map.of();
    }

    private static Change change(Parameters entry) {
        entry.required("VisibilityTimeout");
        int seconds = entry.number("VisibilityTimeout", 0, SqsCommands.MAX_LONG_VISIBILITY_SECONDS)
                .orElseThrow();
        Handle handle = parse(entry);
        return new Change(handle.epoch(), handle.lease(), seconds);
    }

    private static Handle parse(Parameters entry) {
        String handle = entry.required("ReceiptHandle");
        try {
            if (handle.indexOf('-') == EPOCH_DIGITS) {
                String[] leaseAndId = handle.substring(EPOCH_DIGITS + 1).split(BEFORE_ID, 2);
                return new Handle(
                        HexFormat.fromHexDigitsToLong(handle, 0, EPOCH_DIGITS),
                        Lease.parse(leaseAndId[0]),
                        leaseAndId.length == 1 ? Optional.empty() : Optional.of(ItemId.parse(leaseAndId[1])));
            }
        } catch (IllegalArgumentException malformed) {
            // Every wrong form gets the same message.
        }
        throw INVALID_RECEIPT_HANDLE.because(
                Parameters.quote(handle) + " is not a receipt handle; use the one that ReceiveMessage returned");
    }
}
