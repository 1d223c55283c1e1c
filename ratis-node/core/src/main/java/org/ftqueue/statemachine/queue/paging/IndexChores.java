package org.ftqueue.statemachine.queue.paging;

import java.util.Iterator;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.ItemIndex;
import org.ftqueue.statemachine.queue.items.Lookahead;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Loads the items that failed while they were on disk, so that they can go back there in a form that takes less heap. */
final class IndexChores {
    /** About what the index entry of a dead letter takes. */
    private static final int ENTRY_BYTES = 40;

    /** About what the reference to a pack takes more than that to a chunk of the index. So large items stay in the index. */
    private static final int PACK_BYTES = 288;

    /** Less heap is not worth a write, however many queues there are. */
    private static final int LEAST_BYTES = 2 << 10;

    private IndexChores() {}

    /**
     * Adds items of one queue until the load has so many bytes.
     *
     * @param busy whether consumers will soon take the dead letters anyway
     * @param sharing how many queues have an index; what is not worth the writes must be little for all of them together
     */
    static void add(QueueView queue, Loads loads, long bytes, int chunkBytes, boolean busy, long sharing) {
        long leastBytes = Math.min(chunkBytes / 4, Math.max(LEAST_BYTES, chunkBytes / sharing));
        ItemIndex index = queue.tracked().onDisk();
        // Behind a blocked group, they would be set aside again. A fair queue has no list.
        boolean blocked = !queue.kind().usesList()
                || (!queue.groups().isEmpty() && queue.tracked().count(Standing.UNREADY) > 0);
        long savedOfEach = ENTRY_BYTES
                - PACK_BYTES
                        * (index.storedBytes() + index.lateFailureBytes())
                        / Math.max(1, index.size())
                        / chunkBytes;
        if (!busy && !blocked && index.listableCount() * savedOfEach > leastBytes) {
            addDeadLetters(queue, loads, bytes);
        } else if (textBytes(index) - addedReferenceBytes(index, chunkBytes) > leastBytes) {
            for (Iterator<StoredItem> items = index.withLateFailures(); items.hasNext() && loads.bytes() < bytes; ) {
                loads.addBody(items.next());
            }
        }
    }

    /** Returns about the heap that late failures take. Neighbours share equal texts in the index, but would not on disk. */
    private static long textBytes(ItemIndex index) {
        return Math.min(index.lateFailureBytes(), index.entryBytes() - (long) ENTRY_BYTES * index.size());
    }

    /** Returns the heap for the references to the further chunks that late failures would fill. */
    private static long addedReferenceBytes(ItemIndex index, int chunkBytes) {
        return ItemIndex.BYTES_PER_CHUNK * index.lateFailureBytes() / chunkBytes;
    }

    /** Adds the first ones, with the parts among whose items they lie. */
    private static void addDeadLetters(QueueView queue, Loads loads, long bytes) {
        Lookahead<StoredItem> items = Lookahead.of(queue.tracked().onDisk().listable());
        StoredItem item = items.next();
        long first = item.number();
        long last = first;
        Lookahead<ColdPart> parts =
                Lookahead.of(queue.fresh().cold().tailMap(first, true).values().iterator());
        for (; item != null && (item.number() == first || loads.bytes() < bytes); item = items.poll()) {
            ColdPart part = parts.peek();
            if (part != null && part.last() < item.number()) {
                break;
            } else if (part != null && part.first() < item.number()) {
                loads.addFront(parts.next(), part.packedBytes());
            }
            loads.addBody(item);
            last = item.number();
        }
        loads.addLast(new BacklogCommand.Relist(queue.id(), first, last));
    }
}
