package org.ftqueue.statemachine.queue.state;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.machine.CopyOnWriteTable;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.ElapsedTime;
import org.ftqueue.statemachine.queue.items.FreshItems;
import org.ftqueue.statemachine.queue.items.FreshList;
import org.ftqueue.statemachine.queue.items.FreshListView;
import org.ftqueue.statemachine.queue.items.Hold;
import org.ftqueue.statemachine.queue.items.ItemIds;
import org.ftqueue.statemachine.queue.items.Pace;
import org.ftqueue.statemachine.queue.items.PushKeys;
import org.ftqueue.statemachine.queue.items.PushKeysView;
import org.ftqueue.statemachine.queue.items.Runs;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.items.TrackedItems;
import org.ftqueue.statemachine.queue.items.TrackedItemsView;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.items.Unconverted;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.BodyList;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * One queue: items that were never given out, and those that were or that are delayed. The package
 * {@code delivery} decides which of the ready ones comes next.
 *
 * <p>Only {@code QueueTable.write} returns this type, and the result must not be kept beyond the operation. No change needs a further
 * call: {@code Bookkeeping} follows.
 */
public final class Queue extends CopyOnWriteTable.Row<Queue> implements QueueView {
    /** The objects of an empty queue, and its places in the tables by id and by label. */
    private static final long EMPTY_BYTES = 1_000 + MoveTargets.BYTES_OF_A_QUEUE;

    /** Is added to {@link #setAsideBytes} for each item, so that a search through short items counts as long too. */
    public static final int SET_ASIDE_RECORD_BYTES = 200;

    private final int id;
    private final Label label;
    private final QueueContext context;
    private FreshList fresh;
    private TrackedItems tracked;
    private final PushKeys keys;
    private final Ledger ledger;
    private QueueOptions options;
    private QueueSettings settings = QueueSettings.DEFAULT;
    private ItemIds ids = ItemIds.FIRST;
    private Pace pace = Pace.FREE;
    private SqsQueue sqs = SqsQueue.NONE;
    private RelayedDatabase database = RelayedDatabase.NONE;

    /** How much was set aside, item by item, in the search that is going on. */
    private long setAsideBytes;

    private long mostHeldBack;

    // What the totals have of this queue's groups.
    private int countedWaiting;
    private long countedReferenceBytes;

    /** The chunk that no node gave the leader when it was needed for the first ready items; otherwise null. */
    private @Nullable ChunkName missingChunk;

    /** The number of the next item. */
    private long pushed;

    /** Creates an empty queue. */
    public Queue(int id, Label label, QueueOptions options, QueueContext context) {
        this(id, label, options, context, new Content(emptyList(context, 0), new TrackedItems(), new PushKeys()), 0, 0);
    }

    /** What a queue holds. */
    public record Content(FreshList fresh, TrackedItems tracked, PushKeys keys) {
        long items() {
            return fresh.size() + tracked.size() + tracked.groups().partItems();
        }
    }

    /**
     * Creates a queue with items.
     *
     * @throws IllegalArgumentException if more items are there than ever came
     */
    public Queue(
            int id,
            Label label,
            QueueOptions options,
            QueueContext context,
            Content content,
            long pushed,
            long popped) {
        if (popped < 0 || pushed - popped < content.items()) {
            throw new IllegalArgumentException("queue " + id + " holds " + content.items() + " items of " + pushed
                    + " pushed and " + popped + " popped");
        }
        this.id = id;
        this.label = label;
        this.options = options;
        this.context = context;
        this.fresh = content.fresh();
        this.tracked = content.tracked();
        this.keys = content.keys();
        this.pushed = pushed;
        this.ledger = new Ledger(context, id, id > 0 && !isOfRelay(), popped);
    }

    private static FreshList emptyList(QueueContext context, long pushed) {
        return new FreshList(new FreshItems(context.store.newList(), pushed));
    }

    @Override
    protected Queue copy() {
        return copyIn(context);
    }

    /** Returns a copy whose changes affect neither this queue nor the totals. */
    public Queue scratchCopy() {
        return copyIn(new QueueContext(context.store));
    }

