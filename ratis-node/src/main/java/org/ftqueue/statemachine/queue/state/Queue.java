package org.ftqueue.statemachine.queue.state;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.machine.CopyOnWriteTable;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.FreshItems;
import org.ftqueue.statemachine.queue.items.FreshList;
import org.ftqueue.statemachine.queue.items.Groups;
import org.ftqueue.statemachine.queue.items.ItemIds;
import org.ftqueue.statemachine.queue.items.ItemPack;
import org.ftqueue.statemachine.queue.items.PushKeys;
import org.ftqueue.statemachine.queue.items.Runs;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.items.TrackedItems;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.BodyList;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * One queue: items that were never given out, and those that were or that are delayed. Ready items come in the order of their
 * numbers, which is that of the pushes, unless their groups hold them back: see {@link NextItem}.
 */
public final class Queue extends CopyOnWriteTable.Row<Queue> {
    /** The objects of an empty queue, and its places in the tables by id and by label. */
    private static final long EMPTY_BYTES = 1_000;

    /** Is added to {@link #setAsideBytes} for each item, so that a search through short items counts as long too. */
    private static final int SET_ASIDE_RECORD_BYTES = 200;

    private final int id;
    private final Label label;
    private final Totals totals;
    private final FreshList fresh;
    private final TrackedItems tracked;
    private final PushKeys keys;
    private QueueOptions options;
    private QueueSettings settings = QueueSettings.DEFAULT;
    private ItemIds ids = ItemIds.FIRST;
    private Pace pace = Pace.FREE;
    private SqsQueue sqs = SqsQueue.NONE;

    /** How much was set aside, item by item, in the search that is going on. */
    private long setAsideBytes;

    // What the totals have of this queue's groups.
    private int countedWaiting;
    private long countedReferenceBytes;

    /** Whether it had groups or limits on its pace when {@link Heads} last saw it. No part of the state. */
    private boolean wasRestricted;

    /** The chunk that no node gave the leader when it was needed for the first ready items; otherwise null. */
    private @Nullable ChunkName missingChunk;

    /** The number of the next item. */
    private long pushed;

    private long popped;

    /** @param totals of all queues; this one keeps its part of them */
    public Queue(int id, Label label, QueueOptions options, Totals totals, BodyList empty) {
        this(
                id,
                label,
                options,
                totals,
                new Content(new FreshList(new FreshItems(empty, 0)), new TrackedItems(), new PushKeys()),
                0,
                0);
    }

    /** What a queue holds. */
    public record Content(FreshList fresh, TrackedItems tracked, PushKeys keys) {
        public long items() {
            return fresh.size() + tracked.size() + tracked.groups().partItems();
        }
    }

    /** @throws IllegalArgumentException if more items are there than ever came */
    public Queue(int id, Label label, QueueOptions options, Totals totals, Content content, long pushed, long popped) {
        if (popped < 0 || pushed - popped < content.items()) {
            throw new IllegalArgumentException("queue " + id + " holds " + content.items() + " items of " + pushed
                    + " pushed and " + popped + " popped");
        }
        this.id = id;
        this.label = label;
        this.options = options;
        this.totals = totals;
        this.fresh = content.fresh();
        this.tracked = content.tracked();
        this.keys = content.keys();
        this.pushed = pushed;
        this.popped = popped;
    }

    @Override
    protected Queue copy() {
        return with(new Content(fresh.copy(), tracked.copy(), keys.copy()));
    }

    private Queue with(Content content) {
        Queue queue = new Queue(id, label, options, totals, content, pushed, popped);
        queue.settings = settings;
        queue.ids = ids;
        queue.pace = pace;
        queue.sqs = sqs;
        queue.setAsideBytes = setAsideBytes;
        queue.countedWaiting = countedWaiting;
        queue.countedReferenceBytes = countedReferenceBytes;
        queue.wasRestricted = wasRestricted;
        queue.missingChunk = missingChunk;
        return queue;
    }

    /** Undoes what was done to a copy that nobody uses any more. */
    void forgetCopy() {
        fresh.tail().forgetCopy();
    }

    // ---- pushes

    /** Must be called before items are pushed; returns the id of the first. */
    public ItemId nextId(int era) {
        ids = ids.from(pushed, era);
        return new ItemId(id, pushed, era);
    }

