package org.ftqueue.statemachine.queue.state;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.statemachine.machine.CopyOnWriteTable;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.machine.RelayLabel;
import org.ftqueue.statemachine.queue.items.ElapsedTime;
import org.ftqueue.statemachine.queue.items.Hold;
import org.ftqueue.statemachine.queue.items.ItemIds;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.wire.ImportKeys;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/** All queues, by id and by label, and the limits on them. Can return to an earlier state. */
public final class QueueTable {
    private final CopyOnWriteTable<Integer, Queue> queues =
            new CopyOnWriteTable<>(Queue::heldBytes, Queue::movableBytes);
    private final QueueContext context;
    private final Wants wants = new Wants();
    /** Of {@link #queues}. */
    private TreePMap<Label, Integer> ids = TreePMap.empty();

    private int lastId;
    private long lastChunkNumber;

    private long mostReferenceBytes = 16 << 20;
    private QueueLimits limits = QueueLimits.DEFAULT;
    private SerialSet sent = SerialSet.EMPTY;
    private OwnerIds owner = OwnerIds.NONE;

    /** Queues that were handed out to be changed during {@link #allOrNothing}. */
    private final TreeSet<Integer> changed = new TreeSet<>();

    private final Totals savedTotals = new Totals();
    private boolean noteChanges;

    private final WrittenQueues written = new WrittenQueues();
    private final RecentQueues recent = new RecentQueues();

    /** A state to return to. */
    private record Savepoint(
            TreePMap<Integer, Queue> queues,
            TreePMap<Label, Integer> ids,
            int lastId,
            BatchTable batches,
            HoldingDeadLetters holding,
            long heldBytes,
            long movableBytes,
            int jobEvents) {}

    /** What a snapshot has before the queues; time of day, era and chunks from level 3 on, and batches from level 4 on. */
    public record Header(
            QueueLimits limits,
            int lastId,
            long dayMillis,
            IdEra.Stored idEra,
            long lastChunkNumber,
            BatchTable batches,
            SerialSet sent,
            ElapsedTime elapsed,
            OwnerIds owner) {
        /** Returns it with the serials, which a snapshot has further on. */
        public Header with(SerialSet serials) {
            return new Header(limits, lastId, dayMillis, idEra, lastChunkNumber, batches, serials, elapsed, owner);
        }

        /** Returns it with the elapsed time, which a snapshot has after the queues. */
        public Header with(ElapsedTime time) {
            return new Header(limits, lastId, dayMillis, idEra, lastChunkNumber, batches, sent, time, owner);
        }

        /** Returns it with the ids that end a snapshot. */
        public Header with(OwnerIds ids) {
            return new Header(limits, lastId, dayMillis, idEra, lastChunkNumber, batches, sent, elapsed, ids);
        }
    }

    public QueueTable(ItemStore store) {
        this.context = new QueueContext(store);
    }

    // ---- lookup

    /** The queue to look at, or null. */
    public @Nullable QueueView read(QueueRef ref) {
        Integer id = id(ref);
        return id == null ? null : queues.read(id);
    }

    /** The queue to look at, or null. */
    public @Nullable QueueView read(int id) {
        return queues.read(id);
    }

    /** Returns a queue that is known to exist, to look at. */
    public QueueView existing(QueueRef ref) {
        return Objects.requireNonNull(read(ref));
    }

    /** Returns the queue to change, or null. */
    public @Nullable Queue write(QueueRef ref) {
        Integer id = id(ref);
        return id == null ? null : writeById(id);
    }

    /** Returns a queue that still exists, to change it. The view must no longer be used: it may show an earlier copy. */
    public Queue write(QueueView queue) {
        return write(queue.id());
    }

    /** Returns the queue with this id, which must exist, to change it. */
    public Queue write(int id) {
        return Objects.requireNonNull(writeById(id));
    }

    /** Returns the queue to change, also one of done items; null if there is none. */
    @Nullable
    Queue writeById(Integer id) {
        Queue queue = queues.write(id);
        if (queue != null) {
            written.add(id);
            recent.note(id);
            if (noteChanges) {
                changed.add(id);
            }
        }
        return queue;
    }

