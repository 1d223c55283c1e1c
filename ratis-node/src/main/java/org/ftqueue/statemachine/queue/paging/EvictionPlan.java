package org.ftqueue.statemachine.queue.paging;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.state.BatchTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ItemStore;

/** Chooses which done items and finished batches of a frozen state go before their time. Any thread. */
record EvictionPlan(Collection<QueueView> done, BatchTable batches, ItemStore store) implements Backlog.History {
    /** Bounds the commands of one round. */
    private static final int MOST_COMMANDS = 16;

    /**
     * One queue of done items, or the finished batches.
     *
     * @param amount in the unit of {@link BacklogCommand.Evict#kept}
     * @param bytes  of the space that is short
     */
    private record Holder(int id, long amount, long bytes) {}

    private Stream<Holder> holders(ToLongFunction<QueueView> size) {
        return Stream.concat(
                        done.stream().map(queue -> new Holder(queue.id(), queue.bytes(), size.applyAsLong(queue))),
                        Stream.of(new Holder(
                                0,
                                batches.finishedCount(),
                                batches.finishedBytes().total())))
                .filter(holder -> holder.amount() > 0);
    }

    /** The newest items will follow the others to disk. Evicting the oldest would not free their heap. */
    private static long heapOf(QueueView queue) {
        return queue.heldBytes() - (queue.hasReadyOnDisk() ? queue.movableBytes() : 0);
    }

    @Override
    public long heapBytes() {
        return holders(EvictionPlan::heapOf).mapToLong(Holder::bytes).sum();
    }

    @Override
    public long diskBytes() {
        return holders(QueueView::diskBytes).mapToLong(Holder::bytes).sum();
    }

    @Override
    public List<byte[]> shrinkHeap(long mostBytes) {
        return shrink(EvictionPlan::heapOf, mostBytes);
    }

    @Override
    public List<byte[]> shrinkDisk(long mostBytes) {
        return shrink(QueueView::diskBytes, mostBytes);
    }

    /** Small holders keep all, and the others get equal shares of the rest. */
    private List<byte[]> shrink(ToLongFunction<QueueView> size, long mostBytes) {
        List<Holder> ascending =
                holders(size).sorted(Comparator.comparingLong(Holder::bytes)).toList();
        List<byte[]> commands = new ArrayList<>();
        long leftBytes = mostBytes;
        int others = ascending.size();
        for (Holder holder : ascending) {
            long share = Math.min(holder.bytes(), leftBytes / others--);
            leftBytes -= share;
            if (share < holder.bytes() && others < MOST_COMMANDS) {
                commands.add(new BacklogCommand.Evict(
                                holder.id(), (long) ((double) holder.amount() * share / holder.bytes()))
                        .encode(store));
            }
        }
        return commands;
    }
}
