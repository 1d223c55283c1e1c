package org.ftqueue.statemachine.queue.state;

import java.util.Iterator;
import java.util.Map;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.RejectionDetail.Obstacle;
import org.ftqueue.api.RejectionHints;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.FreshItemsView;
import org.ftqueue.statemachine.queue.items.FreshList;
import org.ftqueue.statemachine.queue.items.FreshListView;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Says where the ready items of a queue that are in the heap end, and those on disk begin. Changes nothing. */
public final class ReadyOnDisk {

    private ReadyOnDisk() {}

    /** Returns the number of the first ready item whose body is on disk, or {@link StoredItem#NO_NUMBER}. */
    public static long firstNumber(QueueView queue) {
        ColdPart part = queue.fresh().firstCold();
        return Math.min(
                Math.min(
                        part == null ? StoredItem.NO_NUMBER : part.first(),
                        queue.groups().firstOnDisk()),
                queue.tracked().firstColdReadyNumber());
    }

    /** Returns the part that begins with that item; null if that item is tracked, or there is none. */
    public static @Nullable ColdPart firstPart(QueueView queue) {
        return partAt(queue, firstNumber(queue));
    }

    /** Returns the part of the list or of a group that begins with this number, or null. */
    static @Nullable ColdPart partAt(QueueView queue, long first) {
        Map.Entry<Long, ColdPart> ofList = queue.fresh().cold().ceilingEntry(first);
        return ofList != null && ofList.getValue().first() == first
                ? ofList.getValue()
                : queue.groups().parts().get(first);
    }

    /** Returns the chunk of that item, or null. */
    static @Nullable ChunkName firstChunk(QueueView queue) {
        StoredItem tracked = queue.tracked().get(firstNumber(queue));
        if (tracked != null) {
            return ((ColdBody) tracked.body()).chunk();
        }
        ColdPart part = firstPart(queue);
        return part == null ? null : part.chunk();
    }

    /** Returns whether the leader has found no good copy of that chunk. */
    public static boolean isMissing(QueueView queue) {
        ChunkName missing = queue.missingChunk();
        return missing != null && missing.equals(firstChunk(queue));
    }

    /** Returns one line about a queue for which {@link #isMissing} holds. Replicas compare it. */
    public static String describeMissing(QueueView queue) {
        return RejectionHints.of(Obstacle.STALLED, queue.label(), String.valueOf(queue.missingChunk()));
    }

    /** Returns by how many the ready items before that item are fewer than this; 0 if they fill a reply. */
    public static long lacking(QueueView queue, int count) {
        Sum sum = before(queue, count);
        return sum.isEnough() ? 0 : count - sum.items;
    }

    private static Sum before(QueueView queue, long enoughItems) {
        Sum sum = new Sum(firstNumber(queue), enoughItems);
        FreshListView list = queue.fresh();
        Iterator<? extends Map.Entry<Long, ? extends FreshItemsView>> parts =
                list.loaded().entrySet().iterator();
        boolean reachesTail = list.cold().isEmpty();
        while (parts.hasNext() && !sum.isEnough()) {
            Map.Entry<Long, ? extends FreshItemsView> part = parts.next();
            if (!sum.add(part.getKey(), part.getValue())) {
                reachesTail = false;
                break;
            }
        }
        if (reachesTail) {
            sum.add(FreshList.TAIL_KEY, list.tail());
        }
        if (!sum.isEnough()) {
            sum.add(queue.tracked().inHeap().from(Standing.DELIVERABLE, 0));
        }
        return sum;
    }

    /** Counts the items below a number, until there are enough. */
    private static final class Sum {
        private final long end;
        private final long enoughItems;

        private long items;
        private long bytes;

        Sum(long end, long enoughItems) {
            this.end = end;
            this.enoughItems = enoughItems;
        }

        boolean isEnough() {
            return items >= enoughItems || bytes >= QueueCommand.MAX_BATCH_BYTES;
        }

        /** Returns whether all of the part is below the number. */
        boolean add(long key, FreshItemsView part) {
            if (key < end) {
                items += part.size();
                bytes += part.bytes();

            } else if (part.size() > 0 && part.first() < end) {
                add(part.from(0));
            }
            return key < end;
        }

        void add(Iterator<StoredItem> rest) {
            while (!isEnough() && rest.hasNext()) {
                StoredItem item = rest.next();
                if (item.number() >= end) {
                    return;
                }
                items++;
                bytes += item.body().length();
            }
        }
    }
}