    /** Returns the ids of a few hundred queues that were written lately. They may no longer exist. */
    public int[] recentIds() {
        return recent.ids();
    }

    WrittenQueues written() {
        return written;
    }

    /** Returns one of {@link #written()} to change it further; null if it was destroyed. */
    @Nullable
    Queue writeAgain(Integer id) {
        return queues.write(id);
    }

    private @Nullable Integer id(QueueRef ref) {
        if (ref instanceof QueueRef.ById byId) {
            // No request can name the queues of done items.
            return byId.id() > 0 ? byId.id() : null;
        }
        return ids.get(((QueueRef.ByLabel) ref).label());
    }

    /** Returns the ids of all queues by their labels; later changes do not show. */
    public TreePMap<Label, Integer> ids() {
        return ids;
    }

    /** Returns all queues by id. They never change, nor does a view that is read before the next write: any thread may keep them. */
    public NavigableMap<Integer, QueueView> freeze() {
        return queues.size() == ids.size() ? freezeWithDone() : freezeWithDone().tailMap(0, true);
    }

    /** As {@link #freeze}, with the queues of done items before the others. */
    public NavigableMap<Integer, QueueView> freezeWithDone() {
        return Collections.unmodifiableNavigableMap(queues.freeze());
    }

    /** Returns the queues of done items, frozen. It freezes nothing if there is none. */
    public NavigableMap<Integer, QueueView> freezeDone() {
        return queues.size() == ids.size()
                ? Collections.emptyNavigableMap()
                : freezeWithDone().headMap(0, false);
    }

    public BatchTable batches() {
        return context.batches;
    }

    public void setBatches(BatchTable batches) {
        context.batches = batches;
    }

    public SerialSet sent() {
        return sent;
    }

    /** {@link #allOrNothing} does not undo this. */
    public void setSent(SerialSet serials) {
        sent = serials;
    }

    public OwnerIds owner() {
        return owner;
    }

    /** {@link #allOrNothing} does not undo this. */
    public void setOwner(OwnerIds ids) {
        owner = ids;
    }

    /** Gives the cluster a new id as an owner of databases, if the entry that is being applied needs one. */
    public void renewOwner(UUID clusterId, long logEra, long stampNanos) {
        if (follows(LevelRule.CHECKPOINT_IS_NO_JOB)) {
            owner = owner.at(clusterId, logEra, context.idEra.entryCrc(), stampNanos);
        }
    }

    /** Returns the queues of outbox relays, to look at, in the order of their labels. */
    public List<QueueView> ofRelays() {
        return relayIds(ids).map(id -> existing(QueueRef.of(id))).toList();
    }

    /** Returns the ids of the relays' queues among these. Passes over no other queue. */
    public static Stream<Integer> relayIds(TreePMap<Label, Integer> ids) {
        return ids.tailMap(Label.of(RelayLabel.PREFIX)).entrySet().stream()
                .takeWhile(each -> each.getKey().toString().startsWith(RelayLabel.PREFIX))
                .filter(each -> RelayLabel.is(each.getKey()))
                .map(Map.Entry::getValue);
    }

    public JobEvents jobEvents() {
        return context.jobs;
    }

    public EndWatcher watcher() {
        return context.watcher;
    }

    public void setWatcher(EndWatcher watcher) {
        context.watcher = watcher;
    }

    /** Returns false if it is certain that no item ever had this id. */
    public boolean mayHaveGiven(ItemId id) {
        QueueView origin = read(id.queueId());
        return origin == null
                ? id.queueId() <= lastId
                : id.number() < origin.pushed()
                        && origin.ids().of(origin.id(), id.number()).equals(id);
    }

    /** Returns what a queue that is read from a snapshot shares with the others. */
    public QueueContext context() {
        return context;
    }

    /** Returns at least the queues that hold an item which was moved there. Must not be called in a transaction. */
    public List<QueueView> moveTargets() {
        return context.moveTargets.in(queues::read);
    }

    public int size() {
        return ids.size();
    }

