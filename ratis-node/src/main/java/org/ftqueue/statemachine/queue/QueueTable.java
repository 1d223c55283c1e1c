package org.ftqueue.statemachine.queue;

import java.util.Arrays;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ftqueue.api.Label;
import org.ftqueue.api.Level;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.machine.CopyOnWriteTable;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.pcollections.TreePMap;

/** All queues, by id and by label, and the limits on them. Can return to an earlier state. */
final class QueueTable {
    private final CopyOnWriteTable<Integer, Queue> queues =
            new CopyOnWriteTable<>(Queue::heldBytes, Queue::movableBytes);
    private final Totals totals = new Totals();
    private final TimeOfDay timeOfDay = new TimeOfDay();
    private final IdEra idEra = new IdEra();
    private final Wants wants = new Wants();
    private final ItemStore store;

    /** Of {@link #queues}. */
    private TreePMap<Label, Integer> ids = TreePMap.empty();

    private int lastId;
    private long lastChunkNumber;
    private Level level = Level.FIRST;
    private QueueLimits limits = QueueLimits.DEFAULT;

    /** Queues that were handed out to be changed during {@link #allOrNothing}. */
    private final TreeSet<Integer> changed = new TreeSet<>();

    private boolean noteChanges;

    /** The ids of the queues that were handed out to be changed since {@link #forgetWritten}; some may be there twice. */
    private int[] written = new int[8];

    private int writtenCount;

    /** A state to return to. */
    private record Savepoint(
            TreePMap<Integer, Queue> queues,
            TreePMap<Label, Integer> ids,
            int lastId,
            Totals totals,
            long heldBytes,
            long movableBytes) {}

    QueueTable(ItemStore store) {
        this.store = store;
    }

    // ---- lookup

    /** The queue to look at, or null. It must not be changed. */
    Queue read(QueueRef ref) {
        Integer id = id(ref);
        return id == null ? null : queues.read(id);
    }

    /** The queue to look at, or null. It must not be changed. */
    Queue read(int id) {
        return queues.read(id);
    }

    /** The queue to change, or null. */
    Queue write(QueueRef ref) {
        Integer id = id(ref);
        return id == null ? null : write(id);
    }

    /** The queue to change, or null. */
    Queue write(int id) {
        if (noteChanges) {
            changed.add(id);
        }
        if (writtenCount == 0 || written[writtenCount - 1] != id) {
            written = writtenCount == written.length ? Arrays.copyOf(written, 2 * writtenCount) : written;
            written[writtenCount++] = id;
        }
        return queues.write(id);
    }

    /** Passes the queues that were handed out to be changed, to be changed further. */
    void forEachWritten(Consumer<Queue> action) {
        for (int i = 0; i < writtenCount; i++) {
            Queue queue = queues.write(written[i]);
            if (queue != null) {
                action.accept(queue);
            }
        }
    }

    void forgetWritten() {
        writtenCount = 0;
    }

    private Integer id(QueueRef ref) {
        return ref instanceof QueueRef.ById byId ? (Integer) byId.id() : ids.get(((QueueRef.ByLabel) ref).label());
    }

    /** All queues as they are now, and the ids of their labels; later changes do not show. */
    QueueListing listing(long stampNanos, Traffic traffic) {
        return listing(stampNanos, traffic, Permissions.ALL);
    }

    /** The same for a caller, who gets pages with what it may read. */
    QueueListing listing(long stampNanos, Traffic traffic, Permissions caller) {
        return new QueueListing(queues.freeze(), ids, stampNanos, traffic, caller);
    }

    /** Makes the queues that {@link #read} returns from now until the next change immutable, so that any thread may keep them. */
    TreePMap<Integer, Queue> freeze() {
        return queues.freeze();
    }

    int size() {
        return queues.size();
    }

    Totals totals() {
        return totals;
    }

    TimeOfDay timeOfDay() {
        return timeOfDay;
    }

    IdEra idEra() {
        return idEra;
    }

    QueueLimits limits() {
        return limits;
    }

    Level level() {
        return level;
    }

    /** Whether the cluster is at this level or above. */
    boolean isAt(Level least) {
        return level.isAtLeast(least);
    }

    /** Bytes of heap that all queues take. */
    long heldBytes() {
        return queues.heldBytes();
    }

    /** The part of {@link #heldBytes} that could go to disk. */
    long movableBytes() {
        return queues.movableBytes();
    }

    Wants wants() {
        return wants;
    }

    /** 0 before the first chunk. */
    long lastChunkNumber() {
        return lastChunkNumber;
    }

    // ---- changes

    long nextChunkNumber() {
        return ++lastChunkNumber;
    }

    void setLevel(Level newLevel) {
        level = newLevel;
    }

