package org.ftqueue.statemachine.queue.command;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Move;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.state.Departure;
import org.ftqueue.statemachine.queue.state.Heads;
import org.ftqueue.statemachine.queue.state.NextItem;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/** Handles the operations on the first ready items of a queue that leave no lease: pop, move and top. */
public final class Pops {
    private final QueueTable queues;
    private final Pushes pushes;
    private final Heads heads;

    public Pops(QueueTable queues, Pushes pushes, Heads heads) {
        this.heads = heads;
        this.queues = queues;
        this.pushes = pushes;
    }

    public List<Handler<?>> handlers() {
        return List.of(
                new Handler<>(
                        QueueOps.POP,
                        (access, pop) -> access.needs(Right.TAKE, pop.queue()),
                        (call, pop) -> pop(call.stampNanos(), pop)),
                new Handler<>(
                        QueueOps.MOVE,
                        (access, move) -> QueueAccess.both(
                                access.needs(Right.TAKE, move.from()), access.needs(Right.PUSH, move.to())),
                        (call, move) -> move(call.stampNanos(), move)),
                new Handler<>(
                        QueueOps.TOP, (access, top) -> access.needs(Right.READ, top.queue()), (call, top) -> top(top)));
    }

    private Result pop(long stampNanos, Pop pop) {
        Queue queue = queues.write(pop.queue());
        if (queue == null) {
            return Result.noSuchQueue(pop.queue());
        }
        if (!queue.delivers(stampNanos)) {
            return Result.nothingDelivered(queue, stampNanos, empty(queue));
        }
        int count = (int)
                Math.min(pop.count(), queue.pace().allowed(queue.settings().rate(), stampNanos));
        Result refusal = refusal(queue, count, pop.intOnly());
        if (refusal != null) {
            return refusal;
        }
        return new Result.Items(
                pop.count() == 1 ? List.of(queue.pop(stampNanos)) : removeFirst(queue, stampNanos, pop, count));
    }

    private Result top(Query.Top top) {
        QueueView queue = queues.read(top.queue());
        if (queue == null) {
            return Result.noSuchQueue(top.queue());
        }
        Result refusal = refusal(queue, 1, top.intOnly());
        return refusal == null ? new Result.Items(List.of(queue.top())) : refusal;
    }

    /** Returns null if the queue has a ready item, and its first {@code count} are in the heap and of the kind that was asked for. */
    private @Nullable Result refusal(QueueView queue, int count, boolean intOnly) {
        if (!NextItem.exists(queue)) {
            return Result.emptyBecause(NextItem.groupObstacle(queue), empty(queue));
        }
        Result onDisk = Result.unlessInHeap(queues.wants(), queue, count);
        if (onDisk != null) {
            return onDisk;
        }
        return intOnly && !queue.firstAreInts(Math.min(count, queue.readyCount()), Heads.MOST_STEPS)
                ? notAnInt(queue)
                : null;
    }

    public static Result notAnInt(QueueView queue) {
        return new Result.Rejected(
                Reason.NOT_AN_INT, "an item of queue '" + queue.label() + "' is not an int; it stays in the queue");
    }

    private static Result empty(QueueView queue) {
        return new Result.Rejected(Reason.QUEUE_EMPTY, "queue '" + queue.label() + "' is empty");
    }

    /** Removes ready items up to the count of the pop, as many as one reply carries: at least one if there is one. */
    private List<Body> removeFirst(Queue queue, long stampNanos, Pop pop, int count) {
        List<Body> items = new ArrayList<>(Math.min(pop.count(), 16));
        long bytes = 0;
        while (items.size() < pop.count() && queue.delivers(stampNanos) && queue.firstIsInHeap()) {
            bytes += queue.top().length();
            if (!items.isEmpty()
                    && (bytes > QueueCommand.MAX_BATCH_BYTES
                            || (pop.intOnly() && !queue.top().isInt()))) {
                break;
            }
            items.add(queue.pop(stampNanos));
            heads.advance(queue);
        }
        queues.wants().served(queue, count, items.size());
        return items;
    }

    private Result move(long stampNanos, Move move) {
        QueueView from = queues.read(move.from());
        QueueView to = queues.read(move.to());
        if (from == null || to == null) {
            return Result.noSuchQueue(from == null ? move.from() : move.to());
        }
        if (from.id() == to.id()) {
            return new Result.Rejected(Reason.MALFORMED, "queue '" + from.label() + "' cannot be moved to its own end");
        }
        if (NextItem.isSearched(from)) {
            // An answer of 0 would say that all was moved.
            return Result.emptyBecause(NextItem.groupObstacle(from), empty(from));
        }
        Result onDisk = NextItem.exists(from) ? Result.unlessInHeap(queues.wants(), from, move.count()) : null;
        if (onDisk != null) {
            return onDisk;
        }
        return queues.allOrNothing(Result::isRejected, () -> {
            List<StoredItem> items = moveOut(queues.write(from), move.count());
            Result refusal = items.isEmpty() ? null : pushes.append(queues.write(to), stampNanos, items);
            return refusal == null ? Result.number(items.size()) : refusal;
        });
    }

    /** As {@link #removeFirst}, also from a paused queue. From level 3 on the items keep their records. */
    private List<StoredItem> moveOut(Queue queue, int wanted) {
        List<StoredItem> items = new ArrayList<>(Math.min(wanted, 16));
        long bytes = 0;
        while (items.size() < wanted && NextItem.exists(queue) && queue.firstIsInHeap()) {
            StoredItem item = queue.firstReady();
            bytes += item.body().length();
            if (!items.isEmpty() && bytes > QueueCommand.MAX_BATCH_BYTES) {
                break;
            }
            items.add(
                    queues.follows(LevelRule.ITEM_RECORDS)
                            ? item.with(item.extras().moved(queue.idOf(item), false))
                            : item);
            queue.remove(item, Departure.MOVED);
            heads.advance(queue);
        }
        queues.wants().served(queue, wanted, items.size());
        return items;
    }
}