    /** Returns the heap for references to the parts of groups, of all queues together, beyond which level 3 sets nothing aside. */
    public long mostReferenceBytes() {
        return mostReferenceBytes;
    }

    /** Changes that limit, which no snapshot stores. */
    public void setMostReferenceBytes(long bytes) {
        mostReferenceBytes = bytes;
    }

    public Totals totals() {
        return context.totals;
    }

    public ElapsedTime elapsed() {
        return context.elapsed;
    }

    /** Measures the outage before an entry with this replicated time and time of day. Does nothing below level 9. */
    public void countOutage(long stampNanos, long dayMillis) {
        if (follows(LevelRule.OUTAGES_COUNT)) {
            context.elapsed = context.elapsed.after(stampNanos, dayMillis);
        }
    }

    public TimeOfDay timeOfDay() {
        return context.timeOfDay;
    }

    public IdEra idEra() {
        return context.idEra;
    }

    public QueueLimits limits() {
        return limits;
    }

    public Level level() {
        return context.level;
    }

    /** Returns whether the rule applies at the cluster's level. */
    public boolean follows(LevelRule rule) {
        return rule.appliesAt(context.level);
    }

    /** Bytes of heap that all queues take. */
    public long heldBytes() {
        return queues.heldBytes();
    }

    /** The part of {@link #heldBytes} that could go to disk. */
    public long movableBytes() {
        return queues.movableBytes();
    }

    /** Returns false if it is certain that no queue is fair. No part of the state. */
    public boolean anyFair() {
        return context.anyFair;
    }

    public Wants wants() {
        return wants;
    }

    /** 0 before the first chunk. */
    public long lastChunkNumber() {
        return lastChunkNumber;
    }

    // ---- changes

    long nextChunkNumber() {
        return ++lastChunkNumber;
    }

    public void setLevel(Level newLevel) {
        context.level = newLevel;
        // What their tracked items count with depends on the level.
        for (Queue queue : queues.values()) {
            writeAgain(queue.id());
        }
    }

    public void setLimits(QueueLimits newLimits) {
        limits = newLimits;
    }

    /** A new queue; empty if there are as many as may be. */
    public Optional<Queue> create(Label label, QueueOptions options) {
        if (size() >= limits.maxQueues() || lastId == Integer.MAX_VALUE) {
            return Optional.empty();
        }
        Queue queue = new Queue(++lastId, label, options, context);
        queues.put(queue.id(), queue);
        ids = ids.plus(label, queue.id());
        written.addCreated(queue.id());
        return Optional.of(queue);
    }

    /** Returns the queue for the done items of another, to change it; it is created if there is none. */
    Queue writeDone(QueueView queue) {
        Queue done = writeById(-queue.id());
        if (done == null) {
            done = new Queue(-queue.id(), queue.label(), QueueOptions.DEFAULT, context);
            queues.put(done.id(), done);
            written.addCreated(done.id());
        }
        return done;
    }

    /** Removes the done items of a queue, if it has any. */
    void destroyDone(QueueView queue) {
        if (writeById(-queue.id()) != null) {
            queues.remove(-queue.id());
        }
    }

    /** Removes a queue with its items, also those that are done, and the keys of its imports, which no other queue can use. */
    public void destroy(QueueView queue) {
        remove(queue);
        if (follows(LevelRule.IMPORT_KEYS_GO_WITH_QUEUE)) {
            ImportKeys.of(queue.label())
                    .map(label -> read(QueueRef.of(label)))
                    .filter(keys -> keys.itemCount() == 0)
                    // An import changes no setting, so any other is the queue of a user.
                    .filter(keys -> keys.options().equals(QueueOptions.DEFAULT)
                            && keys.settings().equals(QueueSettings.DEFAULT))
                    .ifPresent(this::remove);
        }
    }

    private void remove(QueueView queue) {
        write(queue).removeAll(Departure.DESTROYED);
        queues.remove(queue.id());
        destroyDone(queue);
        context.moveTargets.remove(queue.id());
        context.jobs.destroyed(queue.id());
        ids = ids.minus(queue.label());
    }

