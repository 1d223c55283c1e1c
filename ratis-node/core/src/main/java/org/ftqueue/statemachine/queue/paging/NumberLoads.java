package org.ftqueue.statemachine.queue.paging;

import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.queue.delivery.ItemsAhead;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.FreshItemsView;
import org.ftqueue.statemachine.queue.items.ItemPack;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Reads an ordered queue ahead, in the order of its numbers. */
record NumberLoads(QueueView queue, Loads loads, long aheadBytes) implements ReadAhead {

    /** Of each item, a chunk has a record beside its body. */
    private static final int LEAST_RECORD_BYTES = 2;

    @Override
    public void add(Backlog.Want want, Moment now) {
        if (want.count() == Backlog.Want.OF_TASK) {
            add(new Backlog.Want(queue.id(), 1, List.of(), ReadyItems.firstOnDisk(queue)), now);
            return;
        } else if (!want.isUrgent() && ReadyItems.isMissing(queue)) {
            // A queue knows one missing chunk, and a later one must not take its place.
            addMissing();
            return;
        }
        // A transaction can need more than fills one reply, since each of its steps has that limit.
        long lacking = ItemsAhead.lacking(queue, want.count());
        Upcoming.ofGroups(queue, want.place(), 1).forEach(loads::addBody);
        GroupLoads ofGroups = new GroupLoads(queue, loads, aheadBytes);
        if (!ofGroups.addNeeded(want.place(), want.count())) {
            StoredItem awaited = queue.tracked().get(want.place());
            if (!queue.groups().isEmpty() && (awaited == null || !awaited.isOnDisk())) {
                loads.markAsSearch();
            }
            // Reads end at a missing chunk, which a transaction may have passed.
            long from = queue.missingChunk() == null ? 0 : want.place();
            addFirst(from, aheadOfList(), lacking > 0 ? lacking : want.count());
        }
        Upcoming.ofGroups(queue, want.place(), want.count()).forEach(loads::addAhead);
        if (queue.tracked().onDisk().size() > 0
                && (want.isUrgent()
                        || Upcoming.of(queue, now, aheadBytes, Upcoming.Reach.NEAR).stream()
                                .anyMatch(StoredItem::isOnDisk))) {
            Upcoming.of(queue, now, aheadBytes, Upcoming.Reach.LOADED).forEach(loads::addAhead);
        }
        ofGroups.addAhead();
    }

    @Override
    public void addMissing() {
        if (!new GroupLoads(queue, loads, 0).addNeeded(ReadyItems.firstOnDisk(queue), 1)) {
            addFirst(0, 0, 1);
        }
    }

    /** Returns how many bytes of the list are to be loaded ahead. */
    private long aheadOfList() {
        ColdPart next = queue.fresh().firstCold();
        if (next == null) {
            return 0;
        }
        long items = 0;
        long inHeap = 0;
        for (FreshItemsView part : queue.fresh().loaded().headMap(next.last()).values()) {
            items += part.size();
            inHeap += part.bytes() + part.extrasBytes();
        }
        // One chunk at a time: its entry is written while consumers are answered, and several would hold them up.
        boolean due =
                items < 2L * ItemPack.MAX_ITEMS && inHeap <= Math.max(aheadBytes / 2, aheadBytes - Item.MAX_BYTES);
        return due && queue.bytes() / queue.itemCount() + LEAST_RECORD_BYTES <= aheadBytes ? aheadBytes - inHeap : 0;
    }

    /**
     * Adds the ready items on disk from a number on, apart from groups' parts: so many, or a reply's fill; of the list, so many bytes.
     */
    private void addFirst(long from, long bytes, long count) {
        ItemsAhead.OnDisk ahead = new ItemsAhead.OnDisk(queue, from);
        long leftItems = count;
        for (int reads = 0; reads < BacklogView.MOST_READS; ) {
            if (loads.bytes() >= bytes && (leftItems <= 0 || loads.bytes() >= QueueCommand.MAX_BATCH_BYTES)) {
                break;
            }
            StoredItem item = leftItems > 0 ? ahead.pollItem() : null;
            if (item != null) {
                loads.addBody(item);
                // Retries that become due push loaded items back. If those did not count, a waiting take would load
                // a further batch each time.
                leftItems -= 1 + ahead.passLoaded(leftItems - 1);
                continue;
            }
            ColdPart part = ahead.pollPart();
            if (part == null) {
                break;
            }
            long left = Math.max(
                    (bytes - loads.bytes()) * part.packedBytes() / part.loadedBytes(),
                    leftItems * (part.packedBytes() / part.size() + 1));
            // A rest costs another read of the whole chunk.
            boolean whole = 2 * left >= part.packedBytes();
            if (!whole && leftItems <= 0 && 2 * loads.bytes() >= bytes) {
                break;
            }
            leftItems -= part.size();
            reads++;
            loads.addFront(part, whole ? part.packedBytes() : left);
        }
    }
}
