package org.ftqueue.statemachine.queue.state;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.function.ObjLongConsumer;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Group;
import org.ftqueue.statemachine.queue.items.HeldKeys;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.statemachine.queue.store.Ties;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * Counts the items that come to one queue and leave it: its outcomes, its members of each batch, its dead letters by their origin, its unique
 * keys, and the groups that its dead letters hold. So a purge can account for items without reading them. A copy costs nothing.
 */
public final class Ledger {
    private static final long OBJECT_BYTES = 128;
    private static final long BYTES_PER_COUNT = HeapSize.TREE_NODE + 2 * HeapSize.BOXED_LONG;

    /** In a snapshot, before the {@link Cancellations} of a queue that has any. The first count is never this low. */
    private static final long CANCELLATIONS_FOLLOW = Long.MIN_VALUE;

    /** In a snapshot, before the keys that last until done, if the queue has any. */
    private static final long LASTING_KEYS_FOLLOW = Long.MIN_VALUE + 1;

    /** A job that fails keeps its checkpoints, so this many bytes of them count as one more lease in {@link #unacknowledged}. */
    private static final int CHECKPOINT_BYTES_PER_LEASE = 2 << 10;

    private final QueueContext context;
    private final int queueId;

    /** Those of the cluster, unless the queue holds done items or the checkpoint of a relay. */
    private final Totals totals;

    private long popped;
    private long unacknowledged;

    // From level 4 on.
    private long acknowledged;
    private long failed;
    private long deadLettered;
    private long dropped;
    private long evicted;

    /** In a queue of done items, the replicated time at which the last one came. */
    private long lastDoneNanos;

    /** How many items have which {@link Ties}, without the flags {@link Ties#UNIQUE} and {@link Ties#SCHEDULED}. */
    private TreePMap<Long, Long> tied = TreePMap.empty();

    private TreePMap<Label, Long> byOrigin = TreePMap.empty();
    private long withOrigin;
    private long countBytes;
    private HeldKeys uniqueKeys = HeldKeys.NONE;
    private Cancellations cancellations = Cancellations.NONE;
    private ReturnedItems returned = ReturnedItems.NONE;

    Ledger(QueueContext context, int queueId, boolean countsJobs, long popped) {
        this.context = context;
        this.queueId = queueId;
        this.totals = countsJobs ? context.totals : context.unreadTotals;
        this.popped = popped;
    }

    /** Takes over the counts of another. */
    void set(Ledger other) {
        unacknowledged = other.unacknowledged;
        acknowledged = other.acknowledged;
        failed = other.failed;
        deadLettered = other.deadLettered;
        dropped = other.dropped;
        evicted = other.evicted;
        lastDoneNanos = other.lastDoneNanos;
        tied = other.tied;
        byOrigin = other.byOrigin;
        withOrigin = other.withOrigin;
        countBytes = other.countBytes;
        uniqueKeys = other.uniqueKeys;
        cancellations = other.cancellations;
        returned = other.returned;
    }

    // ---- arrivals

    /** Counts new items as members of their batch. */
    void pushed(ItemExtras extras, int count) {
        if (extras.batchId() != 0) {
            tally(extras.ties(), null, count);
            context.batches = context.batches.plus(extras.batchId(), count, 0, 0);
        }
    }

    /** Counts an item from another queue, whose batch knows it already. */
    void arrived(ItemExtras extras) {
        tally(EndedBatches.countedTies(context, extras.ties()), extras.countedOrigin(), 1);
    }

    /** Counts an item with other checkpoints, or a waiting one for another batch. The batch that it had must have ended. */
    void replaced(ItemExtras before, ItemExtras after) {
        unacknowledged += leasesFor(after) - leasesFor(before);
        if (before.ties() != after.ties()) {
            tally(before.ties(), null, -1);
            pushed(after, 1);
        }
    }

    private static int leasesFor(ItemExtras extras) {
        return extras.largeBytes() / CHECKPOINT_BYTES_PER_LEASE;
    }

    void holdKey(Label key, long number, boolean untilDone) {
        uniqueKeys = uniqueKeys.plus(key, number, untilDone);
    }

    void noteDone(long stampNanos) {
        lastDoneNanos = stampNanos;
    }

    // ---- attempts

    void leased(StoredItem item) {
        unacknowledged++;
        if (item.extras().has(Ties.UNIQUE)) {
            uniqueKeys = uniqueKeys.started(item.number());
        }
    }

    void releaseKey(StoredItem item) {
        if (item.extras().has(Ties.UNIQUE)) {
            uniqueKeys = uniqueKeys.minus(item.number());
        }
    }

    void attemptFailed() {
        failed += LevelRule.QUEUE_OUTCOMES.appliesAt(context.level) ? 1 : 0;
        totals.attemptFailed();
    }