    private Queue copyIn(QueueContext other) {
        Content content = new Content(fresh.copy(), tracked.copy(), keys.copy());
        Queue queue = new Queue(id, label, options, other, content, pushed, popped());
        queue.settings = settings;
        queue.ids = ids;
        queue.pace = pace;
        queue.ledger.set(ledger);
        queue.sqs = sqs;
        queue.database = database;
        queue.setAsideBytes = setAsideBytes;
        queue.mostHeldBack = mostHeldBack;
        queue.countedWaiting = countedWaiting;
        queue.countedReferenceBytes = countedReferenceBytes;
        queue.missingChunk = missingChunk;
        return queue;
    }

    @Override
    public RelayedDatabase database() {
        return database;
    }

    public void setDatabase(RelayedDatabase named) {
        database = named;
    }

    /** Undoes what was done to a copy that nobody uses any more. */
    void forgetCopy() {
        fresh.tail().forgetCopy();
    }

    // ---- pushes

    /** Adds ready items, each of which begins with its attributes, to a queue that is not fair. */
    public void push(List<byte[]> added, ItemExtras extras, long stampNanos) {
        ids = ids.from(pushed, context.idEra.tag());
        noteArrival(stampNanos);
        long first = pushed;
        BodyList items = fresh.tail().addingFrom(first);
        for (int i = 0; i < added.size(); i++) {
            byte[] item = added.get(i);
            items.add(item);
            count(item.length);
        }
        if (!extras.isEmpty()) {
            ledger.pushed(extras, added.size());
            fresh.tail().noteRun(new Runs.Run(first, pushed - 1, TimeOfDay.UNKNOWN, extras));
        }
    }

    /** Adds an item of another queue as a ready one with no deliveries. From level 3 on, its extras have its id. It goes to the end,
     * unless it has a {@link Hold} here. */
    public void arrive(StoredItem item, long stampNanos) {
        context.moveTargets.add(id);
        ledger.arrived(item.extras());
        Hold hold = holdOf(item);
        if (hold != null) {
            ledger.setReturned(ledger.returned().plus(hold.place(), pushed));
            addTracked(
                    StoredItem.of(
                            hold.place(), item.body().retained(), stampNanos, item.pushedAtMillis(), item.extras()),
                    true);
            endHold(hold);
            beginRetention(hold.place());
            return;
        }
        if (!item.extras().expires() && kind().usesList()) {
            noteArrival(stampNanos);
        }
        if (item.extras().expires() || item.body() instanceof ColdBody || !kind().usesList()) {
            Body body = item.body().retained();
            long readyAtNanos = item.extras().expires() ? item.readyAtNanos() : stampNanos;
            addTracked(StoredItem.of(pushed, body, readyAtNanos, item.pushedAtMillis(), item.extras()), true);
            return;
        }
        fresh.tail().addingFrom(pushed).add(item.body());
        if (!item.extras().isEmpty()) {
            fresh.tail().noteRun(new Runs.Run(pushed, pushed, item.pushedAtMillis(), item.extras()));
        }
        count(item.body().length());
    }

    /** Adds a new item that is delayed, has a time to live or a unique key, or goes to a fair queue. Its number is {@link #pushed}. */
    public void pushTracked(StoredItem item, boolean ready, PushOptions options) {
        ids = ids.from(pushed, context.idEra.tag());
        ledger.pushed(item.extras(), 1);
        if (options.unique().isPresent()) {
            ledger.holdKey(options.unique().get(), pushed, options.untilDone());
        }
        addTracked(item, ready);
    }

    /** Gives a tracked item another body, batch or checkpoints. It keeps its place and its time. */
    public void replace(StoredItem item, StoredItem after) {
        tracked.relocate(item, after);
        ledger.replaced(item.extras(), after.extras());
        ledger.totals().noteLength(after.body().length());
    }

    /** Lets a later push store another item with the unique key of this one. */
    public void releaseUniqueKey(StoredItem item) {
        ledger.releaseKey(item);
    }

    private void addTracked(StoredItem item, boolean ready) {
        fresh.tail().skip(pushed, pushed + 1);
        if (ready) {
            tracked.addReady(item);
        } else {
            tracked.addUnready(item);
        }
        count(item.body().length());
    }

