package org.ftqueue.statemachine.queue.items;

import java.util.List;
import java.util.function.LongUnaryOperator;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** The grouping of an ordered queue. Invariant: the {@link Standing} of a ready item follows from its {@link Group}. */
enum OrderedGrouping implements Grouping {
    INSTANCE;

    @Override
    public QueueKind kind() {
        return QueueKind.ORDERED;
    }

    @Override
    public @Nullable Turns turns() {
        return null;
    }

    @Override
    public Grouping copy() {
        return this;
    }

    @Override
    public Grouping cleared() {
        return this;
    }

    @Override
    public void add(TrackedItems items, StoredItem item, Standing standing) {
        Label name = item.extras().group();
        if (name == null) {
            items.put(item, standing);
        } else {
            items.put(
                    TrackedItems.sharing(item, items.groups().get(name).name()),
                    standing == Standing.UNREADY ? standing : Standing.HELD_BACK);
            items.change(name, group -> group.plus(item.number(), TrackedItems.leasesOf(item, standing)));
        }
        items.countOrderedLeases(name, TrackedItems.leasesOf(item, standing));
    }

    @Override
    public void remove(TrackedItems items, StoredItem item) {
        Standing standing = items.drop(item);
        Label name = item.extras().group();
        if (name != null) {
            items.change(name, group -> group.minus(item.number(), TrackedItems.leasesOf(item, standing)));
        }
        items.countOrderedLeases(name, -TrackedItems.leasesOf(item, standing));
    }

    @Override
    public void replace(TrackedItems items, StoredItem item, StoredItem after, Standing standing) {
        remove(items, item);
        add(items, after, standing);
    }

    @Override
    public void deliver(TrackedItems items, StoredItem item, @Nullable StoredItem leased, long stampNanos) {
        remove(items, item);
        if (leased != null) {
            add(items, leased, Standing.UNREADY);
        }
    }

    @Override
    public void relocate(TrackedItems items, StoredItem item, StoredItem same) {
        Label name = same.extras().group();
        Standing standing = items.drop(item);
        items.put(
                name == null
                        ? same
                        : TrackedItems.sharing(same, items.groups().get(name).name()),
                standing);
    }

    @Override
    public void countPart(TrackedItems items, ColdPart part, int sign) {
        // Its Group has all that an ordered queue needs.
    }

    @Override
    public void replacePart(TrackedItems items, ColdPart part, List<StoredItem> loaded, List<ColdPart> rest) {
        items.unlink(part);
        loaded.forEach(items::addReady);
        rest.forEach(items::link);
    }

    @Override
    public void orderedLeasesChanged(TrackedItems items, @Nullable Label name) {
        // Its Group has counted them.
    }

    @Override
    public LongUnaryOperator numbersOf(TrackedItems items, Label group) {
        return items.groups().get(group)::trackedAfter;
    }

    @Override
    public boolean limitsSearches() {
        return true;
    }

    @Override
    public @Nullable StoredItem firstReady(TrackedItems items) {
        return items.first(Standing.DELIVERABLE);
    }

    @Override
    public long firstColdReadyNumber(TrackedItems items) {
        StoredItem item = items.onDisk().first(Standing.DELIVERABLE);
        return item == null ? StoredItem.NO_NUMBER : item.number();
    }

    @Override
    public long dueNanos() {
        return Deadline.NEVER;
    }

    @Override
    public long heldBytes() {
        return 0;
    }

    @Override
    public long reservedBytes(TrackedItems items, long deadLetters, int onDisk) {
        return items.groups().bytesOf(onDisk);
    }
}
