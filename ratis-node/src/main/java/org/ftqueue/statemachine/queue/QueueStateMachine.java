package org.ftqueue.statemachine.queue;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Level;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Create;
import org.ftqueue.api.QueueCommand.Destroy;
import org.ftqueue.api.QueueCommand.Move;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Purge;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.SetLimits;
import org.ftqueue.api.QueueCommand.SetOptions;
import org.ftqueue.api.QueueCommand.Settlement;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueOverview;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.wire.QueueCodec;
import org.ftqueue.wire.WireException;
import org.ftqueue.wire.WorkCodec;

/** Labelled FIFO queues. Ids are 1, 2, 3 … in order of creation and are never given twice. */
public final class QueueStateMachine implements StateMachine {
    private static final byte[] NOTHING = new byte[0];

    private final Changes changes;
    private final Traffic traffic;
    private final QueueTable queues = new QueueTable();
    private final Deliveries deliveries;
    private final Pushes pushes;

    /** Replicated time of the last entry. */
    private long nowNanos;

    /** Hears of changes that a client of this node may wait for. Not part of the state; must not touch it. */
    public interface Changes {
        void itemsArrived(int queueId);

        void queueDestroyed(int queueId);
    }

    public QueueStateMachine(Changes changes) {
        this(changes, Traffic.UNSEEN);
    }

    /** @param traffic what is shown of queues beside their state */
    public QueueStateMachine(Changes changes, Traffic traffic) {
        this.changes = changes;
        this.traffic = traffic;
        this.deliveries = new Deliveries(queues, changes);
        this.pushes = new Pushes(queues, deliveries, changes);
    }

    /** To be called when the level is raised, and before {@link #restore}. */
    public void setLevel(Level level) {
        boolean hadAges = queues.isAt(Level.SECOND);
        queues.setLevel(level);
        if (queues.isAt(Level.SECOND) && !hadAges) {
            queues.noteAges(nowNanos);
        }
    }

    /** Makes ready what was leased or delayed until now, and removes expired keys. */
    public void timePasses(long stampNanos) {
        nowNanos = stampNanos;
        deliveries.timePasses(stampNanos);
        pushes.timePasses(stampNanos);
    }

    /** The time at which the next item may become ready; the largest number if none does by itself. */
    public long nextDueNanos() {
        return deliveries.schedule().nextNanos();
    }

    /** Whether a lease, a delay or a key is waiting for replicated time to pass. */
    public boolean needsTime() {
        return nextDueNanos() != Schedule.NEVER || pushes.needsTime(nowNanos);
    }

    // ---- commands

    @Override
    public Outcome apply(Position at, long stampNanos, byte[] command) {
        return apply(at, stampNanos, command, Permissions.ALL);
    }

    /** Executes a command if its caller may do that. */
    public Outcome apply(Position at, long stampNanos, byte[] command, Permissions caller) {
        QueueCommand decoded;
        try {
            decoded = QueueCodec.decodeCommand(command);
        } catch (WireException e) {
            return Outcome.rejected(at, Reason.MALFORMED, e.getMessage());
        }
        Outcome refusal = caller == Permissions.ALL ? null : new QueueAccess(queues, at, caller).refusal(decoded);
        return refusal == null ? apply(at, stampNanos, decoded) : refusal;
    }

    /** Null if the caller may do that; bytes that are no command are refused elsewhere. */
    public Outcome refusal(Position at, byte[] command, Permissions caller) {
        try {
            return new QueueAccess(queues, at, caller).refusal(QueueCodec.decodeCommand(command));
        } catch (WireException malformed) {
            return null;
        }
    }

    private Outcome apply(Position at, long stampNanos, QueueCommand command) {
        if (command instanceof Push push) {
            return pushes.push(at, stampNanos, push);
        } else if (command instanceof Pop pop) {
            return pop(at, pop);
        } else if (command instanceof Take take) {
            return deliveries.take(at, stampNanos, take);
        } else if (command instanceof Settlement settlement) {
            return deliveries.settle(at, stampNanos, settlement);
        } else if (command instanceof Transaction transaction) {
            return transaction(at, stampNanos, transaction);
        } else if (command instanceof Create create) {
            return create(at, create.label());
        } else if (command instanceof Destroy destroy) {
            return destroy(at, destroy);
        } else if (command instanceof Purge purge) {
            return purge(at, purge);
        } else if (command instanceof Move move) {
            return move(at, stampNanos, move);
        } else if (command instanceof SetOptions set) {
            return setOptions(at, set);
        } else if (command instanceof SetLimits set) {
            queues.setLimits(set.limits());
            return new Outcome.Applied(at, NOTHING);
        }
        throw new IllegalStateException("no rule for " + command);
    }