    void skipNumbers(NumberJump jump) {
        long next = pushed + jump.itemsFrom(pushed);
        fresh.tail().skip(pushed, next);
        ids = ids.skipping(pushed, next);
        pushed = next;
    }

    private void count(int itemBytes) {
        ledger.totals().noteLength(itemBytes);
        pushed++;
        ledger.totals().pushed(1);
    }

    /** Notes when the next fresh items come, to know their age. */
    private void noteArrival(long stampNanos) {
        if (ledger.countsJobs()) {
            context.jobs.arrived(id, pushed);
        }
        if (LevelRule.ITEM_AGES.appliesAt(context.level)) {
            fresh.tail().noteTime(pushed, stampNanos, context.timeOfDay.millis());
        }
    }

    /** Remembers the key of a push until this replicated time. */
    public void rememberKey(Label key, long endNanos) {
        keys.add(key, endNanos);
    }

    /** Forgets a key that it has. */
    public void forgetKey(Label key) {
        keys.forget(key);
    }

    /** Forgets the key that expires first, which must exist. */
    public void forgetFirstKey() {
        keys.forgetFirst();
    }

    // ---- ready items

    @Override
    public @Nullable ChunkName missingChunk() {
        return missingChunk;
    }

    public void setMissingChunk(@Nullable ChunkName chunk) {
        missingChunk = chunk;
    }

    /** The items that are here have an age from now on, if they had none. */
    void noteAge(long stampNanos) {
        if (fresh.size() > 0) {
            fresh.tail().noteTime(fresh.first(), stampNanos, TimeOfDay.UNKNOWN);
        }
    }

    // ---- groups and pace

    /** Keeps the place of an item that has just become a dead letter, so that the rest of its group waits. */
    public void hold(Label group, long place, ItemId item, int deadQueueId, long stampNanos) {
        Hold hold = new Hold(id, groups().get(group).name(), place, item, deadQueueId, stampNanos);
        tracked.addHold(hold);
        context.holding = context.holding.plus(hold);
    }

    /** Frees the place of a dead letter, unless that has happened. */
    void endHold(Hold hold) {
        if (heldGroups().all().contains(hold)) {
            tracked.removeHold(hold);
            context.holding = context.holding.minus(hold);
        }
    }

    private void endAllHolds() {
        heldGroups().all().forEach(this::endHold);
    }

    /** Moves the head of the list to its group: one item, or a part on disk without reading it. */
    public void setHeadAside() {
        ColdPart part = fresh.coldHead();
        if (part != null) {
            fresh.removeCold(part);
            tracked.addPart(part);
        } else {
            StoredItem item = fresh.removeFirstToTrack();
            tracked.addReady(item);
            setAsideBytes += item.body().length() + SET_ASIDE_RECORD_BYTES;
        }

        countGroups();
    }

    @Override
    public long setAsideBytes() {
        return setAsideBytes;
    }

    @Override
    public long mostHeldBack() {
        return mostHeldBack;
    }

    public void setMostHeldBack(long most) {
        mostHeldBack = most;
    }

    /** For a queue that was read from a snapshot. */
    public void restoreIndexed(StoredItem item, Standing standing) {
        tracked.add(item, standing);
    }

    public void endSearch() {
        setAsideBytes = 0;
    }

    /** For a queue that was read from a snapshot. */
    public void restoreSetAside(long bytes) {
        setAsideBytes = bytes;
    }

    /** For a queue that was read from a snapshot. */
    public void restorePartOfGroup(ColdPart part) {
        tracked.addPart(part);
    }

    /** Brings its part of the totals of groups up to date. */
    void countGroups() {
        int waiting = tracked.waitingCount();
        long referenceBytes = groups().referenceBytes();
        context.totals.addOfGroups(countedWaiting, waiting, referenceBytes - countedReferenceBytes);
        countedWaiting = waiting;
        countedReferenceBytes = referenceBytes;
    }

    @Override
    public Pace pace() {
        return pace;
    }

    public void setPace(Pace next) {
        pace = next;
    }

