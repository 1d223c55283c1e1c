package org.ftqueue.statemachine.queue.paging;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.ToLongFunction;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.state.BatchTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ItemStore;

/** Chooses which done items and finished batches go before their time, from sizes that it counts window by window. For one thread. */
final class EvictionPlan implements Backlog.History {
    /** Bounds the commands of one round. */
    private static final int MOST_COMMANDS = 16;

    /**
     * One queue of done items, or the finished batches.
     *
     * @param amount in the unit of {@link BacklogCommand.Evict#kept}
     */
    private record Holder(int id, long amount, long heapBytes, long diskBytes) {}

    private final ItemStore store;
    private final List<Holder> holders = new ArrayList<>();
    private int nextId = Backlog.FIRST_WINDOW;
    private long heapBytes;
    private long diskBytes;

    EvictionPlan(ItemStore store) {
        this.store = store;
    }

    /** Counts the next window of these frozen queues, and after the last one the batches. */
    void countNext(NavigableMap<Integer, QueueView> done, BatchTable batches) {
        QueueWindow window = QueueWindow.of(done, nextId, new int[0]);
        window.queues().forEach(queue -> add(new Holder(queue.id(), queue.bytes(), heapOf(queue), queue.diskBytes())));
        nextId = window.nextId();
        if (isComplete()) {
            long bytes = batches.finishedBytes().total();
            add(new Holder(0, batches.finishedCount(), bytes, bytes));
        }
    }

    private void add(Holder holder) {
        if (holder.amount() > 0) {
            holders.add(holder);
            heapBytes += holder.heapBytes();
            diskBytes += holder.diskBytes();
        }
    }

    /** The newest items will follow the others to disk. Evicting the oldest would not free their heap. */
    private static long heapOf(QueueView queue) {
        return queue.heldBytes() - (queue.hasReadyOnDisk() ? queue.movableBytes() : 0);
    }

    @Override
    public boolean isComplete() {
        return nextId == Backlog.FIRST_WINDOW;
    }

    @Override
    public long heapBytes() {
        return heapBytes;
    }

    @Override
    public long diskBytes() {
        return diskBytes;
    }

    @Override
    public List<byte[]> shrinkHeap(long mostBytes) {
        return shrink(Holder::heapBytes, mostBytes);
    }

    @Override
    public List<byte[]> shrinkDisk(long mostBytes) {
        return shrink(Holder::diskBytes, mostBytes);
    }

    /** Small holders keep all, and the others get equal shares of the rest. */
    private List<byte[]> shrink(ToLongFunction<Holder> size, long mostBytes) {
        List<Holder> ascending =
                holders.stream().sorted(Comparator.comparingLong(size)).toList();
        List<byte[]> commands = new ArrayList<>();
        long leftBytes = mostBytes;
        int others = ascending.size();
        for (Holder holder : ascending) {
            long bytes = size.applyAsLong(holder);
            long share = Math.min(bytes, leftBytes / others--);
            leftBytes -= share;
            if (share < bytes && others < MOST_COMMANDS) {
                commands.add(new BacklogCommand.Evict(holder.id(), (long) ((double) holder.amount() * share / bytes))
                        .encode(store));
            }
        }
        return commands;
    }
}