    private Outcome create(Position at, Label label) {
        Queue existing = queues.read(QueueRef.of(label));
        if (existing != null) {
            return number(at, existing.id());
        }
        return queues.create(label, QueueOptions.DEFAULT)
                .map(queue -> number(at, queue.id()))
                .orElseGet(() -> Outcome.rejected(
                        at, Reason.LIMIT_EXCEEDED, "there are " + queues.size() + " queues, which is the limit"));
    }

    private Outcome destroy(Position at, Destroy destroy) {
        Queue queue = queues.read(destroy.queue());
        if (queue == null) {
            return noSuchQueue(at, destroy.queue());
        }
        long size = queue.itemCount();
        if (destroy.onlyIfEmpty() && size > 0) {
            return Outcome.rejected(
                    at, Reason.QUEUE_NOT_EMPTY, "queue '" + queue.label() + "' holds " + QueueTable.items(size));
        }
        queues.remove(queue);
        deliveries.schedule().remove(queue.id());
        pushes.keyEnds().remove(queue.id());
        changes.queueDestroyed(queue.id());
        return number(at, size);
    }

    private Outcome pop(Position at, Pop pop) {
        Queue queue = queues.write(pop.queue());
        if (queue == null) {
            return noSuchQueue(at, pop.queue());
        }
        if (queue.readyCount() == 0) {
            return empty(at, queue);
        }
        if (pop.intOnly()
                && !queue.firstItemsMatch(
                        Math.min(pop.count(), queue.readyCount()),
                        item -> Item.asInt(item).isPresent())) {
            return notAnInt(at, queue);
        }
        return new Outcome.Applied(
                at, pop.count() == 1 ? queue.popAsReply() : QueueCodec.itemsReply(pop(queue, pop.count())));
    }

    /** As many items from the head on as one answer carries, of so many wanted: at least one if there is one. */
    private static List<byte[]> pop(Queue queue, int wanted) {
        List<byte[]> items = new ArrayList<>(Math.min(wanted, 16));
        long bytes = 0;
        while (items.size() < wanted && queue.readyCount() > 0) {
            if (!items.isEmpty() && bytes + queue.firstLength() > QueueCommand.MAX_BATCH_BYTES) {
                break;
            }
            byte[] item = queue.pop();
            bytes += item.length;
            items.add(item);
        }
        return items;
    }

    private Outcome move(Position at, long stampNanos, Move move) {
        Queue from = queues.write(move.from());
        Queue to = queues.write(move.to());
        if (from == null || to == null) {
            return noSuchQueue(at, from == null ? move.from() : move.to());
        }
        if (from == to) {
            return Outcome.rejected(
                    at, Reason.MALFORMED, "queue '" + from.label() + "' cannot be moved to its own end");
        }
        QueueTable.Savepoint savepoint = queues.savepoint();
        List<byte[]> items = pop(queues.write(move.from()), move.count());
        if (items.isEmpty()) {
            queues.commit();
            return number(at, 0);
        }
        Outcome outcome = pushes.push(at, stampNanos, new Push(move.to(), items));
        return end(savepoint, outcome, number(at, items.size()));
    }