    void setLimits(QueueLimits newLimits) {
        limits = newLimits;
    }

    /** A new queue; empty if there are as many as may be. */
    Optional<Queue> create(Label label, QueueOptions options) {
        if (queues.size() >= limits.maxQueues() || lastId == Integer.MAX_VALUE) {
            return Optional.empty();
        }
        Queue queue = new Queue(++lastId, label, options, totals, store.newList());
        queues.put(queue.id(), queue);
        ids = ids.plus(label, queue.id());
        return Optional.of(queue);
    }

    void remove(Queue queue) {
        queue.leaveTotals();
        queues.remove(queue.id());
        ids = ids.minus(queue.label());
    }

    /** Throws all items away. */
    void purge(Queue queue) {
        queues.put(queue.id(), queue.purged(store.newList()));
    }

    /** Frees the bodies of a queue's deleted items if that pays. */
    void compact(int id) {
        write(id).compact(store);
    }

    /** Must be called before ready items are added to a queue. */
    void noteArrival(Queue queue, long stampNanos) {
        if (isAt(Level.SECOND)) {
            queue.noteTime(stampNanos, timeOfDay.millis());
        }
    }

    /** Null if so much more fits the queue. */
    Result refusal(Queue queue, int added, long bytes) {
        long maxItems = lower(limits.maxItemsPerQueue(), queue.settings().maxItems());
        if (queue.itemCount() + added > maxItems) {
            return new Result.Rejected(
                    Reason.LIMIT_EXCEEDED,
                    "queue '" + queue.label() + "' holds " + items(queue.itemCount()) + " of at most " + maxItems + "; "
                            + added + " more do not fit");
        }
        long maxBytes = lower(limits.maxBytesPerQueue(), queue.settings().maxBytes());
        if (queue.bytes() + bytes > maxBytes) {
            return new Result.Rejected(
                    Reason.LIMIT_EXCEEDED,
                    "queue '" + queue.label() + "' holds " + queue.bytes() + " bytes of at most " + maxBytes + "; "
                            + bytes + " more do not fit");
        }
        return null;
    }

    private static long lower(long ofCluster, long ofQueue) {
        return ofQueue == 0 ? ofCluster : Math.min(ofCluster, ofQueue);
    }

    static String items(long count) {
        return count + (count == 1 ? " item" : " items");
    }

    /** Gives an age to items that came before ages were noted. */
    void noteAges(long stampNanos) {
        for (Queue queue : queues.values()) {
            write(queue.id()).noteAge(stampNanos);
        }
    }

    /**
     * Gives ids to the items that came below level 3. In a restored cluster all get its era: nothing tells the items of the backup
     * from later ones, whose numbers the old cluster has used too.
     */
    void beginIds() {
        idEra.renewIfRestored();
        if (idEra.tag() != 0) {
            for (Queue queue : queues.values()) {
                write(queue.id()).restoreIds(ItemIds.FIRST.from(0, idEra.tag()));
            }
        }
    }

    // ---- transactions

    /** Runs a change, and undoes it if its result is a rejection. Calls must not be nested. */
    Result allOrNothing(Supplier<Result> change) {
        changed.clear();
        noteChanges = true;
        Savepoint savepoint =
                new Savepoint(queues.freeze(), ids, lastId, totals.copy(), queues.heldBytes(), queues.movableBytes());
        Result result = change.get();
        noteChanges = false;
        if (result instanceof Result.Rejected) {
            rollBack(savepoint);
        }
        return result;
    }

    private void rollBack(Savepoint savepoint) {
        queues.returnTo(savepoint.queues(), savepoint.heldBytes(), savepoint.movableBytes());
        ids = savepoint.ids();
        lastId = savepoint.lastId();
        totals.set(savepoint.totals());
        for (int id : changed) {
            Queue queue = queues.read(id);
            if (queue != null) {
                queue.forgetCopy();
            }
        }
    }

    // ---- snapshots

    void clear() {
        queues.clear();
        forgetWritten();
        ids = TreePMap.empty();
        totals.clear();
    }

    /** Adds a queue that was read from a snapshot. */
    void restore(Queue queue) {
        queues.put(queue.id(), queue);
        ids = ids.plus(queue.label(), queue.id());
        queue.joinTotals();
    }

    QueueSnapshot.Header header() {
        return new QueueSnapshot.Header(limits, lastId, timeOfDay.millis(), idEra.freeze(), lastChunkNumber);
    }

    void restore(QueueSnapshot.Header header) {
        limits = header.limits();
        lastId = header.lastId();
        lastChunkNumber = header.lastChunkNumber();
        timeOfDay.restore(header.dayMillis());
        idEra.restore(header.idEra());
    }
}
