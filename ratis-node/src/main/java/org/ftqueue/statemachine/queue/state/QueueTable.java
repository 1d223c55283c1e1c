package org.ftqueue.statemachine.queue.state;

import java.util.Arrays;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.ftqueue.api.Label;
import org.ftqueue.api.Level;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.statemachine.machine.CopyOnWriteTable;
import org.ftqueue.statemachine.queue.items.ItemIds;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.pcollections.TreePMap;

/** All queues, by id and by label, and the limits on them. Can return to an earlier state. */
public final class QueueTable {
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

    /** What a snapshot has before the queues; the last three from level 3 on. */
    public record Header(QueueLimits limits, int lastId, long dayMillis, IdEra.Stored idEra, long lastChunkNumber) {}

    public QueueTable(ItemStore store) {
        this.store = store;
    }

    // ---- lookup

    /** The queue to look at, or null. It must not be changed. */
    public Queue read(QueueRef ref) {
        Integer id = id(ref);
        return id == null ? null : queues.read(id);
    }

    /** The queue to look at, or null. It must not be changed. */
    public Queue read(int id) {
        return queues.read(id);
    }

    /** The queue to change, or null. */
    public Queue write(QueueRef ref) {
        Integer id = id(ref);
        return id == null ? null : write(id);
    }

    /** The queue to change, or null. */
    public Queue write(int id) {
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

    /** Returns the ids of all queues by their labels; later changes do not show. */
    public TreePMap<Label, Integer> ids() {
        return ids;
    }

    /** Makes the queues that {@link #read} returns from now until the next change immutable, so that any thread may keep them. */
    public TreePMap<Integer, Queue> freeze() {
        return queues.freeze();
    }

    public int size() {
        return queues.size();
    }

    public Totals totals() {
        return totals;
    }

    public TimeOfDay timeOfDay() {
        return timeOfDay;
    }

    public IdEra idEra() {
        return idEra;
    }

    public QueueLimits limits() {
        return limits;
    }

    public Level level() {
        return level;
    }

    /** Whether the cluster is at this level or above. */
    public boolean isAt(Level least) {
        return level.isAtLeast(least);
    }

    /** Bytes of heap that all queues take. */
    public long heldBytes() {
        return queues.heldBytes();
    }

    /** The part of {@link #heldBytes} that could go to disk. */
    public long movableBytes() {
        return queues.movableBytes();
    }

    public Wants wants() {
        return wants;
    }

    /** 0 before the first chunk. */
    public long lastChunkNumber() {
        return lastChunkNumber;
    }

    // ---- changes

    public long nextChunkNumber() {
        return ++lastChunkNumber;
    }

    public void setLevel(Level newLevel) {
        level = newLevel;
    }

    public void setLimits(QueueLimits newLimits) {
        limits = newLimits;
    }

    /** A new queue; empty if there are as many as may be. */
    public Optional<Queue> create(Label label, QueueOptions options) {
        if (queues.size() >= limits.maxQueues() || lastId == Integer.MAX_VALUE) {
            return Optional.empty();
        }
        Queue queue = new Queue(++lastId, label, options, totals, store.newList());
        queues.put(queue.id(), queue);
        ids = ids.plus(label, queue.id());
        return Optional.of(queue);
    }

    public void remove(Queue queue) {
        queue.leaveTotals();
        queues.remove(queue.id());
        ids = ids.minus(queue.label());
    }

    /** Throws all items away. */
    public void purge(Queue queue) {
        queues.put(queue.id(), queue.purged(store.newList()));
    }

    /** Frees the bodies of a queue's deleted items if that pays. */
    public void compact(int id) {
        write(id).compact(store);
    }

    /** Must be called before ready items are added to a queue. */
    public void noteArrival(Queue queue, long stampNanos) {
        if (isAt(Level.SECOND)) {
            queue.noteTime(stampNanos, timeOfDay.millis());
        }
    }

    /** Gives an age to items that came before ages were noted. */
    public void noteAges(long stampNanos) {
        for (Queue queue : queues.values()) {
            write(queue.id()).noteAge(stampNanos);
        }
    }

    /**
     * Gives ids to the items that came below level 3. In a restored cluster all get its era: nothing tells the items of the backup
     * from later ones, whose numbers the old cluster has used too.
     */
    public void beginIds() {
        idEra.renewIfRestored();
        if (idEra.tag() != 0) {
            for (Queue queue : queues.values()) {
                write(queue.id()).restoreIds(ItemIds.FIRST.from(0, idEra.tag()));
            }
        }
    }

    // ---- transactions

    /** Runs a change, and undoes it if its result is a rejection. Calls must not be nested. */
    public <R> R allOrNothing(Predicate<R> rejected, Supplier<R> change) {
        changed.clear();
        noteChanges = true;
        Savepoint savepoint =
                new Savepoint(queues.freeze(), ids, lastId, totals.copy(), queues.heldBytes(), queues.movableBytes());
        R result = change.get();
        noteChanges = false;
        if (rejected.test(result)) {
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

    public void clear() {
        queues.clear();
        forgetWritten();
        ids = TreePMap.empty();
        totals.clear();
    }

    /** Adds a queue that was read from a snapshot. */
    public void restore(Queue queue) {
        queues.put(queue.id(), queue);
        ids = ids.plus(queue.label(), queue.id());
        queue.joinTotals();
    }

    public Header header() {
        return new Header(limits, lastId, timeOfDay.millis(), idEra.freeze(), lastChunkNumber);
    }

    public void restore(Header header) {
        limits = header.limits();
        lastId = header.lastId();
        lastChunkNumber = header.lastChunkNumber();
        timeOfDay.restore(header.dayMillis());
        idEra.restore(header.idEra());
    }
}