    /** Returns whether an item is a dead letter in this queue, and holds its group in another. Needs no chunk. */
    public boolean holdsGroup(QueueView deadLetters, ItemId id) {
        return context.holding.has(deadLetters.id(), id);
    }

    /** Lets the groups go on whose dead letters have left since the last call. */
    void freeGroups() {
        List<Collection<Hold>> left = context.holding.left();
        if (left.isEmpty()) {
            return;
        }
        context.holding = context.holding.withoutLeft();
        for (Collection<Hold> holds : left) {
            for (Hold hold : holds) {
                Queue queue = writeById(hold.queueId());
                if (queue != null) {
                    queue.endHold(hold);
                }
            }
        }
    }

    /** Gives an age to items that came before ages were noted. */
    public void noteAges(long stampNanos) {
        for (Queue queue : queues.values()) {
            write(queue).noteAge(stampNanos);
        }
    }

    /**
     * Gives ids to the items that came below level 3. In a restored cluster all get its era: nothing tells the items of the backup
     * from later ones, whose numbers the old cluster has used too.
     */
    public void beginIds() {
        context.idEra.renewIfRestored();
        if (context.idEra.tag() != 0) {
            for (Queue queue : queues.values()) {
                write(queue).restoreIds(ItemIds.FIRST.from(0, context.idEra.tag()));
            }
        }
    }

    /** Gives new ids and numbers to all that follows, if this is the first entry of a restored or recovered cluster. */
    public void beginEraIfRestored() {
        if (context.idEra.renewIfRestored() && follows(LevelRule.RESTORE_SKIPS_NUMBERS)) {
            skipNumbers(new NumberJump(context.idEra.tag()));
        }
    }

    /** Leaves out queue ids, and item numbers in each queue. */
    public void skipNumbers(NumberJump jump) {
        lastId += jump.queuesAfter(lastId);
        ids.values().forEach(id -> write(id).skipNumbers(jump));
    }

    // ---- transactions

    /** Runs a change, and undoes it if its result is a rejection. Calls must not be nested. */
    public <R> R allOrNothing(Predicate<R> rejected, Supplier<R> change) {
        changed.clear();
        noteChanges = true;
        savedTotals.set(context.totals);
        Savepoint savepoint = new Savepoint(
                queues.freeze(),
                ids,
                lastId,
                context.batches,
                context.holding,
                queues.heldBytes(),
                queues.movableBytes(),
                context.jobs.size());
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
        context.batches = savepoint.batches();
        context.holding = savepoint.holding();
        context.totals.set(savedTotals);
        context.jobs.truncate(savepoint.jobEvents());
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
        written.clear();
        ids = TreePMap.empty();
        context.totals.clear();
        context.holding = HoldingDeadLetters.NONE;
    }

    /** Adds a queue that was read from a snapshot. */
    public void restore(Queue queue) {
        queues.put(queue.id(), queue);
        ids = queue.holdsDone() ? ids : ids.plus(queue.label(), queue.id());
        queue.joinTotals();
        context.moveTargets.restore(queue);
    }

    public Header header() {
        return new Header(
                limits,
                lastId,
                context.timeOfDay.millis(),
                context.idEra.freeze(),
                lastChunkNumber,
                context.batches,
                sent,
                context.elapsed,
                owner);
    }

    public void restore(Header header) {
        limits = header.limits();
        lastId = header.lastId();
        context.batches = header.batches();
        sent = header.sent();
        owner = header.owner();
        lastChunkNumber = header.lastChunkNumber();
        context.timeOfDay.restore(header.dayMillis());
        context.elapsed = header.elapsed();
        context.idEra.restore(header.idEra());
    }

    /** Returns the item of a valid lease, or null. */
    public @Nullable StoredItem held(Lease lease) {
        QueueView queue = read(lease.queueId());
        StoredItem item = queue == null ? null : queue.itemOf(lease);
        return item == null || !item.leaseHolds() || item.deliveries() != lease.delivery() ? null : item;
    }

    /** Returns the store of all bodies in the heap. */
    public ItemStore store() {
        return context.store;
    }
}
