package org.ftqueue.statemachine.queue;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.statemachine.machine.CopyOnWriteTable;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.BodyList;
import org.ftqueue.statemachine.queue.store.StoredItem;

/**
 * One queue: items that were never given out, and those that were or that are delayed. Ready items come in the order of their
 * numbers, which is that of the pushes.
 */
final class Queue extends CopyOnWriteTable.Row<Queue> {
    /** The objects of an empty queue, and its places in the tables by id and by label. */
    private static final long EMPTY_BYTES = 588;

    private final int id;
    private final Label label;
    private final Totals totals;
    private final FreshItems fresh;
    private final TrackedItems tracked;
    private final PushKeys keys;
    private QueueOptions options;

    /** The number of the next item. */
    private long pushed;

    private long popped;

    /** @param totals of all queues; this one keeps its part of them */
    Queue(int id, Label label, QueueOptions options, Totals totals, BodyList empty) {
        this(
                id,
                label,
                options,
                totals,
                new Content(new FreshItems(empty, 0), new TrackedItems(), new PushKeys()),
                0,
                0);
    }

    /** What a queue holds. */
    record Content(FreshItems fresh, TrackedItems tracked, PushKeys keys) {
        long items() {
            return fresh.items().size() + tracked.size();
        }
    }

    /** @throws IllegalArgumentException if more items are there than ever came */
    Queue(int id, Label label, QueueOptions options, Totals totals, Content content, long pushed, long popped) {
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
        Content content = new Content(fresh.copy(), tracked.copy(), keys.copy());
        return new Queue(id, label, options, totals, content, pushed, popped);
    }

    /** Undoes what was done to a copy that nobody uses any more. */
    void forgetCopy() {
        fresh.forgetCopy();
    }

    // ---- pushes

    void push(List<byte[]> added) {
        BodyList items = fresh.addingFrom(pushed);
        for (int i = 0; i < added.size(); i++) {
            byte[] item = added.get(i);
            items.add(item);
            count(item.length);
        }
    }

    /** Adds an item that comes from another queue. */
    void push(Body moved) {
        fresh.addingFrom(pushed).add(moved);
        count(moved.length());
    }

    /** Notes when the next items come, to know their age. */
    void notePush(long stampNanos) {
        fresh.note(pushed, stampNanos);
    }

    void pushDelayed(Body item, long readyAtNanos) {
        fresh.skip(pushed, pushed + 1);
        tracked.addUnready(new StoredItem(pushed, item, 0, false, readyAtNanos));
        count(item.length());
    }

    private void count(int itemBytes) {
        totals.noteLength(itemBytes);
        pushed++;
        totals.pushed(1);
    }

    // ---- ready items

    long readyCount() {
        return fresh.items().size() + tracked.readyCount();
    }

    private boolean firstIsFresh() {
        StoredItem first = tracked.firstReady();
        return first == null || fresh.items().size() > 0 && fresh.first() < first.number();
    }

    /** Returns whether the first so many ready items, or all if there are fewer, have records of their own. */
    boolean firstAreTracked(int count) {
        return fresh.items().size() == 0 || tracked.readyCountBelow(fresh.first()) >= count;
    }

    /**
     * Takes the first ready item away for good.
     *
     * @throws IllegalStateException if there is none
     */
    Body pop() {
        popped++;
        if (firstIsFresh()) {
            totals.poppedOne();
            return fresh.removeFirst();
        }
        return untrack(tracked.firstReady()).body();
    }

    /** Gives the first ready item out; it stays in the queue. */
    StoredItem lease(long untilNanos) {
        StoredItem first;
        if (firstIsFresh()) {
            first = new StoredItem(fresh.first(), fresh.removeFirst().retained(), 0, false, 0);
        } else {
            first = tracked.firstReady();
            tracked.remove(first);
        }
        StoredItem leased = first.leasedUntil(untilNanos);
        tracked.addUnready(leased);
        return leased;
    }

