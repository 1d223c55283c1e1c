package org.ftqueue.statemachine.queue.paging;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.ItemPack;
import org.ftqueue.statemachine.queue.state.ColdIds;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.ReadyOnDisk;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Plans spills and loads from frozen queues. Any thread. */
record BacklogView(Map<Integer, QueueView> queues, ItemStore store, Chunks chunks, long mostReferenceBytes)
        implements Backlog.View {

    /** Bounds one round of reads for ids or for single bodies. */
    private static final int MOST_READS = 1_024;

    private static final int MOST_STALLED_LINES = 10;

    /** Of each item, a chunk has a record beside its body. */
    private static final int LEAST_RECORD_BYTES = 2;

    @Override
    public List<byte[]> spills(long freedBytes, long mostBytes, int chunkBytes, IntToLongFunction keptBytes) {
        return new SpillPlan(chunkBytes, keptBytes)
                .commands(queues.values(), freedBytes, mostBytes).stream()
                        .map(command -> command.encode(store))
                        .toList();
    }

    @Override
    public List<Backlog.Load> load(Backlog.Want want, long aheadBytes) {
        QueueView queue = queues.get(want.queueId());
        if (queue != null && want.count() > 0 && !want.ids().isEmpty()) {
            return bodies(queue, want.ids());
        } else if (queue != null && want.count() == Backlog.Want.OF_TASK) {
            return load(new Backlog.Want(queue.id(), 1, List.of(), ReadyOnDisk.firstNumber(queue)), aheadBytes);
        }
        if (queue == null || (!queue.hasReadyOnDisk() && queue.groups().parts().isEmpty() && want.place() < 0)) {
            return List.of();
        }
        if (!want.ids().isEmpty()) {
            Loads loads = new Loads(queue, store, chunks);
            ColdIds.partsWith(queue, want.ids()).values().stream()
                    .limit(MOST_READS)
                    .forEach(part -> loads.addPicked(part, want.ids()));
            return loads.finish(false);
        }
        long itemBytes = queue.bytes() / Math.max(1, queue.itemCount()) + LEAST_RECORD_BYTES;
        long inHeap = ReadyOnDisk.bytesBefore(queue, 2L * ItemPack.MAX_ITEMS, aheadBytes);
        // The count ends at a group that begins on disk, and says nothing about the list then.
        boolean counted = !queue.groups().firstParts().contains(ReadyOnDisk.firstNumber(queue));
        // One chunk at a time: its entry is written while consumers are answered, whereas several in a row hold them
        // up.
        boolean due = inHeap <= Math.max(aheadBytes / 2, aheadBytes - Item.MAX_BYTES);
        long ahead = counted && due && itemBytes <= aheadBytes ? aheadBytes - inHeap : 0;
        // A transaction can need more than fills one reply, since each of its steps has that limit.
        long lacking = ReadyOnDisk.lacking(queue, want.count());
        Loads loads = new Loads(queue, store, chunks);
        GroupLoads ofGroups = new GroupLoads(queue, loads);
        if (!ofGroups.addNeeded(want.place())) {
            // Reads end at a missing chunk, which a transaction may have passed.
            long from = queue.missingChunk() == null ? 0 : want.place();
            addFirst(loads, queue, from, ahead, lacking > 0 ? lacking : want.count());
        }
        ofGroups.addAhead();
        return loads.finish(true);
    }

    private List<Backlog.Load> bodies(QueueView queue, List<ItemId> ids) {
        Loads loads = new Loads(queue, store, chunks);
        for (ItemId id : ids) {
            StoredItem item = queue.find(id);
            if (item != null && item.body() instanceof ColdBody body) {
                loads.addBody(item.number(), body);
            }
        }
        return loads.finish(true);
    }

    /** Returns a load of the first ready item that is on disk. */
    private List<Backlog.Load> first(QueueView queue) {
        Loads loads = new Loads(queue, store, chunks);
        if (!new GroupLoads(queue, loads).addNeeded(ReadyOnDisk.firstNumber(queue))) {
            addFirst(loads, queue, 0, 0, 1);
        }
        return loads.finish(true);
    }

    /**
     * Adds the ready items on disk from a number on, apart from groups' parts: so many bytes, and so many items unless fewer fill a reply.
     */
    private static void addFirst(Loads loads, QueueView queue, long from, long bytes, long count) {
        Iterator<ColdPart> parts =
                queue.fresh().cold().tailMap(from, true).values().iterator();
        Iterator<StoredItem> items = queue.tracked().coldReadyFrom(from);
        ColdPart part = parts.hasNext() ? parts.next() : null;
        StoredItem item = items.hasNext() ? items.next() : null;
        long leftItems = count;
        for (int reads = 0; reads < MOST_READS; reads++) {
            if (loads.bytes() >= bytes && (leftItems <= 0 || loads.bytes() >= QueueCommand.MAX_BATCH_BYTES)) {
                break;
            }
            if (item != null && (part == null || item.number() < part.first())) {
                loads.addBody(item.number(), (ColdBody) item.body());
                leftItems--;
                item = items.hasNext() ? items.next() : null;
            } else if (part != null) {
                long left = Math.max(
                        (bytes - loads.bytes()) * part.packedBytes() / part.loadedBytes(),
                        leftItems * (part.packedBytes() / part.size() + 1));
                // A rest costs another read of the whole chunk.
                boolean whole = 2 * left >= part.packedBytes();
                if (!whole && leftItems <= 0 && 2 * loads.bytes() >= bytes) {
                    break;
                }
                leftItems -= part.size();
                loads.addFront(part, whole ? part.packedBytes() : left);
                part = parts.hasNext() ? parts.next() : null;
            } else {
                break;
            }
        }
    }

    @Override
    public List<Backlog.Load> tidy(long mostBytes, int chunkBytes, long mostParts) {
        List<Backlog.Load> loads = new ArrayList<>();
        queues.values().stream().filter(ReadyOnDisk::isMissing).forEach(queue -> loads.addAll(first(queue)));
        loads.addAll(new TidyPlan(store, chunks, mostBytes)
                .loads(queues.values(), chunkBytes, mostParts, mostReferenceBytes));
        return loads;
    }

    @Override
    public Backlog.Figures figures() {
        long items = 0;
        long bytes = 0;
        int stalledQueues = 0;
        List<String> stalled = new ArrayList<>();
        for (QueueView queue : queues.values()) {
            items += queue.fresh().coldItems()
                    + queue.groups().partItems()
                    + queue.tracked().coldCount();
            bytes += queue.fresh().coldBytes()
                    + queue.groups().partBytes()
                    + queue.tracked().coldBytes();
            if (ReadyOnDisk.isMissing(queue) && stalledQueues++ < MOST_STALLED_LINES) {
                stalled.add(ReadyOnDisk.describeMissing(queue));
            }
        }
        return new Backlog.Figures(items, bytes, stalled, stalledQueues);
    }
}