    /** All operations, or none and the answer of the first that was refused. */
    private Outcome transaction(Position at, long stampNanos, Transaction transaction) {
        QueueTable.Savepoint savepoint = queues.savepoint();
        List<byte[]> replies = new ArrayList<>();
        long bytes = 0;
        for (QueueCommand operation : transaction.operations()) {
            Outcome outcome = apply(at, stampNanos, operation);
            if (operation instanceof Take
                    && outcome instanceof Outcome.Rejected refusal
                    && refusal.reason() == Reason.QUEUE_EMPTY) {
                outcome = new Outcome.Applied(at, WorkCodec.leasedItems(List.of()));
            }
            if (outcome instanceof Outcome.Rejected refusal) {
                String which = "operation " + (replies.size() + 1) + " of "
                        + transaction.operations().size();
                return end(savepoint, Outcome.rejected(at, refusal.reason(), which + ": " + refusal.hint()), null);
            }
            byte[] reply = ((Outcome.Applied) outcome).reply();
            bytes += reply.length;
            if (bytes > Envelope.MAX_COMMAND_BYTES) {
                return end(
                        savepoint,
                        Outcome.rejected(
                                at,
                                Reason.TOO_LARGE,
                                "the transaction would take more than the " + QueueCommand.MAX_BATCH_BYTES
                                        + " bytes that one answer carries"),
                        null);
            }
            replies.add(reply);
        }
        queues.commit();
        return new Outcome.Applied(at, WorkCodec.replies(replies));
    }

    /** Keeps the changes if the outcome is no refusal, and answers what is to be said then. */
    private Outcome end(QueueTable.Savepoint savepoint, Outcome outcome, Outcome applied) {
        if (outcome instanceof Outcome.Rejected) {
            queues.rollBack(savepoint);
            return outcome;
        }
        queues.commit();
        return applied;
    }

    private Outcome purge(Position at, Purge purge) {
        Queue queue = queues.read(purge.queue());
        if (queue == null) {
            return noSuchQueue(at, purge.queue());
        }
        long size = queue.itemCount();
        queues.purge(queue);
        return number(at, size);
    }

    private Outcome setOptions(Position at, SetOptions set) {
        Queue queue = queues.write(set.queue());
        if (queue == null) {
            return noSuchQueue(at, set.queue());
        }
        queue.setOptions(set.options());
        return new Outcome.Applied(at, NOTHING);
    }

    // ---- queries

    /** Returns whether a take would now get only items that have a record already. Changes nothing. */
    public boolean needsNoNewRecords(Take take) {
        for (QueueRef ref : take.queues()) {
            Queue queue = queues.read(ref);
            if (queue != null && queue.readyCount() > 0) {
                return queue.firstAreTracked(take.count());
            }
        }
        return true;
    }

    @Override
    public Reading read(Position at, byte[] query) {
        return read(at, query, Permissions.ALL);
    }

    /** Answers a query if its caller may ask it; listings have what the caller may read. */
    public Reading read(Position at, byte[] query, Permissions caller) {
        Query decoded;
        try {
            decoded = QueueCodec.decodeQuery(query);
        } catch (WireException e) {
            return new Reading.Now(Outcome.rejected(at, Reason.MALFORMED, e.getMessage()));
        }
        Outcome refusal = caller == Permissions.ALL ? null : new QueueAccess(queues, at, caller).refusal(decoded);
        if (refusal != null) {
            return new Reading.Now(refusal);
        }
        if (decoded instanceof Query.ListQueues list) {
            QueueListing listing = queues.listing(nowNanos, traffic, caller);
            return new Reading.Later(() -> new Outcome.Applied(at, QueueCodec.page(listing.page(list))));
        } else if (decoded instanceof Query.ListDetails list) {
            QueueListing listing = queues.listing(nowNanos, traffic, caller);
            return new Reading.Later(() -> new Outcome.Applied(at, WorkCodec.page(listing.detailsPage(list.queues()))));
        } else if (decoded instanceof Query.Details details) {
            return details(at, details.queue());
        }
        return new Reading.Now(readNow(at, decoded));
    }

    /** Evaluated later: it tells more than the state, on which alone replicas agree. */
    private Reading details(Position at, QueueRef ref) {
        QueueListing listing = queues.listing(nowNanos, traffic);
        Queue queue = queues.read(ref);
        return queue == null
                ? new Reading.Now(noSuchQueue(at, ref))
                : new Reading.Later(() -> new Outcome.Applied(at, WorkCodec.details(listing.details(queue))));
    }

