package org.ftqueue.statemachine.queue.items;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.BodyList;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Items that are ready and were never delivered, packed, in the order of their numbers. A number says how many items came to the
 * queue before; those that are {@link TrackedItems} from the start leave gaps here.
 *
 * <p>Invariant: the first body is not that of a tombstone.
 */
public final class FreshItems implements FreshItemsView {
    /** Behind more tombstones in a row, a listing looks its place up: that passes up to a chunk of bodies, too. */
    private static final int MOST_BODIES_PASSED = 512;

    private BodyList bodies;
    private Numbering numbering;
    private final PushTimes times;
    private Runs runs = Runs.NONE;
    private Tombstones tombstones = Tombstones.NONE;

    /** As they are where no item was ever delayed or delivered under a lease. */
    public FreshItems(BodyList bodies, long pushed) {
        this(bodies, new Numbering(pushed - bodies.size()), new PushTimes());
    }

    private FreshItems(BodyList bodies, Numbering numbering, PushTimes times) {
        this.bodies = bodies;
        this.numbering = numbering;
        this.times = times;
    }

    /** Returns the items of a pack, with copies of their bodies. */
    public static FreshItems of(List<ItemPack.Entry> entries, ItemStore store) {
        FreshItems items = new FreshItems(store.newList(), entries.get(0).item().number());
        long expected = items.first();
        for (ItemPack.Entry entry : entries) {
            StoredItem item = entry.item();
            if (item.number() > expected) {
                items.numbering.skip(expected, item.number(), items.bodies.size());
            }
            expected = item.number() + 1;
            items.times.set(item.number(), entry.time());
            items.bodies.add(item.body());
            if (!item.extras().isEmpty()) {
                long pushedAtMillis = item.extras().id() == null ? TimeOfDay.UNKNOWN : item.pushedAtMillis();
                items.noteRun(new Runs.Run(item.number(), item.number(), pushedAtMillis, item.extras()));
            }
        }
        return items;
    }

    /** Shares the bodies: only one of the two may be pushed to afterwards; both may be read by removing. */
    FreshItems copy() {
        FreshItems copy = new FreshItems(bodies.copy(), numbering.copy(), times.copy());
        copy.runs = runs;
        copy.tombstones = tombstones;
        return copy;
    }

    /** Takes back what a copy was pushed that nobody uses any more. */
    public void forgetCopy() {
        bodies.forgetCopy();
    }

    /** Also those of tombstones. */
    BodyList bodies() {
        return bodies;
    }

    @Override
    public long size() {
        return bodies.size() - tombstones.count();
    }

    @Override
    public long bytes() {
        return bodies.bytes() - tombstones.bytes();
    }

    @Override
    public long extrasBytes() {
        return runs.heldBytes();
    }

    @Override
    public long heldBytes() {
        return bodies.heldBytes()
                + numbering.heldBytes()
                + times.heldBytes()
                + runs.heldBytes()
                + tombstones.heldBytes();
    }

    // ---- the end

    /** Returns the list, to add the items from this number on. */
    public BodyList addingFrom(long number) {
        if (bodies.size() == 0) {
            numbering.beginAt(number);
        }
        return bodies;
    }

    /** Notes the extras of the items that were added last. */
    public void noteRun(Runs.Run run) {
        runs = runs.appended(run);
    }

    /** Notes when the items from this number on arrive. */
    public void noteTime(long number, long stampNanos, long dayMillis) {
        times.note(number, numbering.first(), stampNanos, dayMillis);
    }

    /** Leaves out the numbers from the one after the last item to below {@code end}. */
    public void skip(long first, long end) {
        numbering.skip(first, end, bodies.size());
    }

    // ---- the head

    @Override
    public long first() {
        return numbering.first();
    }

    @Override
    public StoredItem firstItem() {
        return item(first(), bodies.first(), times.of(first()));
    }

    @Override
    public PushTimes.Time firstTime() {
        return times.of(first());
    }

    @Override
    public Body firstContent() {
        return bodies.first().after(firstAttributeBytes());
    }

    @Override
    public @Nullable Label firstGroup() {
        Runs.Run run = runs.of(first());
        return run == null ? null : run.extras().group();
    }

    @Override
    public long firstRunItems() {
        Runs.Run run = runs.of(first());
        return run == null ? 0 : run.last() - first() + 1;
    }

    private int firstAttributeBytes() {
        Runs.Run run = runs.of(first());
        return run == null ? 0 : run.extras().attributeBytes();
    }

    /** Removes the first item, and returns what {@link #firstContent} did. */
    Body removeFirst() {
        int attributeBytes = firstAttributeBytes();
        runs = runs.withoutHead(first());
        Body removed = removeFirstAndTombstones();
        if (bodies.size() == 0) {
            times.clear();
        }
        return removed.after(attributeBytes);
    }

    private Body removeFirstAndTombstones() {
        Body removed = removeFirstBody();
        for (long dead = tombstones.runAt(first()); dead > 0; dead = tombstones.runAt(first())) {
            long bytes = 0;
            for (long i = 0; i < dead; i++) {
                bytes += removeFirstBody().length();
            }
            tombstones = tombstones.withoutFirstRun(bytes);
        }
        return removed;
    }

