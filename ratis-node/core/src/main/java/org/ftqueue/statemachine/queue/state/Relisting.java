package org.ftqueue.statemachine.queue.state;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.FreshItems;
import org.ftqueue.statemachine.queue.items.FreshItemsView;
import org.ftqueue.statemachine.queue.items.FreshList;
import org.ftqueue.statemachine.queue.items.ItemPack;
import org.ftqueue.statemachine.queue.items.Lookahead;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.items.TrackedItems;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Applies one {@link BacklogCommand.Relist}: merges tracked dead letters and their neighbours in the list into one loaded part. */
final class Relisting {
    private static final int MOST_ITEMS = 4 * ItemPack.MAX_ITEMS;

    private final FreshList list;
    private final TrackedItems tracked;
    private final BacklogCommand.Relist command;
    private final List<ItemPack.Entry> merged = new ArrayList<>();

    Relisting(FreshList list, TrackedItems tracked, BacklogCommand.Relist command) {
        this.list = list;
        this.tracked = tracked;
        this.command = command;
    }

    void apply(ItemStore store) {
        // The ranges of parts must not overlap.
        Map.Entry<Long, ColdPart> cold = list.cold().ceilingEntry(command.first());
        long last = cold == null
                ? command.last()
                : Math.min(command.last(), cold.getValue().first() - 1);
        Iterator<StoredItem> ready = Lookahead.merge(
                StoredItem.BY_NUMBER,
                tracked.inHeap().from(Standing.DELIVERABLE, command.first()),
                tracked.inHeap().from(Standing.HELD_BACK, command.first()));
        while (ready.hasNext() && merged.size() < MOST_ITEMS) {
            StoredItem item = ready.next();
            if (item.number() > last) {
                break;
            } else if (item.isUntouchedDeadLetter() && addListedBelow(item.number())) {
                tracked.remove(item);
                merged.add(new ItemPack.Entry(item, ItemPack.Entry.timeOf(item), 0));
            }
        }
        if (!merged.isEmpty()) {
            list.addLoaded(merged.get(merged.size() - 1).item().number(), FreshItems.of(merged, store));
        }
    }

    /** Returns false if they are too many. */
    private boolean addListedBelow(long number) {
        while (merged.size() < MOST_ITEMS) {
            long key = list.keyFrom(command.first());
            FreshItemsView part = list.at(key);
            if (part.size() == 0 || part.first() > number) {
                return true;
            }
            merged.add(new ItemPack.Entry(part.firstItem(), part.firstTime(), 0));
            list.removeFirstOf(key);
        }
        return false;
    }
}