    private Outcome readNow(Position at, Query query) {
        if (query instanceof Query.Id id) {
            Queue queue = queues.read(QueueRef.of(id.label()));
            return number(at, queue == null ? -1 : queue.id());
        } else if (query instanceof Query.Limits) {
            return new Outcome.Applied(at, QueueCodec.limitsReply(queues.limits()));
        } else if (query instanceof Query.Size size) {
            Queue queue = queues.read(size.queue());
            return queue == null ? noSuchQueue(at, size.queue()) : number(at, queue.readyCount());
        }
        Query.Top top = (Query.Top) query;
        Queue queue = queues.read(top.queue());
        if (queue == null) {
            return noSuchQueue(at, top.queue());
        }
        if (queue.readyCount() == 0) {
            return empty(at, queue);
        }
        byte[] item = queue.top();
        return top.intOnly() && Item.asInt(item).isEmpty()
                ? notAnInt(at, queue)
                : new Outcome.Applied(at, QueueCodec.itemsReply(List.of(item)));
    }

    /** Null if the caller may wait for items of the queue. */
    public Outcome waitRefusal(Position at, QueueRef queue, Permissions caller) {
        return new QueueAccess(queues, at, caller).waitRefusal(queue);
    }

    /** The id behind a reference, if there is such a queue. */
    public OptionalInt idOf(QueueRef ref) {
        Queue queue = queues.read(ref);
        return queue == null ? OptionalInt.empty() : OptionalInt.of(queue.id());
    }

    /** How many ready items a queue holds, if there is such a queue. */
    public OptionalLong sizeOf(int queueId) {
        Queue queue = queues.read(queueId);
        return queue == null ? OptionalLong.empty() : OptionalLong.of(queue.readyCount());
    }

    public int queueCount() {
        return queues.size();
    }

    public long itemCount() {
        return queues.totals().items();
    }

    /** Returns a length in bytes that no item exceeds. */
    public int longestItemBytes() {
        return queues.totals().longestBytes();
    }

    /** Bytes of heap that all queues take, with their items, leases and keys. */
    public long heldBytes() {
        return queues.heldBytes()
                + deliveries.schedule().heldBytes()
                + pushes.keyEnds().heldBytes();
    }

    /**
     * Looks at all queues as they are now; how long that takes grows with the number of queues, not with that of items.
     *
     * @param most queues that are told apart
     */
    public Supplier<QueueOverview> overview(int most) {
        QueueListing listing = queues.listing(nowNanos, traffic);
        long pushed = queues.totals().pushed();
        long popped = queues.totals().popped();
        return () -> new QueueRanking(listing, most).overview(pushed, popped);
    }

    /** From now on it is counted what comes to and leaves all queues together. */
    public void countAnew() {
        queues.totals().countAnew();
    }

    /** Counts as they are now, to be evaluated by any thread. */
    public Supplier<QueueCounts> counts() {
        QueueListing listing = queues.listing(nowNanos, traffic);
        long pushed = queues.totals().pushed();
        long popped = queues.totals().popped();
        return () -> new QueueCounts(listing.queues().values(), pushed, popped);
    }

    static Outcome number(Position at, long value) {
        return new Outcome.Applied(at, QueueCodec.number(value));
    }

    static Outcome noSuchQueue(Position at, QueueRef ref) {
        return Outcome.rejected(at, Reason.NO_SUCH_QUEUE, "there is no queue with " + describe(ref));
    }

    private static String describe(QueueRef ref) {
        return ref instanceof QueueRef.ById byId ? "id " + byId.id() : "label " + ref;
    }

    private static Outcome empty(Position at, Queue queue) {
        return Outcome.rejected(at, Reason.QUEUE_EMPTY, "queue '" + queue.label() + "' is empty");
    }

    private static Outcome notAnInt(Position at, Queue queue) {
        return Outcome.rejected(
                at, Reason.NOT_AN_INT, "an item of queue '" + queue.label() + "' is not an int; it stays in the queue");
    }

    // ---- snapshots

    @Override
    public Frozen freeze() {
        return new QueueSnapshot(
                queues.level(),
                queues.limits(),
                queues.lastId(),
                queues.listing(nowNanos, traffic).queues().values());
    }

    @Override
    public void restore(DataInputStream in) throws IOException {
        queues.clear();
        deliveries.schedule().clear();
        pushes.keyEnds().clear();
        QueueSnapshot.Header header = QueueSnapshot.read(in, queues.level(), queues.totals(), queue -> {
            queues.restore(queue);
            deliveries.schedule().note(queue);
            pushes.schedule(queue);
        });
        queues.restore(header.limits(), header.lastId());
    }
}