    /** The first ready item, left where it is. */
    Body top() {
        return firstIsFresh() ? fresh.items().first() : tracked.firstReady().body();
    }

    /** Whether the first so many ready items all pass. */
    boolean firstItemsMatch(long count, Predicate<Body> test) {
        if (count == 1) {
            return test.test(top());
        }
        FreshItems otherFresh = fresh.copy();
        TrackedItems otherTracked = tracked.copy();
        Queue look = new Queue(
                id, label, options, new Totals(), new Content(otherFresh, otherTracked, keys), pushed, popped);
        for (long i = 0; i < count; i++) {
            if (!test.test(look.pop())) {
                return false;
            }
        }
        return true;
    }

    /**
     * Since when an item has been ready; the largest number if there is none, or nobody knows. The first one may have come back
     * just now, before others that have waited for long; of those that came back, no other is looked at.
     */
    long readySinceNanos() {
        StoredItem cameBack = tracked.firstReady();
        return Math.min(fresh.firstSinceNanos(), cameBack == null ? Long.MAX_VALUE : cameBack.readyAtNanos());
    }

    /** The items that are here have an age from now on, if they had none. */
    void noteAge(long stampNanos) {
        if (fresh.items().size() > 0) {
            fresh.note(fresh.first(), stampNanos);
        }
    }

    // ---- items with a state of their own

    TrackedItems tracked() {
        return tracked;
    }

    /** The item was worked on, or moved away. */
    void settle(StoredItem item) {
        popped++;
        untrack(item);
    }

    private StoredItem untrack(StoredItem item) {
        tracked.remove(item);
        totals.poppedOne();
        return item;
    }

    void setReady(StoredItem before, StoredItem after) {
        tracked.remove(before);
        tracked.addReady(after);
    }

    void setUnready(StoredItem before, StoredItem after) {
        tracked.remove(before);
        tracked.addUnready(after);
    }

    // ---- all

    /** Ready or not. */
    long itemCount() {
        return fresh.items().size() + tracked.size();
    }

    /** Sum of the lengths of all items. */
    long bytes() {
        return fresh.items().bytes() + tracked.bytes();
    }

    /** Bytes of heap that it takes, with all that it holds. */
    long heldBytes() {
        Label named = options.deadLetters().orElse(null);
        return EMPTY_BYTES
                + HeapSize.bytes(label.utf8().length)
                + (named == null ? 0 : 24 + 2 * HeapSize.WRAPPER + HeapSize.bytes(named.utf8().length))
                + fresh.heldBytes()
                + tracked.heldBytes()
                + keys.heldBytes();
    }

    /** Adds its part to the totals, after it was read from a snapshot. */
    void joinTotals() {
        totals.add(itemCount());
        fresh.items().forEachLength(totals::noteLength);
        tracked.all().forEach(item -> totals.noteLength(item.body().length()));
    }

    /** Removes its part of the totals; nothing may be done to the queue afterwards. */
    void leaveTotals() {
        totals.add(-itemCount());
    }

    /** The queue without items. */
    Queue purged(BodyList empty) {
        leaveTotals();
        Content content = new Content(new FreshItems(empty, pushed), new TrackedItems(), keys.copy());
        return new Queue(id, label, options, totals, content, pushed, popped);
    }

    /** Items ever pushed. */
    long pushed() {
        return pushed;
    }

    /** Items ever popped, acknowledged or moved away; those purged are not among them. */
    long popped() {
        return popped;
    }

    int id() {
        return id;
    }

    Label label() {
        return label;
    }

    QueueOptions options() {
        return options;
    }

    void setOptions(QueueOptions newOptions) {
        options = newOptions;
    }

    /** Where items go that were given out too often. */
    Optional<Label> deadLetters() {
        return options.deadLettersOf(label);
    }

    PushKeys keys() {
        return keys;
    }

    FreshItems fresh() {
        return fresh;
    }
}
