package org.ftqueue.statemachine.queue.paging;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.queue.delivery.ItemsAhead;
import org.ftqueue.statemachine.queue.delivery.Next;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.FreshItemsView;
import org.ftqueue.statemachine.queue.items.ItemPack;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.state.BatchTable;
import org.ftqueue.statemachine.queue.state.ColdIds;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Plans spills and loads from frozen queues. Any thread. */
record BacklogView(
        NavigableMap<Integer, QueueView> queues,
        QueueWindow window,
        Overall overall,
        Moment now,
        ItemStore store,
        Chunks chunks)
        implements Backlog.View {

    /** Bounds the parts that one load reads. */
    private static final int MOST_READS = 1_024;

    private static final int MOST_STALLED_LINES = 10;

    /** Of each item, a chunk has a record beside its body. */
    private static final int LEAST_RECORD_BYTES = 2;

    /** What a plan knows of the queues outside its window. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Overall(int[] recentIds, BatchTable batches, boolean manyWait, long mostReferenceBytes) {}

    @Override
    public Backlog.Window window(int fromId) {
        QueueWindow part = QueueWindow.of(queues, fromId, overall.recentIds());
        return new Backlog.Window(
                new BacklogView(queues, part, overall, now, store, chunks), part.nextId(), part.count());
    }

    @Override
    public Backlog.History history(Backlog.@Nullable History begun) {
        EvictionPlan plan = begun == null ? new EvictionPlan(store) : (EvictionPlan) begun;
        plan.countNext(queues.headMap(0, false), overall.batches());
        return plan;
    }

    @Override
    public List<byte[]> spills(
            long freedBytes, long mostBytes, int chunkBytes, IntToLongFunction keptBytes, IntPredicate keepsList) {
        return new SpillPlan(now, mostBytes, chunkBytes, keptBytes, keepsList)
                .commands(window, overall.manyWait(), freedBytes).stream()
                        .map(command -> command.encode(store))
                        .toList();
    }

    @Override
    public List<Backlog.Load> load(Backlog.Want want, long aheadBytes) {
        QueueView queue = queues.get(want.queueId());
        if (queue != null && want.count() > 0 && !want.ids().isEmpty()) {
            return bodies(queue, want.ids());
        } else if (queue != null && queue.turns() == null && want.count() == Backlog.Want.OF_TASK) {
            return load(new Backlog.Want(queue.id(), 1, List.of(), ReadyItems.firstOnDisk(queue)), aheadBytes);
        }
        if (queue == null) {
            return List.of();
        } else if (!want.isUrgent() && ReadyItems.isMissing(queue)) {
            // A queue knows one missing chunk, and a later one must not take its place.
            return first(queue);
        }
        Loads loads = new Loads(queue, store, chunks);
        if (!want.ids().isEmpty()) {
            Picks picks = new Picks(queue, want.ids(), store, now);
            ColdIds.partsWith(queue, want.ids()).values().stream()
                    .limit(MOST_READS)
                    .forEach(part -> loads.addPicked(part, picks));
            return loads.finish(false);
        }
        Turns turns = queue.turns();
        if (turns != null) {
            new TurnLoads(queue, turns, loads, aheadBytes).add(want, now);
            return loads.finish(true);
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
            addFirst(loads, queue, from, aheadOfList(queue, aheadBytes), lacking > 0 ? lacking : want.count());
        }
        Upcoming.ofGroups(queue, want.place(), want.count()).forEach(loads::addAhead);
        if (queue.tracked().onDisk().size() > 0
                && (want.isUrgent()
                        || Upcoming.of(queue, now, aheadBytes, Upcoming.Reach.NEAR).stream()
                                .anyMatch(StoredItem::isOnDisk))) {
            Upcoming.of(queue, now, aheadBytes, Upcoming.Reach.LOADED).forEach(loads::addAhead);
        }
        ofGroups.addAhead();
        return loads.finish(true);
    }

    /** Returns how many bytes of the list are to be loaded ahead. */
    private static long aheadOfList(QueueView queue, long aheadBytes) {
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

    private List<Backlog.Load> bodies(QueueView queue, List<ItemId> ids) {
        Loads loads = new Loads(queue, store, chunks);
        for (ItemId id : ids) {
            StoredItem item = queue.find(id);
            if (item != null) {
                loads.addBody(item);
            }
        }
        return loads.finish(true);
    }

    /** Returns a load of the first ready item that is on disk. */
    private List<Backlog.Load> first(QueueView queue) {
        Loads loads = new Loads(queue, store, chunks);
        Turns turns = queue.turns();
        if (turns != null) {
            new TurnLoads(queue, turns, loads, 0).addMissing();
        } else if (!new GroupLoads(queue, loads, 0).addNeeded(ReadyItems.firstOnDisk(queue), 1)) {
            addFirst(loads, queue, 0, 0, 1);
        }
        return loads.finish(true);
    }

    /**
     * Adds the ready items on disk from a number on, apart from groups' parts: so many, or a reply's fill; of the list, so many bytes.
     */
    private static void addFirst(Loads loads, QueueView queue, long from, long bytes, long count) {
        ItemsAhead.OnDisk ahead = new ItemsAhead.OnDisk(queue, from);
        long leftItems = count;
        for (int reads = 0; reads < MOST_READS; ) {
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

    @Override
    public List<Backlog.Load> tidy(long mostBytes, int chunkBytes, long mostParts, IntPredicate busy, boolean mayGrow) {
        List<Backlog.Load> loads = new ArrayList<>();
        window.queues().stream().filter(ReadyItems::isMissing).forEach(queue -> loads.addAll(first(queue)));
        // If all queues together exceed a limit, some window exceeds its share.
        loads.addAll(new TidyPlan(store, chunks, mostBytes, busy, mayGrow)
                .loads(
                        window.queues(),
                        chunkBytes,
                        mostParts / window.count(),
                        overall.mostReferenceBytes() / window.count()));
        return loads;
    }

    @Override
    public List<byte[]> searchLimits(long leastHeldBack, long mostHeapBytes) {
        List<byte[]> commands = new ArrayList<>();
        for (QueueView queue : window.queues()) {
            boolean limited = queue.mostHeldBack() > 0;
            boolean stops = Math.max(queue.mostHeldBack(), queue.heldBackCount()) >= leastHeldBack
                    || (queue.tracked().waitingCount() > 0 && queue.tracked().movableBytes(true) > mostHeapBytes);
            if (now.indexes() && stops != limited && queue.turns() == null) {
                commands.add(
                        new BacklogCommand.LimitSearch(queue.id(), stops ? queue.heldBackCount() : 0).encode(store));
            }
        }
        return commands;
    }

    @Override
    public long indexEntries() {
        return window.queues().stream()
                .mapToLong(queue -> queue.tracked().onDisk().size())
                .sum();
    }

    @Override
    public Backlog.Figures figures() {
        long items = 0;
        long bytes = 0;
        int stalledQueues = 0;
        List<String> stalled = new ArrayList<>();
        for (QueueView queue : window.queues()) {
            if (queue.holdsDone()) {
                continue;
            }
            items += queue.fresh().coldItems()
                    + queue.groups().partItems()
                    + queue.tracked().onDisk().size();
            bytes += queue.fresh().coldBytes()
                    + queue.groups().partBytes()
                    + queue.tracked().onDisk().bytes();
            if (ReadyItems.isMissing(queue) && stalledQueues++ < MOST_STALLED_LINES) {
                stalled.add(Next.STALLED.hint(queue));
            }
        }
        return new Backlog.Figures(items, bytes, stalled, stalledQueues, (int)
                window.queues().stream().filter(ReadyItems::isStopped).count());
    }
}