    /** Adds ready items, each of which begins with its attributes. */
    public void push(List<byte[]> added, ItemExtras extras) {
        long first = pushed;
        BodyList items = fresh.tail().addingFrom(first);
        for (int i = 0; i < added.size(); i++) {
            byte[] item = added.get(i);
            items.add(item);
            count(item.length);
        }
        if (!extras.isEmpty()) {
            fresh.tail().noteRun(new Runs.Run(first, pushed - 1, TimeOfDay.UNKNOWN, extras));
        }
    }

    /** Adds an item of another queue as a ready one with no deliveries. From level 3 on, its extras have its id. */
    public void arrive(StoredItem item, long stampNanos) {
        if (item.extras().expires() || item.body() instanceof ColdBody) {
            Body body = item.body().retained();
            long readyAtNanos = item.extras().expires() ? item.readyAtNanos() : stampNanos;
            pushTracked(StoredItem.of(pushed, body, readyAtNanos, item.pushedAtMillis(), item.extras()), true);
            return;
        }
        fresh.tail().addingFrom(pushed).add(item.body());
        if (!item.extras().isEmpty()) {
            fresh.tail().noteRun(new Runs.Run(pushed, pushed, item.pushedAtMillis(), item.extras()));
        }
        count(item.body().length());
    }

    /** Notes when the next ready items come, to know their age. */
    void noteTime(long stampNanos, long dayMillis) {
        fresh.tail().noteTime(pushed, stampNanos, dayMillis);
    }

    /** Adds an item whose number is {@link #pushed}. */
    public void pushTracked(StoredItem item, boolean ready) {
        fresh.tail().skip(pushed);
        if (ready) {
            tracked.addReady(item);
        } else {
            tracked.addUnready(item);
        }
        count(item.body().length());
    }

    private void count(int itemBytes) {
        totals.noteLength(itemBytes);
        pushed++;
        totals.pushed(1);
    }

    // ---- ready items

    /** Returns how many items are ready, also if their groups hold them back. */
    public long readyCount() {
        return fresh.size() + tracked.readyCount() + groups().partItems();
    }

    /**
     * Returns whether a take or a pop gets an item now. The first one can have expired if more did at once than one entry removes.
     */
    public boolean delivers(long stampNanos) {
        return !settings.paused()
                && NextItem.exists(this)
                && NextItem.allowed(this, stampNanos) > 0
                && (tracked.nextExpiryNanos() > stampNanos
                        || firstIsFresh()
                        || tracked.firstReady().expiresAtNanos() > stampNanos)
                && !isStalled();
    }

    /** Returns whether the body of any ready item is on disk, apart from those that wait with their groups. */
    public boolean hasReadyOnDisk() {
        return !fresh.cold().isEmpty()
                || tracked.firstColdReadyNumber() != FreshList.NONE
                || !groups().firstParts().isEmpty();
    }

    /** Returns whether the first ready item, which must exist, is in the heap. Only then may it be looked at or removed. */
    public boolean firstIsInHeap() {
        return !hasReadyOnDisk() || firstNumber() < ReadyOnDisk.firstNumber(this);
    }

    private long firstNumber() {
        if (firstIsFresh()) {
            return fresh.size() == 0 ? FreshList.NONE : fresh.first();
        }
        return tracked.firstReady().number();
    }

    /** Returns whether the first ready item is in a chunk that is missing. */
    public boolean isStalled() {
        return ReadyOnDisk.isMissing(this) && !firstIsInHeap();
    }

    public @Nullable ChunkName missingChunk() {
        return missingChunk;
    }

    public void setMissingChunk(@Nullable ChunkName chunk) {
        missingChunk = chunk;
    }

    private boolean firstIsFresh() {
        StoredItem first = tracked.firstReady();
        return first == null || fresh.size() > 0 && fresh.first() < first.number();
    }

    /** Returns whether the first so many ready items, or all if there are fewer, have records of their own. */
    public boolean firstAreTracked(int count) {
        return fresh.size() == 0 || tracked.readyCountBelow(fresh.first()) >= count;
    }

    /**
     * Takes the first ready item away for good.
     *
     * @throws IllegalStateException if there is none
     */
    public Body pop() {
        popped++;
        if (firstIsFresh()) {
            totals.add(-1);
            totals.countPopped();
            long before = fresh.bytes();
            Body content = fresh.removeFirst();
            totals.countUnsent(before - fresh.bytes() - content.length());
            return content;
        }
        StoredItem first = tracked.firstReady();
        delete(first);
        totals.countPopped();
        totals.countUnsent(first.extras().attributeBytes());
        return first.content();
    }

