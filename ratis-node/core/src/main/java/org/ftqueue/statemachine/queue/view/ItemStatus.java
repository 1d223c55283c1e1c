package org.ftqueue.statemachine.queue.view;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.Right;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.report.RejectionHints;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.command.DeadLetters;
import org.ftqueue.statemachine.queue.command.Handler;
import org.ftqueue.statemachine.queue.command.ItemReply;
import org.ftqueue.statemachine.queue.command.Result;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Finds one item in a frozen queue, among its dead letters or among its done items. It is made while applying, and used once. */
final class ItemStatus {
    private final ItemId id;
    private final QueueView queue;
    private final @Nullable QueueView deadLetters;
    private final @Nullable QueueView done;
    private final Permissions caller;
    private final ItemStore store;
    private final ColdReader reader;
    private final ItemReply reply;

    /** Whether the id is from before a restore, and its queue is unknown: that may have been destroyed, or lost in the restore. */
    private final boolean mayBeLost;

    private ItemStatus(
            QueueTable queues, QueueView queue, ItemId id, Handler.Call call, ItemStore store, ColdReader reader) {
        this.id = id;
        this.mayBeLost =
                queues.read(id.queueId()) == null && id.era() != queues.idEra().tag();
        this.queue = queue;
        this.deadLetters = DeadLetters.of(queue, label -> queues.read(QueueRef.of(label)));
        this.done = queues.read(-queue.id());
        this.caller = call.caller();
        this.store = store;
        this.reader = reader;
        this.reply = new ItemReply(queues, call.stampNanos(), Item.MAX_BYTES);
    }

    /** Answers the query. It reads one block of a chunk, so it is not paced as a listing is. */
    static Result of(QueueTable queues, Query.Status query, Handler.Call call, ItemStore store, ColdReader reader) {
        queues.freezeWithDone();
        QueueView queue = queues.read(query.queue());
        if (queue == null) {
            return withoutQueue(queues, query, reader);
        } else if (!queues.mayHaveGiven(query.id())) {
            return new Result.Rejected(
                    Reason.NO_SUCH_ITEM,
                    "this cluster has never given the id " + query.id()
                            + (queues.idEra().tag() == 0 ? "" : ", or a restore has lost it")
                            + "; 'ftq queue items' lists ids");
        }
        ItemStatus status = new ItemStatus(queues, queue, query.id(), call, store, reader);
        Optional<QueueView> known =
                status.places().filter(place -> place.find(query.id()) != null).findFirst();
        MovedItems moved = known.filter(place -> place.holdsDone() || place.id() == queue.id())
                        .isPresent()
                ? MovedItems.NONE
                : MovedItems.of(queues);
        return new Result.Later(() -> status.search(known.isPresent() ? known.stream() : status.places(), moved));
    }

    /** A queue can be destroyed after its items were moved. */
    private static Result withoutQueue(QueueTable queues, Query.Status query, ColdReader reader) {
        Result.Rejected missing = Result.noSuchQueue(query.queue());
        if (!queues.follows(LevelRule.STATUS_REPORTS_MOVE)) {
            return missing;
        }
        MovedItems moved = MovedItems.of(queues);
        return new Result.Later(() -> {
            throw moved.explain(missing, query.id(), reader);
        });
    }

    /** The queue itself is last: only there a chunk may be read in vain. */
    private Stream<QueueView> places() {
        return Stream.of(done, deadLetters, queue).filter(Objects::nonNull);
    }

    /** Returns the reply, or throws {@link RejectedException}. Any thread; it may wait for the disk. */
    private byte[] search(Stream<QueueView> places, MovedItems moved) {
        for (QueueView place : places.toList()) {
            StoredItem item = reader.find(place, id);
            if (item != null && add(place, item)) {
                return reply.result(new byte[0]).encode(store);
            }
        }
        Result.Rejected gone = new Result.Rejected(
                Reason.ITEM_GONE,
                "item " + id + " is no longer kept in queue '" + queue.label()
                        + "': it is done, " + (queue.ledger().outcomes(0).cancelled() > 0 ? "cancelled, " : "")
                        + "deleted or in another queue"
                        + (queue.settings().keepDoneMillis() == 0
                                ? "; with 'ftq queue set --keep-done', a queue keeps done items"
                                : ""));
        RejectedException refusal = moved.explain(gone, id, reader);
        if (mayBeLost
                && RejectionHints.withDetails(refusal.rejection()).detail().isEmpty()) {
            throw new RejectedException(
                    Reason.NO_SUCH_ITEM,
                    "this cluster does not know the id " + id + "; a restore may have lost the item");
        }
        throw refusal;
    }

    private boolean add(QueueView place, StoredItem item) {
        if (place.holdsDone()) {
            DoneItem kept = DoneItem.read(place, item, reader, store, reply.stampNanos());
            return kept != null && reply.addDone(queue, kept.item(), kept.note());
        }
        boolean dead = place.id() != queue.id();
        if (dead && !DeadLetters.belongsTo(queue, place, item)) {
            return false;
        } else if (!caller.has(Right.READ, place.label())) {
            throw new RejectedException(
                    Reason.ACCESS_DENIED,
                    "item " + id + " is a dead letter; "
                            + caller.needs("the right 'read' on queue '" + place.label() + "'"));
        }
        ItemState state = place.tracked().stateOf(item);
        return reply.add(new WireWriter(128), place, reader.withBody(item), state, dead ? ItemState.DEAD : state);
    }
}
