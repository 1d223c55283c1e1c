package org.ftqueue.statemachine.queue.command;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Move;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.statemachine.queue.delivery.DeliveryCursor;
import org.ftqueue.statemachine.queue.delivery.Next;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.state.Departure;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Handles the operations on the first ready items of a queue that leave no lease: pop, move and top. */
public final class Pops {
    private final QueueTable queues;
    private final Pushes pushes;
    private final DeliveryCursor cursor;

    public Pops(QueueTable queues, Pushes pushes, DeliveryCursor cursor) {
        this.cursor = cursor;
        this.queues = queues;
        this.pushes = pushes;
    }

    public List<Handler<?>> handlers() {
        return List.of(
                new Handler<>(
                        DeliveryOps.POP,
                        (access, pop) -> access.needs(Right.TAKE, pop.queue()),
                        (call, pop) -> pop(call.stampNanos(), pop)),
                new Handler<>(
                        ItemOps.MOVE,
                        (access, move) -> QueueAccess.both(
                                access.needs(Right.TAKE, move.from()), access.needs(Right.PUSH, move.to())),
                        (call, move) -> move(call.stampNanos(), move)),
                new Handler<>(
                        DeliveryOps.TOP,
                        (access, top) -> access.needsReadIfCreated(top.queue()),
                        (call, top) -> top(top)));
    }

    private Result pop(long stampNanos, Pop pop) {
        Queue queue = queues.write(pop.queue());
        if (queue == null) {
            return Result.noSuchQueue(pop.queue());
        }
        Next next = ReadyItems.next(queue, stampNanos);
        if (!next.delivers()) {
            return Result.noItem(next, queue);
        }
        int count = (int) Math.min(pop.count(), ReadyItems.allowedByRate(queue, stampNanos));
        next = cursor.open(queue, count);
        if (next != Next.ITEM) {
            return Result.noItem(next, queue);
        } else if (pop.intOnly() && !cursor.nextAreInts(queue, Math.min(count, queue.readyCount()), stampNanos)) {
            return notAnInt(queue);
        }
        return new Result.Items(
                pop.count() == 1 ? List.of(cursor.pop(queue, stampNanos)) : removeFirst(queue, stampNanos, pop, count));
    }

    private Result top(Query.Top top) {
        QueueView queue = queues.read(top.queue());
        if (queue == null) {
            return Result.noSuchQueue(top.queue());
        }
        Next next = cursor.open(queue, 1);
        return next == Next.ITEM ? answer(top, queue, ReadyItems.firstContent(queue)) : Result.noItem(next, queue);
    }

    /** Returns the result of a top that has found this body. */
    public static Result answer(Query.Top top, QueueView queue, Body body) {
        return top.intOnly() && !body.isInt() ? notAnInt(queue) : new Result.Items(List.of(body));
    }

    private static Result notAnInt(QueueView queue) {
        return new Result.Rejected(
                Reason.NOT_AN_INT, "an item of queue '" + queue.label() + "' is not an int; it stays in the queue");
    }

    /** Removes ready items up to the count of the pop, as many as one reply carries: at least one if there is one. */
    private List<Body> removeFirst(Queue queue, long stampNanos, Pop pop, int count) {
        List<Body> items = new ArrayList<>(Math.min(pop.count(), 16));
        long bytes = 0;
        while (items.size() < pop.count() && ReadyItems.next(queue, stampNanos) == Next.ITEM) {
            Body body = ReadyItems.firstContent(queue);
            bytes += body.length();
            if (!items.isEmpty() && (bytes > QueueCommand.MAX_BATCH_BYTES || (pop.intOnly() && !body.isInt()))) {
                break;
            }
            items.add(cursor.pop(queue, stampNanos));
            cursor.advance(queue);
        }
        cursor.close(queue, count, items.size());
        return items;
    }

    private Result move(long stampNanos, Move move) {
        QueueView from = queues.read(move.from());
        QueueView to = queues.read(move.to());
        if (from == null || to == null) {
            return Result.noSuchQueue(from == null ? move.from() : move.to());
        }
        if (from.id() == to.id()) {
            return toItself(from);
        }
        Next next = cursor.openOldest(from, move.count());
        if (next != Next.ITEM && next != Next.EMPTY && next != Next.HELD_BACK) {
            // An answer of 0 would say that all was moved.
            return Result.noItem(next, from);
        }
        return queues.allOrNothing(Result::isRejected, () -> {
            List<StoredItem> items = moveOut(queues.write(from), move.count());
            Result refusal =
                    items.isEmpty() ? null : pushes.move(queues.write(from), queues.write(to), stampNanos, items);
            return refusal == null ? Result.number(items.size()) : refusal;
        });
    }

    static Result toItself(QueueView queue) {
        return new Result.Rejected(Reason.MALFORMED, "queue '" + queue.label() + "' cannot be moved to its own end");
    }

    /** As {@link #removeFirst}, also from a paused queue. */
    private List<StoredItem> moveOut(Queue queue, int wanted) {
        List<StoredItem> items = new ArrayList<>(Math.min(wanted, 16));
        long bytes = 0;
        while (items.size() < wanted && ReadyItems.peekOldest(queue) == Next.ITEM) {
            StoredItem item = ReadyItems.oldest(queue);
            bytes += item.body().length();
            if (!items.isEmpty() && bytes > QueueCommand.MAX_BATCH_BYTES) {
                break;
            }
            items.add(item);
            queue.remove(item, Departure.MOVED);
            cursor.advance(queue);
        }
        cursor.closeOldest(queue, wanted, items.size());
        return items;
    }
}
