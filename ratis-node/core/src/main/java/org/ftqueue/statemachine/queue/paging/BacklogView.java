package org.ftqueue.statemachine.queue.paging;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import org.ftqueue.api.ItemId;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.queue.delivery.Next;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.items.ItemIndex;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.state.BatchTable;
import org.ftqueue.statemachine.queue.state.ColdIds;
import org.ftqueue.statemachine.queue.state.FairSteps;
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
    static final int MOST_READS = 1_024;

    private static final int MOST_STALLED_LINES = 10;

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
        }
        if (queue == null) {
            return List.of();
        }
        Loads loads = new Loads(queue, store, chunks);
        if (!want.ids().isEmpty()) {
            Picks picks = new Picks(queue, want.ids(), store, now);
            ColdIds.partsWith(queue, want.ids()).values().stream()
                    .limit(MOST_READS)
                    .forEach(part -> loads.addPicked(part, picks));
            return loads.finish(false);
        }
        ReadAhead.of(queue, loads, aheadBytes).add(want, now);
        return loads.finish(true);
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

    /** Returns a load of a leased item in the queue's missing chunk, whose job needs it for the next checkpoint. */
    private List<Backlog.Load> missingLeased(QueueView queue) {
        ItemIndex index = queue.tracked().onDisk();
        for (Iterator<StoredItem> items = index.in(index.useOf(Objects.requireNonNull(queue.missingChunk())));
                items.hasNext(); ) {
            StoredItem item = items.next();
            if (item.leaseHolds()) {
                return bodies(queue, List.of(queue.idOf(item)));
            }
        }
        return List.of();
    }

    /** Returns a load of the first ready item that is on disk. */
    private List<Backlog.Load> first(QueueView queue) {
        Loads loads = new Loads(queue, store, chunks);
        ReadAhead.of(queue, loads, 0).addMissing();
        return loads.finish(true);
    }

    @Override
    public List<Backlog.Load> tidy(long mostBytes, int chunkBytes, long mostParts, IntPredicate busy, boolean mayGrow) {
        List<Backlog.Load> loads = new ArrayList<>();
        window.queues().stream().filter(ReadyItems::awaitsRepair).forEach(queue -> loads.addAll(first(queue)));
        window.queues().stream()
                .filter(queue -> queue.missingChunk() != null && !ReadyItems.awaitsRepair(queue))
                .forEach(queue -> loads.addAll(missingLeased(queue)));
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
                    || ((queue.tracked().waitingCount() > 0 || queue.isConverting())
                            && queue.tracked().movableBytes(true) > mostHeapBytes);
            stops &= queue.kind().usesList() || queue.isConverting();
            if (now.indexes() && stops != limited) {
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
            if (ReadyItems.awaitsRepair(queue) && stalledQueues++ < MOST_STALLED_LINES) {
                stalled.add(Next.STALLED.hint(queue));
            }
        }
        return new Backlog.Figures(items, bytes, stalled, stalledQueues, (int) window.queues().stream()
                .filter(queue -> ReadyItems.isStopped(queue) || FairSteps.lacksSpace(queue))
                .count());
    }
}
