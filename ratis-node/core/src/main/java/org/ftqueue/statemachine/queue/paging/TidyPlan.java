package org.ftqueue.statemachine.queue.paging;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Group;
import org.ftqueue.statemachine.queue.items.ItemIndex;
import org.ftqueue.statemachine.queue.items.ItemPack;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Chooses the loads that free disk space or references; see {@link Backlog.View#tidy}. What they load is spilled like all else. Used once. */
final class TidyPlan {

    /** While consumers empty the chunks of an index anyway, one stays until it has shrunk to this share. */
    private static final int SHARE_WHILE_BUSY = 8;

    /** Bounds the ranges that one pass over an index compares. */
    private static final int MOST_EMPTIED = 256;

    /** So many index entries take less heap than the reference to a group's part. */
    private static final int MOST_ITEMS_OF_TINY_PART = 6;

    private final IntPredicate busy;
    private final boolean mayGrow;
    private final ItemStore store;
    private final Chunks chunks;
    private final List<Backlog.Load> planned = new ArrayList<>();
    private long leftBytes;

    TidyPlan(ItemStore store, Chunks chunks, long mostBytes, IntPredicate busy, boolean mayGrow) {
        this.mayGrow = mayGrow;
        this.busy = busy;
        this.store = store;
        this.chunks = chunks;
        this.leftBytes = mostBytes;
    }

    List<Backlog.Load> loads(Collection<QueueView> queues, int chunkBytes, long mostParts, long mostReferenceBytes) {
        Map<ChunkName, Integer> sparse = sparseChunks(queues);
        long parts = 0;
        long referenceBytes = 0;
        long indexed = queues.stream().filter(TidyPlan::hasIndex).count();
        for (QueueView queue : queues) {
            parts += queue.fresh().cold().size() + queue.groups().parts().size();
            referenceBytes += queue.groups().referenceBytes();
            Loads loads = new Loads(queue, store, chunks);
            if (hasIndex(queue)
                    && leftBytes > 0
                    && (mayGrow || queue.tracked().onDisk().lateFailureBytes() == 0)) {
                // Not all: with a lost chunk, a queue plans the same in every round.
                IndexChores.add(queue, loads, leftBytes / 2 + 1, chunkBytes, busy.test(queue.id()), indexed);
            }
            if (!sparse.isEmpty() && leftBytes > 0 && loads.bytes() == 0) {
                empty(queue, sparse, loads);
            }
            add(loads);
        }
        if (parts > mostParts && planned.isEmpty()) {
            queues.stream()
                    .filter(queue -> queue.fresh().cold().size() > 1)
                    .sorted(Comparator.comparingInt(
                            (QueueView queue) -> -queue.fresh().cold().size()))
                    .takeWhile(queue -> leftBytes > 0)
                    .forEach(queue -> merge(queue, chunkBytes));
        }
        if (parts > mostParts || referenceBytes > mostReferenceBytes / 2) {
            queues.forEach(queue -> queue.groups().withParts().stream()
                    .takeWhile(group -> leftBytes > 0)
                    .forEach(group -> merge(queue, group, chunkBytes)));
        }
        return planned;
    }

    private static boolean hasIndex(QueueView queue) {
        return queue.indexes() && queue.tracked().onDisk().size() > 0;
    }

    /** Returns the chunks of which less than half is needed. */
    private static Map<ChunkName, Integer> sparseChunks(Collection<QueueView> queues) {
        TreeMap<ChunkName, Integer> needed = new TreeMap<>();
        TreeMap<ChunkName, Integer> staying = new TreeMap<>();
        for (QueueView queue : queues) {
            ColdPart first = queue.fresh().firstCold();
            for (ColdPart part : queue.fresh().cold().values()) {
                if (part.isWholeChunk()) {
                    continue;
                }
                // Consumers are in the middle of the first one.
                (part.equals(first) && queue.fresh().cold().size() > 1 ? staying : needed)
                        .merge(part.chunk(), part.packedBytes(), Integer::sum);
            }
            for (ColdPart part : queue.groups().parts().values()) {
                if (!part.isWholeChunk()) {
                    Group group = queue.groups()
                            .get(Objects.requireNonNull(part.groups().only()));
                    (part.first() == group.firstOnDisk() && group.parts().size() > 1 ? staying : needed)
                            .merge(part.chunk(), part.packedBytes(), Integer::sum);
                }
            }
            queue.tracked().onDisk().chunks().forEach(use -> needed.merge(use.chunk(), use.bytes(), Integer::sum));
        }
        needed.entrySet()
                .removeIf(chunk -> staying.containsKey(chunk.getKey())
                        || 2L * chunk.getValue() >= chunk.getKey().length() - ItemPack.START_BYTES);
        return needed;
    }

    private void empty(QueueView queue, Map<ChunkName, Integer> sparse, Loads loads) {
        for (ColdPart part : queue.fresh().cold().values()) {
            if (loads.bytes() < leftBytes && sparse.containsKey(part.chunk())) {
                loads.addFront(part, part.packedBytes());
            }
        }
        for (ColdPart part : queue.groups().parts().values()) {
            if (loads.bytes() < leftBytes && sparse.containsKey(part.chunk())) {
                loads.addOfGroup(part, part.size(), part.packedBytes());
            }
        }
        List<ItemIndex.Use> emptied = new ArrayList<>();
        long bytes = loads.bytes();
        int share = busy.test(queue.id()) ? SHARE_WHILE_BUSY : 1;
        for (ItemIndex.Use use : queue.tracked().onDisk().chunks()) {
            if (bytes < leftBytes
                    && emptied.size() < MOST_EMPTIED
                    && sparse.containsKey(use.chunk())
                    && share * use.bytes() < use.chunk().length()) {
                emptied.add(use);
                bytes += use.bytes();
            }
        }
        for (Iterator<StoredItem> items = queue.tracked().onDisk().in(emptied);
                loads.bytes() < leftBytes && items.hasNext(); ) {
            loads.addBody(items.next());
        }
    }

    /** Loads runs of neighbouring small parts, and spills each run as one chunk. */
    private void merge(QueueView queue, int chunkBytes) {
        forEachRun(
                queue.fresh().cold().values(), chunkBytes, Integer.MAX_VALUE, run -> mergeRun(queue, run, chunkBytes));
    }

    /** The same for the parts of a group. */
    private void merge(QueueView queue, Group group, int chunkBytes) {
        List<ColdPart> parts = group.parts().stream().map(queue.groups()::part).toList();
        forEachRun(parts, chunkBytes, BacklogCommand.MOST_LOADED_OF_GROUP, small -> {
            // One load, since many of these parts can be in one chunk.
            Loads loads = new Loads(queue, store, chunks);
            for (List<ColdPart> run : queue.indexes() ? Neighbours.runsOf(small) : List.of(small)) {
                boolean tiny = queue.indexes() && mayGrow && run.get(0).size() <= MOST_ITEMS_OF_TINY_PART;
                if ((run.size() > 1 || tiny) && loads.bytes() < leftBytes) {
                    addRun(queue, group, run, chunkBytes, loads);
                }
            }
            add(loads);
        });
    }

    private static void forEachRun(
            Collection<ColdPart> parts, int chunkBytes, int mostItems, Consumer<List<ColdPart>> action) {
        List<ColdPart> run = new ArrayList<>();
        long runBytes = 0;
        long runItems = 0;
        for (ColdPart part : parts) {
            boolean small =
                    4L * part.packedBytes() <= chunkBytes && 4 * part.size() <= Math.min(mostItems, ItemPack.MAX_ITEMS);
            if (!small || runBytes + part.packedBytes() > chunkBytes || runItems + part.size() > mostItems) {
                action.accept(run);
                run.clear();
                runBytes = 0;
                runItems = 0;
            }
            if (small) {
                run.add(part);
                runBytes += part.packedBytes();
                runItems += part.size();
            }
        }
        action.accept(run);
    }

    private void mergeRun(QueueView queue, List<ColdPart> run, int chunkBytes) {
        if (run.size() < 2 || leftBytes <= 0) {
            return;
        }
        Loads loads = new Loads(queue, store, chunks);
        run.forEach(part -> loads.addFront(part, part.packedBytes()));
        long lastKey = run.get(run.size() - 1).last();
        loads.addLast(new BacklogCommand.Spill(queue.id(), run.get(0).last(), lastKey, 2 * chunkBytes, chunkBytes));
        add(loads);
    }

    /** Several parts become one. A single part is only loaded, and a later spill moves its items to the index. */
    private static void addRun(QueueView queue, Group group, List<ColdPart> run, int chunkBytes, Loads loads) {
        run.forEach(part -> loads.addOfGroup(part, part.size(), part.packedBytes()));
        if (run.size() > 1) {
            long last = run.stream().mapToLong(ColdPart::last).max().orElseThrow();
            loads.addLast(new BacklogCommand.SpillGroup(
                    queue.id(), group.name(), run.get(0).first(), last, chunkBytes));
        }
    }

    private void add(Loads loads) {
        leftBytes -= loads.bytes();
        planned.addAll(loads.finish(false));
    }
}
