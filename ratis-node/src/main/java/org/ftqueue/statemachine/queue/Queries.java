package org.ftqueue.statemachine.queue;

import java.util.List;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Right;
import org.ftqueue.wire.queue.QueueOps;
import org.ftqueue.wire.queue.QueueReplies;

/** Handles the queries about queues. Listings need no right: they omit the queues that the caller may not read. */
final class Queries {
    private final QueueTable queues;
    private final Traffic traffic;

    Queries(QueueTable queues, Traffic traffic) {
        this.queues = queues;
        this.traffic = traffic;
    }

    List<Handler<?>> handlers() {
        return List.of(
                new Handler<>(
                        QueueOps.ID,
                        (access, id) -> access.needsAny(QueueRef.of(id.label())),
                        (call, id) -> id(id.label())),
                new Handler<>(
                        QueueOps.SIZE,
                        (access, size) -> access.needsTakeOrRead(size.queue()),
                        (call, size) -> size(size.queue())),
                new Handler<>(
                        QueueOps.DETAILS, (access, show) -> access.needs(Right.READ, show.queue()), this::details),
                new Handler<>(QueueOps.LIST, (access, list) -> null, this::list),
                new Handler<>(QueueOps.LIST_DETAILS, (access, list) -> null, this::listDetails),
                new Handler<>(
                        QueueOps.LIMITS,
                        (access, limits) -> null,
                        (call, limits) -> new Result.Bytes(QueueReplies.limitsReply(queues.limits()))));
    }

    private Result id(Label label) {
        Queue queue = queues.read(QueueRef.of(label));
        return Result.number(queue == null ? -1 : queue.id());
    }

    private Result size(QueueRef ref) {
        Queue queue = queues.read(ref);
        return queue == null ? Result.noSuchQueue(ref) : Result.number(queue.readyCount());
    }

    /** Is evaluated later, and so stays out of the digest: it has this node's rates, on which replicas do not agree. */
    private Result details(Handler.Call call, Query.Details show) {
        QueueListing listing = listing(call);
        Queue queue = queues.read(show.queue());
        return queue == null
                ? Result.noSuchQueue(show.queue())
                : new Result.Later(() -> QueueReplies.details(listing.details(queue)));
    }

    private Result list(Handler.Call call, Query.ListQueues list) {
        QueueListing listing = listing(call);
        return new Result.Later(() -> QueueReplies.page(listing.page(list)));
    }

    private Result listDetails(Handler.Call call, Query.ListDetails list) {
        QueueListing listing = listing(call);
        return new Result.Later(() -> QueueReplies.page(listing.detailsPage(list.queues())));
    }

    private QueueListing listing(Handler.Call call) {
        return queues.listing(call.stampNanos(), traffic, call.caller());
    }
}
