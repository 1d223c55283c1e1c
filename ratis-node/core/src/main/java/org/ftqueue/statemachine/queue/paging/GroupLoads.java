package org.ftqueue.statemachine.queue.paging;

import java.util.Iterator;
import java.util.Set;
import java.util.TreeSet;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.queue.delivery.GroupSearch;
import org.ftqueue.statemachine.queue.delivery.ItemsAhead;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Chooses which parts of the groups of one frozen queue come back from disk. Used once. */
final class GroupLoads {
    private static final int MOST_GROUPS = 256;
    private static final int MOST_EXAMINED = 2_048;

    // All groups of a queue share these, so that what is loaded need not go to disk again.
    private static final int SHARED_ITEMS = GroupSearch.MANY_WAITING / 5;
    private static final long SHARED_BYTES = 2 << 20;

    private final QueueView queue;
    private final Loads loads;
    private final Set<Long> added = new TreeSet<>();

    private final long aheadBytes;

    GroupLoads(QueueView queue, Loads loads, long aheadBytes) {
        this.aheadBytes = Math.min(SHARED_BYTES, aheadBytes / 2);
        this.queue = queue;
        this.loads = loads;
    }

    /** Adds so many items of a group if a part begins with this number, and returns whether one does. */
    boolean addNeeded(long number, int count) {
        return queue.groups().parts().containsKey(number) && add(number, count);
    }

    /** Adds the next items of the groups that begin on disk, and of those that will when their leased items are acknowledged. */
    void addAhead() {
        if (queue.groups().parts().isEmpty()) {
            return;
        }
        long endBytes = loads.bytes() + aheadBytes;
        for (Iterator<Long> free = ItemsAhead.partsOfGroups(queue); free.hasNext() && hasSpace(endBytes); ) {
            add(free.next(), 1);
        }
        Iterator<StoredItem> unready = queue.tracked().inHeap().from(Standing.UNREADY, 0);
        for (int seen = 0; seen < MOST_EXAMINED && unready.hasNext() && hasSpace(endBytes); seen++) {
            StoredItem item = unready.next();
            Label name = item.extras().group();
            if (name != null && item.leaseHolds() && queue.groups().get(name).continuesOnDisk()) {
                add(queue.groups().get(name).firstOnDisk(), 1);
            }
        }
    }

    /** Adds the next items of the parts with these first numbers, as far as they fit. */
    void addAhead(Iterator<Long> parts) {
        for (long endBytes = loads.bytes() + aheadBytes; parts.hasNext() && hasSpace(endBytes); ) {
            add(parts.next(), 1);
        }
    }

    private boolean hasSpace(long endBytes) {
        return added.size() < MOST_GROUPS && loads.bytes() < endBytes;
    }

    private boolean add(long first, int count) {
        if (added.add(first)) {
            ColdPart part = queue.groups().part(first);
            long itemBytes = part.packedBytes() / part.size();
            long share = Math.min(SHARED_ITEMS, aheadBytes / itemBytes)
                    / queue.groups().groupsWithParts();
            // Each load reads the whole chunk. What is too much for the heap goes to the index, from where it is read
            // singly.
            long least = queue.indexes() ? part.chunk().length() / BodyReads.MOST_READ_PER_BYTE / itemBytes + 1 : 1;
            long items = Math.max(Math.max(count, least), share);
            loads.addOfGroup(part, (int) items, items * (itemBytes + 1));
        }
        return true;
    }
}