    /** The first ready item with its record, left where it is. */
    public StoredItem firstReady() {
        return firstIsFresh() ? fresh.firstInHeap().firstItem() : tracked.firstReady();
    }

    /** The body of the first ready item, left where it is. */
    public Body top() {
        return firstIsFresh()
                ? fresh.firstInHeap().firstContent()
                : tracked.firstReady().content();
    }

    /** Returns a copy from which items can be popped to look at them. It has totals of its own. */
    public Queue scratchCopy() {
        return new Queue(
                id, label, options, new Totals(), new Content(fresh.copy(), tracked.copy(), keys), pushed, popped);
    }

    /**
     * Since when an item has been ready; the largest number if there is none, or nobody knows. The first one may have come back
     * just now, before others that have waited for long; of those that came back, no other is looked at.
     */
    public long readySinceNanos() {
        StoredItem cameBack = tracked.firstReady();
        return Math.min(
                Math.min(fresh.firstSinceNanos(), tracked.heldBackSinceNanos()),
                cameBack == null ? Long.MAX_VALUE : cameBack.readyAtNanos());
    }

    /** The items that are here have an age from now on, if they had none. */
    void noteAge(long stampNanos) {
        if (fresh.size() > 0) {
            fresh.tail().noteTime(fresh.first(), stampNanos, TimeOfDay.UNKNOWN);
        }
    }

    // ---- groups and pace

    public Groups groups() {
        return tracked.groups();
    }

    /** Moves the head of the list to its group: one item, or a part on disk without reading it. */
    public void setHeadAside() {
        ColdPart part = fresh.coldHead();
        if (part != null) {
            fresh.removeCold(part);
            tracked.addPart(part);
        } else {
            FreshItems head = fresh.firstInHeap();
            StoredItem item = new ItemPack.Entry(head.firstItem(), head.firstTime(), 0).tracked();
            fresh.removeFirst();
            tracked.addReady(item);
            setAsideBytes += item.body().length() + SET_ASIDE_RECORD_BYTES;
        }

        countGroups();
    }

    public long setAsideBytes() {
        return setAsideBytes;
    }

    /** Returns a bound on how many items the search that is going on has set aside one by one. */
    public int mostSetAside() {
        return (int) (Math.min(setAsideBytes, NextItem.LONG_SEARCH_BYTES) / SET_ASIDE_RECORD_BYTES);
    }

    void endSearch() {
        setAsideBytes = 0;
    }

    /** For a queue that was read from a snapshot. */
    public void restoreSetAside(long bytes) {
        setAsideBytes = bytes;
    }

    /** Brings its part of the totals of groups up to date. */
    void countGroups() {
        int waiting = tracked.waitingCount();
        long referenceBytes = groups().referenceBytes();
        totals.addOfGroups((long) waiting - countedWaiting, referenceBytes - countedReferenceBytes);
        countedWaiting = waiting;
        countedReferenceBytes = referenceBytes;
    }

    /** Returns whether a change of it can concern {@link Heads}. */
    boolean needsHeads() {
        return wasRestricted || setAsideBytes > 0 || isRestricted();
    }

    void headsAreDone() {
        wasRestricted = isRestricted();
    }

    private boolean isRestricted() {
        return !groups().isEmpty() || settings.rate().limits() || settings.maxLeased() > 0;
    }

    public Pace pace() {
        return pace;
    }

    public void setPace(Pace next) {
        pace = next;
    }

    /** Must be called for each item that a take or a pop gets. */
    public void countDelivery(long stampNanos) {
        pace = pace.delivered(settings.rate(), stampNanos);
    }

    // ---- single items; each is passed as it is here

    public TrackedItems tracked() {
        return tracked;
    }

    public ItemId idOf(StoredItem item) {
        return item.extras().id() == null
                ? ids.of(id, item.number())
                : item.extras().id();
    }

    /** Returns the item with this id, or null; also if it is in a part on disk. */
    public StoredItem find(ItemId wanted) {
        StoredItem item = tracked.getMoved(wanted);
        item = item == null ? fresh.getMoved(wanted) : item;
        if (item == null && wanted.queueId() == id && wanted.number() < pushed) {
            item = tracked.get(wanted.number());
            item = item == null ? fresh.get(wanted.number()) : item;
        }
        return item != null && idOf(item).equals(wanted) ? item : null;
    }

    /** The item was worked on, or moved away. */
    public void settle(StoredItem item) {
        popped++;
        totals.countPopped();
        delete(item);
    }

    /** Throws the item away; it does not count as popped. */
    public void delete(StoredItem item) {
        remove(item);
        totals.add(-1);
    }