    private Body removeFirstBody() {
        Body body = bodies.removeFirst();
        numbering.advance();
        return body;
    }

    @Override
    public long firstSinceNanos() {
        return times.of(first()).stampNanos();
    }

    // ---- any item

    /** Returns the item with this number, or null. Its body is valid until the command ends. */
    @Nullable
    StoredItem get(long number) {
        if (numbering.ceiling(number) != number || tombstones.contains(number)) {
            return null;
        }
        long index = numbering.indexOf(number);
        return index < bodies.size() ? item(number, bodies.from(index).next(), times.of(number)) : null;
    }

    /** Returns the item that came from elsewhere with this id, or null. */
    @Nullable
    StoredItem getMoved(ItemId id) {
        long number = runs.numberOf(id);
        return number == Runs.ABSENT ? null : get(number);
    }

    private StoredItem item(long number, Body body, PushTimes.Time time) {
        Runs.Run run = runs.of(number);
        ItemExtras extras = run == null ? ItemExtras.NONE : run.extrasOf(number);
        long pushedAtMillis = run == null || extras.id() == null ? time.dayMillis() : run.pushedAtMillis();
        return StoredItem.of(number, body, 0, pushedAtMillis, extras);
    }

    /** Removes an item that {@link #get} returned. */
    void remove(StoredItem item) {
        if (item.number() == first()) {
            removeFirst();
        } else {
            runs = runs.withoutLater(item.number());
            tombstones = tombstones.plus(item.number(), item.body().length());
        }
    }

    /**
     * Frees the bodies of tombstones once they are more than half of the list, so the copying costs no more than removing them did.
     * The old list shrinks while the new one grows, since admission leaves no memory for both.
     *
     * @param end the number of the next item of the queue
     */
    public void compact(ItemStore store, long end) {
        if (tombstones.count() + tombstones.bytes() <= size() + bytes()) {
            return;
        }
        BodyList kept = store.newList();
        Numbering numbers = new Numbering(first());
        long expected = first();
        while (bodies.size() > 0) {
            if (first() > expected) {
                numbers.skip(expected, first(), kept.size());
            }
            expected = first() + 1;
            kept.add(removeFirstAndTombstones());
        }
        if (end > expected) {
            numbers.skip(expected, end, kept.size());
        }
        bodies = kept;
        numbering = numbers;
    }

    @Override
    public Iterator<StoredItem> from(long number) {
        long start = numbering.ceiling(number);
        return new Walk(start, bodiesFrom(start));
    }

    /** @param number as {@link Numbering#ceiling} returned it */
    private Iterator<Body> bodiesFrom(long number) {
        long index = numbering.indexOf(number);
        return index < bodies.size() ? bodies.from(index) : Collections.emptyIterator();
    }

    private final class Walk implements Iterator<StoredItem> {
        private Iterator<Body> rest;

        /** Of the next body of {@link #rest}. */
        private long number;

        private PushTimes.Time time;
        private long timeChangesAt;

        Walk(long number, Iterator<Body> rest) {
            this.rest = rest;
            this.number = number;
            this.time = times.of(number);
            this.timeChangesAt = times.changesAfter(number);
        }

        @Override
        public boolean hasNext() {
            while (rest.hasNext() && tombstones.contains(number)) {
                skipTo(tombstones.endOf(number));
            }
            return rest.hasNext();
        }

        /** @param end the numbers up to it have no gap */
        private void skipTo(long end) {
            long skipped = end - number;
            number = numbering.ceiling(end);
            if (skipped > MOST_BODIES_PASSED) {
                rest = bodiesFrom(number);
                return;
            }
            for (long i = 0; i < skipped; i++) {
                rest.next();
            }
        }

        @Override
        public StoredItem next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            if (number >= timeChangesAt) {
                time = times.of(number);
                timeChangesAt = times.changesAfter(number);
            }
            return item(number, nextBody(), time);
        }

        private Body nextBody() {
            number = numbering.ceiling(number + 1);
            return rest.next();
        }
    }

    // ---- snapshots

    /** All but the bodies. */
    void writeNumbersTo(DataOutputStream out, RecordFormat format) throws IOException {
        numbering.writeTo(out);
        times.writeTo(out, format);
        if (format.hasRecords()) {
            runs.writeTo(out, format);
            tombstones.writeTo(out);
        }
    }

    @Override
    public void writeBodiesTo(DataOutputStream out) throws IOException {
        bodies.writeTo(out);
    }

    static FreshItems read(DataInputStream in, RecordFormat format) throws IOException {
        FreshItems read = new FreshItems(format.store().readList(in), Numbering.read(in), PushTimes.read(in, format));
        if (format.hasRecords()) {
            read.runs = Runs.read(in, format);
            read.tombstones = Tombstones.read(in);
        }
        return read;
    }

    @Override
    public boolean hasMoved() {
        return !runs.byId().isEmpty();
    }
}
