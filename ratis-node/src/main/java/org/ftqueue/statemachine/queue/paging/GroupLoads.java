package org.ftqueue.statemachine.queue.paging;

import java.util.Iterator;
import java.util.Set;
import java.util.TreeSet;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.queue.state.Heads;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Chooses which waiting items of one frozen queue come back from disk. Used once. */
final class GroupLoads {
    private static final int MOST_GROUPS = 256;
    private static final int MOST_EXAMINED = 2_048;
    private static final int MOST_ITEMS_OF_A_GROUP = 256;

    // All groups of a queue share these, so that what is loaded need not go to disk again.
    private static final int SHARED_ITEMS = Heads.MANY_WAITING / 2;
    private static final long SHARED_BYTES = 2 << 20;

    private final QueueView queue;
    private final Loads loads;
    private final Set<Long> added = new TreeSet<>();

    GroupLoads(QueueView queue, Loads loads) {
        this.queue = queue;
        this.loads = loads;
    }

    /** Adds the item of a group with this number, if it is on disk. Returns whether it is in a part of its group. */
    boolean addNeeded(long number) {
        StoredItem tracked = queue.tracked().get(number);
        if (tracked != null && tracked.extras().group() != null && tracked.body() instanceof ColdBody body) {
            loads.addBody(number, body);
        }
        return queue.groups().parts().containsKey(number) && add(number);
    }

    /** Adds the next items of the groups that begin on disk, and of those that will when their leased items are acknowledged. */
    void addAhead() {
        if (queue.groups().parts().isEmpty()) {
            return;
        }
        long endBytes = loads.bytes() + SHARED_BYTES;
        for (Iterator<Long> free = queue.groups().firstParts().iterator(); free.hasNext() && hasSpace(endBytes); ) {
            add(free.next());
        }
        Iterator<StoredItem> unready = queue.tracked().unreadyFrom(0);
        for (int seen = 0; seen < MOST_EXAMINED && unready.hasNext() && hasSpace(endBytes); seen++) {
            StoredItem item = unready.next();
            Label name = item.extras().group();
            if (name != null && item.leaseHolds() && queue.groups().get(name).continuesOnDisk()) {
                add(queue.groups().get(name).firstOnDisk());
            }
        }
    }

    private boolean hasSpace(long endBytes) {
        return added.size() < MOST_GROUPS && loads.bytes() < endBytes;
    }

    private boolean add(long first) {
        if (added.add(first)) {
            int sharing = queue.groups().groupsWithParts();
            loads.addOfGroup(
                    queue.groups().part(first),
                    Math.max(1, Math.min(MOST_ITEMS_OF_A_GROUP, SHARED_ITEMS / sharing)),
                    Math.max(1, SHARED_BYTES / sharing));
        }
        return true;
    }
}