    void evicted(long count) {
        evicted += count;
        totals.evicted(count);
    }

    // ---- departures

    /** Returns whether an item may have ties, so that none can depart without its record. */
    boolean hasTies() {
        return !tied.isEmpty();
    }

    void depart(Departure cause, StoredItem item) {
        if (cause == Departure.ACKNOWLEDGED) {
            unacknowledged -= leasesFor(item.extras());
        } else if (cause == Departure.CANCELLED) {
            cancellations = cancellations.plus(item, returned.leaseNumberAt(item.number()));
        }
        returned = returned.minus(item.number());
        if (item.extras().has(Ties.DEAD_LETTER)) {
            context.holding = context.holding.departed(
                    queueId, Objects.requireNonNull(item.extras().id()));
        }
        releaseKey(item);
        untie(cause, item.extras().ties(), item.extras().countedOrigin(), 1);
        depart(cause, 1);
    }

    /** Counts the items of a part by its {@code ColdTies}, without its chunk. */
    void depart(Departure cause, ColdPart part) {
        returned = returned.minus(part);
        context.holding = context.holding.departed(queueId, part);
        part.ties().forEach((ties, origin, count) -> untie(cause, ties, origin, count));
        depart(cause, part.size());
    }

    /** Every item that leaves the queue passes here exactly once, in whichever form it was stored. */
    void depart(Departure cause, long count) {
        popped += cause.countsAsPopped() ? count : 0;
        unacknowledged -= cause == Departure.ACKNOWLEDGED ? count : 0;
        totals.depart(cause, count);
        if (LevelRule.QUEUE_OUTCOMES.appliesAt(context.level)) {
            acknowledged += cause == Departure.ACKNOWLEDGED ? count : 0;
            deadLettered += cause == Departure.DEAD_LETTERED ? count : 0;
            dropped += cause.countsAsDropped() ? count : 0;
        }
    }

    void departAll(Departure cause, long count) {
        tied.forEach((ties, those) -> untie(cause, ties, null, those));
        byOrigin = TreePMap.empty();
        withOrigin = 0;
        countBytes = 0;
        uniqueKeys = HeldKeys.NONE;
        returned = ReturnedItems.NONE;
        context.holding = context.holding.departedAll(queueId);
        depart(cause, count);
    }

    /** A dead letter has failed, whatever ends it. Only a move or a retry makes it pending again. */
    private void untie(Departure cause, long ties, @Nullable Label origin, long count) {
        if (ties == 0) {
            return;
        }
        tally(EndedBatches.countedTies(context, ties), origin, -count);
        long pending = (ties & Ties.DEAD_LETTER) == 0 ? count : 0;
        long dead = count - pending;
        long id = Ties.batchOf(ties);
        context.batches = switch (cause) {
            case ACKNOWLEDGED, POPPED -> context.batches.plus(id, -pending, pending, 0);
            case MOVED, RETRIED -> context.batches.plus(id, dead, 0, -dead);
            case DEAD_LETTERED, DELETED, CANCELLED, EXPIRED, LOST, PURGED, DESTROYED ->
                context.batches.plus(id, -pending, 0, pending);
        };
    }

    /** Moves the count of these ties to where {@link EndedBatches} has it now. */
    void recount(long ties) {
        long count = countOf(ties);
        tally(ties, null, -count);
        tally(EndedBatches.countedTies(context, ties), null, count);
    }

    void recountAll() {
        tied.keySet().forEach(this::recount);
    }

    /** Counts the acknowledgement of a dead letter, which has just left this queue, for its batch and for the queue that delivered it. */
    void creditAcknowledgement(ItemExtras extras, Ledger source) {
        acknowledged--;
        source.acknowledged++;
        if (extras.has(Ties.DEAD_LETTER)) {
            context.batches = context.batches.plus(extras.batchId(), 0, 1, -1);
        }
    }

    private void tally(long ties, @Nullable Label origin, long count) {
        long kind = ties & ~(Ties.UNIQUE | Ties.SCHEDULED);
        if (kind != 0) {
            // Time can make a pending member a dead letter, which is counted in another queue.
            tied = plus(tied, kind, count, (kind & Ties.DEAD_LETTER) == 0 ? 2 * BYTES_PER_COUNT : BYTES_PER_COUNT);
        }
        if (origin != null) {
            byOrigin = plus(byOrigin, origin, count, BYTES_PER_COUNT + Group.heldBytes(origin));
            withOrigin += count;
        }
    }

    private <K> TreePMap<K, Long> plus(TreePMap<K, Long> counts, K key, long count, long bytesOfKey) {
        long before = counts.getOrDefault(key, 0L);
        long after = before + count;
        countBytes += (after == 0 ? 0 : bytesOfKey) - (before == 0 ? 0 : bytesOfKey);
        return after == 0 ? counts.minus(key) : counts.plus(key, after);
    }