    /** Makes the queue fair, or for null no longer. It must be empty, or be read from a snapshot and have no items on disk yet. */
    public void resetTurns(@Nullable Turns empty, Unconverted unconverted) {
        tracked = tracked.under(empty, unconverted);
        context.anyFair |= empty != null;
    }

    /** Makes an ordered queue fair, and leaves its items to {@code FairSteps}. */
    void beginConversion() {
        context.anyFair = true;
        tracked.beginConversion(new Turns(settings.fairness()), pushed);
    }

    /** Changes the limits, tickets or paces of the groups of a fair queue. */
    public void setTurns(Turns next) {
        tracked.setTurns(next);
    }

    // ---- single items; each is passed as it is here

    /** Delivers a ready item under a lease, which counts towards the queue's rate. */
    public void lease(StoredItem item, StoredItem leased, long stampNanos) {
        ledger.leased(item);
        if (isTracked(item)) {
            tracked.deliver(item, leased, stampNanos);
        } else {
            fresh.remove(item);
            tracked.addUnready(leased);
        }
        GroupLeases.endAfter(this, item, context.level);
        pace = pace.delivered(settings.rate(), stampNanos);
    }

    /** Keeps an item from consumers until the time in its new record: that of an extended lease, or of a delay. */
    public void holdUntilDue(StoredItem item, StoredItem after) {
        relink(item, after, Standing.UNREADY);
    }

    /** Makes an item ready with a new record, at its old place in the order. */
    public void makeReady(StoredItem item, StoredItem after) {
        relink(item, after, Standing.DELIVERABLE);
    }

    /** As {@link #makeReady}, for an item that was never ready before. Its retention period begins. */
    public void makeFirstReady(StoredItem item, StoredItem after) {
        makeReady(item, after);
        beginRetention(item.number());
    }

    private void beginRetention(long number) {
        if (sqs.retention().countsAsReady(number)) {
            sqs = sqs.with(sqs.retention().firstReadyNow(number));
        }
    }

    private void relink(StoredItem item, StoredItem after, Standing standing) {
        if (isTracked(item)) {
            tracked.replace(item, after, standing);
        } else {
            fresh.remove(item);
            tracked.add(after, standing);
        }
    }

    /** Counts an attempt that has failed. */
    public void countFailure(StoredItem item) {
        context.jobs.ended(id, label, item, item.holder(), JobEvents.Ending.FAILED);
        ledger.attemptFailed();
    }

    // ---- departures

    /** Delivers the first fresh item, which must be in the heap, without a lease. Returns its body, and makes no record. */
    public Body popFresh(long stampNanos) {
        pace = pace.delivered(settings.rate(), stampNanos);
        if (ledger.hasTies() || context.watcher.watchesItems()) {
            depart(fresh.firstInHeap().firstItem(), Departure.POPPED);
        } else {
            ledger.depart(Departure.POPPED, 1);
        }
        long before = fresh.bytes();
        Body content = fresh.removeFirst();
        context.totals.countUnsent(before - fresh.bytes() - content.length());
        return content;
    }

    /** Delivers a ready tracked item without a lease, and returns its body. */
    public Body pop(StoredItem item, long stampNanos) {
        pace = pace.delivered(settings.rate(), stampNanos);
        tracked.deliver(item, null, stampNanos);
        depart(item, Departure.POPPED);
        GroupLeases.endAfter(this, item, context.level);
        context.totals.countUnsent(item.extras().attributeBytes());
        return item.content();
    }

    /** Removes an item whose record is in the heap. */
    public void remove(StoredItem item, Departure cause) {
        unlink(item);
        depart(item, cause);
    }

    /** Removes the items of one of {@link #parts}, without reading its chunk. */
    public void remove(ColdPart part, Departure cause) {
        unlink(part);
        ledger.depart(cause, part);
        context.watcher.itemsLeft(id);
    }