    public void setReady(StoredItem before, StoredItem after) {
        remove(before);
        tracked.addReady(after);
    }

    public void setUnready(StoredItem before, StoredItem after) {
        remove(before);
        tracked.addUnready(after);
    }

    private void remove(StoredItem item) {
        if (item.deliveries() > 0 || tracked.get(item.number()) != null) {
            tracked.remove(item);
        } else {

            fresh.remove(item);
        }
    }

    /** Frees the bodies of deleted items if that pays. Not in a transaction, which would keep the old ones meanwhile. */
    public void compact(ItemStore store) {
        fresh.tail().compact(store, pushed);
    }

    // ---- all

    /** Ready or not. */
    public long itemCount() {
        return fresh.size() + tracked.size() + groups().partItems();
    }

    /** Sum of the lengths of all items. */
    public long bytes() {
        return fresh.bytes() + tracked.bytes() + groups().partBytes();
    }

    /** Bytes of heap that it takes, with all that it holds. */
    public long heldBytes() {
        Label named = options.deadLetters().orElse(null);
        return EMPTY_BYTES
                + HeapSize.bytes(label.utf8().length)
                + (named == null ? 0 : 24 + 2 * HeapSize.WRAPPER + HeapSize.bytes(named.utf8().length))
                + (settings.equals(QueueSettings.DEFAULT) ? 0 : 40)
                + (settings.rate().limits() ? 56 : 0)
                + ids.heldBytes()
                + sqs.heldBytes()
                + fresh.heldBytes()
                + tracked.heldBytes()
                + keys.heldBytes();
    }

    /** The part of {@link #heldBytes} that could go to disk. */
    public long movableBytes() {
        return fresh.movableBytes() + tracked.movableBytes() + tracked.waitingBytes();
    }

    /** Returns the parts on disk of its list and of its groups. */
    public Stream<ColdPart> parts() {
        return Stream.concat(fresh.cold().values().stream(), groups().parts().values().stream());
    }

    /** Removes one of {@link #parts}. */
    public void removePart(ColdPart part) {
        if (groups().parts().containsKey(part.first())) {
            tracked.removePart(part);
        } else {
            fresh.removeCold(part);
        }
    }

    /** Adds its part to the totals, after it was read from a snapshot. */
    void joinTotals() {
        totals.add(itemCount());
        countGroups();
        headsAreDone();
        fresh.forEachLength(totals::noteLength);
        groups().parts().values().forEach(part -> totals.noteLength(part.longestBytes()));
        tracked.all().forEach(item -> totals.noteLength(item.body().length()));
    }

    /** Removes its part of the totals; nothing may be done to the queue afterwards. */
    void leaveTotals() {
        totals.add(-itemCount());
        totals.addOfGroups(-countedWaiting, -countedReferenceBytes);
    }

    /** The queue without items. */
    public Queue purged(BodyList empty) {
        leaveTotals();
        Queue purged = with(new Content(new FreshList(new FreshItems(empty, pushed)), new TrackedItems(), keys.copy()));
        purged.sqs = sqs.isUsed() ? sqs.purged(pushed) : sqs;
        purged.setAsideBytes = 0;
        purged.countedWaiting = 0;
        purged.countedReferenceBytes = 0;
        return purged;
    }

    /** Items ever pushed. */
    public long pushed() {
        return pushed;
    }

    /** Items ever popped, acknowledged or moved away; those purged or deleted are not among them. */
    public long popped() {
        return popped;
    }

    public int id() {
        return id;
    }

    public Label label() {
        return label;
    }

    public QueueOptions options() {
        return options;
    }

    public void setOptions(QueueOptions newOptions) {
        options = newOptions;
    }

    public QueueSettings settings() {
        return settings;
    }

    public void setSettings(QueueSettings newSettings) {
        settings = newSettings.equals(QueueSettings.DEFAULT) ? QueueSettings.DEFAULT : newSettings;
    }

    public SqsQueue sqs() {
        return sqs;
    }

    public void setSqs(SqsQueue next) {
        sqs = next;
    }

    public ItemIds ids() {
        return ids;
    }

    /** For a queue that was read from a snapshot. */
    public void restoreIds(ItemIds stored) {
        ids = stored;
    }

    /** Where items go that were given out too often. */
    public Optional<Label> deadLetters() {
        return options.deadLettersOf(label);
    }

    public PushKeys keys() {
        return keys;
    }

    public FreshList fresh() {
        return fresh;
    }
}