    // ---- figures

    Totals totals() {
        return totals;
    }

    @SuppressWarnings("ReferenceEquality") // There are only two.
    boolean countsJobs() {
        return totals == context.totals;
    }

    long lastDoneNanos() {
        return lastDoneNanos;
    }

    long popped() {
        return popped;
    }

    long unacknowledged() {
        return unacknowledged;
    }

    /** Returns how many items have exactly these ties. */
    long countOf(long ties) {
        return tied.getOrDefault(ties, 0L);
    }

    /** Returns the outcomes of a queue that keeps so many done items now. */
    public QueueOutcomes outcomes(long done) {
        return new QueueOutcomes(acknowledged, failed, deadLettered, dropped, done, evicted, cancellations.count());
    }

    /** Returns whether a cancellation is known to have ended this lease. */
    public boolean isCancelled(Lease lease) {
        return cancellations.include(lease);
    }

    /** Returns how many items are known to be dead letters of other queues than this one. */
    public long deadOfOthersThan(Label origin) {
        return withOrigin - byOrigin.getOrDefault(origin, 0L);
    }

    /** Returns how many items are known to be dead letters, by the queue that they failed in. */
    public Map<Label, Long> deadByOrigin() {
        return byOrigin;
    }

    public HeldKeys uniqueKeys() {
        return uniqueKeys;
    }

    long heldBytes() {
        return OBJECT_BYTES + countBytes + uniqueKeys.heldBytes() + cancellations.heldBytes() + returned.heldBytes();
    }

    ReturnedItems returned() {
        return returned;
    }

    void setReturned(ReturnedItems items) {
        returned = items;
    }

    // ---- snapshots

    /** Returns whether {@link #writeTo} has anything to store. */
    public boolean isUsed() {
        return hasTies() || uniqueKeys.size() > 0 || !outcomes(0).equals(QueueOutcomes.NONE);
    }

    public void writeTo(DataOutputStream out) throws IOException {
        if (cancellations.count() > 0) {
            out.writeLong(CANCELLATIONS_FOLLOW);
            cancellations.writeTo(out);
        }
        if (uniqueKeys.lastingCount() > 0) {
            out.writeLong(LASTING_KEYS_FOLLOW);
            write(out, uniqueKeys.begun().numbers());
            write(out, uniqueKeys.untilDone().numbers());
        }
        for (long count : new long[] {acknowledged, failed, deadLettered, dropped, evicted, lastDoneNanos}) {
            out.writeLong(count);
        }
        out.writeInt(tied.size());
        for (Map.Entry<Long, Long> kind : tied.entrySet()) {
            out.writeLong(kind.getKey());
            out.writeLong(kind.getValue());
        }
        write(out, byOrigin);
        write(out, uniqueKeys.untilStarted().numbers());
    }

    private static void write(DataOutputStream out, Map<Label, Long> numbers) throws IOException {
        out.writeInt(numbers.size());
        for (Map.Entry<Label, Long> each : numbers.entrySet()) {
            SnapshotFormat.writeBytes(out, each.getKey().utf8());
            out.writeLong(each.getValue());
        }
    }

    void restore(DataInputStream in) throws IOException {
        acknowledged = in.readLong();
        if (acknowledged == CANCELLATIONS_FOLLOW) {
            cancellations = Cancellations.read(in);
            acknowledged = in.readLong();
        }
        if (acknowledged == LASTING_KEYS_FOLLOW) {
            read(
                    in,
                    "keys of begun jobs",
                    (key, number) ->
                            uniqueKeys = uniqueKeys.plus(key, number, true).started(number));
            read(in, "keys until done", (key, number) -> holdKey(key, number, true));
            acknowledged = in.readLong();
        }
        failed = in.readLong();
        deadLettered = in.readLong();
        dropped = in.readLong();
        evicted = in.readLong();
        lastDoneNanos = in.readLong();
        for (int left = SnapshotFormat.readCount(in, "kinds of ties", Integer.MAX_VALUE); left > 0; left--) {
            tally(in.readLong(), null, in.readLong());
        }
        read(in, "origins", (origin, count) -> tally(0, origin, count));
        read(in, "unique keys", (key, number) -> holdKey(key, number, false));
    }

    private static void read(DataInputStream in, String what, ObjLongConsumer<Label> each) throws IOException {
        for (int left = SnapshotFormat.readCount(in, what, Integer.MAX_VALUE); left > 0; left--) {
            each.accept(Label.ofUtf8(SnapshotFormat.readBytes(in, what, Label.MAX_BYTES)), in.readLong());
        }
    }
}