    /** Removes all items, also those on disk, without looking at one. Returns how many they were. */
    public long removeAll(Departure cause) {
        long count = itemCount();
        heldGroups().all().forEach(hold -> context.holding = context.holding.minus(hold));
        fresh = emptyList(context, pushed);
        tracked = tracked.cleared();
        sqs = sqs.isUsed() ? sqs.purged(pushed) : sqs;
        endSearch();
        countGroups();
        ledger.departAll(cause, count);
        context.watcher.itemsLeft(id);
        return count;
    }

    private void depart(StoredItem item, Departure cause) {
        ledger.depart(cause, item);
        if (context.watcher.watchesItems() && !holdsDone()) {
            context.watcher.itemLeft(id, idOf(item));
        }
    }

    private boolean isTracked(StoredItem item) {
        return item.deliveries() > 0 || fresh.size() == 0 || tracked.standingOf(item.number()) != null;
    }

    private void unlink(StoredItem item) {
        if (isTracked(item)) {
            tracked.remove(item);
        } else {
            fresh.remove(item);
        }
    }

    /** Takes one of {@link #parts} out of its collection. Its items depart, or are added again in another form. */
    void unlink(ColdPart part) {
        if (groups().parts().containsKey(part.first())) {
            tracked.removePart(part);
        } else {
            fresh.removeCold(part);
        }
    }

    /** Frees the bodies of deleted items if that pays. Not in a transaction, which would keep the old ones meanwhile. */
    public void compact() {
        fresh.tail().compact(context.store, pushed);
    }

    // ---- all

    @Override
    public boolean follows(LevelRule rule) {
        return rule.appliesAt(context.level);
    }

    @Override
    public ElapsedTime elapsed() {
        return context.elapsed;
    }

    /** Bytes of heap that it takes with all that it holds, and that time alone can add. */
    @Override
    public long heldBytes() {
        Label named = options.deadLetters().orElse(null);
        return EMPTY_BYTES
                + HeapSize.bytes(label.utf8().length)
                + (named == null ? 0 : 24 + 2 * HeapSize.WRAPPER + HeapSize.bytes(named.utf8().length))
                + (settings.equals(QueueSettings.DEFAULT) ? 0 : 56)
                + ledger.heldBytes()
                + (settings.rate().limits() ? 56 : 0)
                + ids.heldBytes()
                + sqs.heldBytes()
                + database.heldBytes()
                + fresh.heldBytes()
                + tracked.heldBytes()
                + reservedBytes()
                + keys.heldBytes();
    }

    /** Adds its part to the totals, after it was read from a snapshot. */
    void joinTotals() {
        ledger.totals().restore(itemCount(), fresh, tracked);
        countGroups();
    }

    @Override
    public long pushed() {
        return pushed;
    }

    @Override
    public Ledger ledger() {
        return ledger;
    }

    /** For a queue that is read from a snapshot. */
    public void restoreLedger(DataInputStream in) throws IOException {
        ledger.restore(in);
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public Label label() {
        return label;
    }

    @Override
    public QueueOptions options() {
        return options;
    }

    public void setOptions(QueueOptions newOptions) {
        options = newOptions;
    }

    @Override
    public QueueSettings settings() {
        return settings;
    }

    public void setSettings(QueueSettings newSettings) {
        settings = newSettings.equals(QueueSettings.DEFAULT) ? QueueSettings.DEFAULT : newSettings;
        if (settings.skipDead() || settings.fairness().fair()) {
            endAllHolds();
        }
    }

    @Override
    public SqsQueue sqs() {
        return sqs;
    }

    public void setSqs(SqsQueue next) {
        sqs = next;
    }

    @Override
    public ItemIds ids() {
        return ids;
    }

    /** For a queue that was read from a snapshot. */
    public void restoreIds(ItemIds stored) {
        ids = stored;
    }

    @Override
    public PushKeysView keys() {
        return keys;
    }

    @Override
    public FreshListView fresh() {
        return fresh;
    }

    @Override
    public TrackedItemsView tracked() {
        return tracked;
    }

    /** For {@code Spills}, which changes the form of items and neither adds nor removes one. */
    FreshList freshToPage() {
        return fresh;
    }

    ItemStore store() {
        return context.store;
    }

    /** As {@link #freshToPage}. */
    TrackedItems trackedToPage() {
        return tracked;
    }
}
