package org.ftqueue.statemachine.queue.paging;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.queue.delivery.GroupSearch;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.items.FreshItemsView;
import org.ftqueue.statemachine.queue.items.FreshList;
import org.ftqueue.statemachine.queue.items.FreshListView;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.state.QueueView;

/** Chooses which items of frozen queues go to disk next; see {@link Backlog.View#spills}. Used once. */
final class SpillPlan {
    /** Less than this is not worth a reference to a chunk. */
    private static final int LEAST_BYTES = 512;

    private static final int KEPT_TAIL_BYTES = 4_096;

    /** Bounds the commands of one round where there are many short queues. */
    private static final int MOST_COMMANDS = 2_048;

    /** Bounds the time that one round of short items takes in apply. */
    private static final long MOST_ITEMS = 1 << 18;

    /** Of all queues that are being read, so many waiting items may stay in the heap. */
    private static final int KEPT_WAITING = GroupSearch.MANY_WAITING * 3 / 4;

    /** Something that can be spilled, and the heap that this may free. */
    private record Candidate(long bytes, Runnable add) {}

    private final Moment now;
    private final long mostBytes;
    private final int chunkBytes;
    private final IntToLongFunction keptBytes;
    private final IntPredicate keepsList;
    private final List<BacklogCommand> commands = new ArrayList<>();
    private final Map<Integer, TrackedSpills> tracked = new TreeMap<>();
    private long plannedBytes;
    private long plannedItems;
    private int queuesWithWaiting;

    SpillPlan(Moment now, long mostBytes, int chunkBytes, IntToLongFunction keptBytes, IntPredicate keepsList) {
        this.now = now;
        this.mostBytes = mostBytes;
        this.chunkBytes = chunkBytes;
        this.keptBytes = keptBytes;
        this.keepsList = keepsList;
    }

    List<BacklogCommand> commands(QueueWindow window, boolean manyWait, long freedBytes) {
        List<Candidate> waiting = new ArrayList<>();
        List<Candidate> unleased = new ArrayList<>();
        List<Candidate> leased = new ArrayList<>();
        for (QueueView queue : window.queues()) {
            FreshItemsView tail = queue.fresh().tail();
            long tailBytes = tail.size() == 0 ? 0 : tail.heldBytes();
            // These items wait behind chunks anyway, and every snapshot would write them again.
            boolean goesAnyway = ((queue.holdsDone() || !queue.fresh().cold().isEmpty())
                            && tailBytes >= Math.max(chunkBytes, LEAST_BYTES)
                            && !keepsTail(queue, tailBytes))
                    || isLongBlockedRun(queue);
            if (goesAnyway) {
                addParts(queue, FreshList.TAIL_KEY, tailBytes);
            }
            if (queue.tracked().waitingCount() > 0) {
                waiting.add(new Candidate(
                        (long) LEAST_BYTES * queue.tracked().waitingCount(),
                        () -> trackedOf(queue).addHeldBack()));
            }
            long trackedBytes = queue.tracked().movableBytes(now.indexes());
            if (freedBytes > 0 && trackedBytes + queue.fresh().movableBytes() > 0) {
                unleased.add(parts(queue, goesAnyway ? tailBytes : 0));
                unleased.add(new Candidate(trackedBytes, () -> trackedOf(queue).addUnleased()));
                leased.add(new Candidate(trackedBytes, () -> trackedOf(queue).addLeased()));
            }
        }
        queuesWithWaiting = waiting.size() * window.count();
        addLargest(waiting, manyWait ? mostBytes : 0);
        addLargest(unleased, freedBytes);
        // Most leases end soon, and one that fails on disk must be written again with its failure.
        addLargest(leased, freedBytes);
        return commands;
    }

    /** A search passes a chunk of one group in one step, and items in the heap one by one. */
    private static boolean isLongBlockedRun(QueueView queue) {
        return ReadyItems.isSearched(queue)
                && queue.fresh().loaded().isEmpty()
                && queue.fresh().tail().firstRunItems() > GroupSearch.MOST_STEPS;
    }

    private void addLargest(List<Candidate> candidates, long enoughBytes) {
        candidates.removeIf(candidate -> candidate.bytes() < Math.min(LEAST_BYTES, chunkBytes));
        candidates.sort(Comparator.comparingLong(Candidate::bytes).reversed());
        for (int i = 0; i < candidates.size() && plannedBytes < enoughBytes && hasSpace(); i++) {
            candidates.get(i).add().run();
        }
    }

    private TrackedSpills trackedOf(QueueView queue) {
        return tracked.computeIfAbsent(
                queue.id(),
                id -> new TrackedSpills(
                        queue, this, now, keptBytes.applyAsLong(id), KEPT_WAITING / Math.max(1, queuesWithWaiting)));
    }

    /** Returns the loaded parts after those that the queue keeps, and its tail. */
    private Candidate parts(QueueView queue, long goneBytes) {
        FreshListView list = queue.fresh();
        long keep = keepsList.test(queue.id()) ? Backlog.KEEP_ALL : keptBytes.applyAsLong(queue.id());
        long kept = 0;
        for (Map.Entry<Long, ? extends FreshItemsView> part : list.loaded().entrySet()) {
            long withIt = kept + FreshList.heapBytesOf(part.getValue());
            boolean behindChunks = list.cold().lowerKey(part.getKey()) != null;
            if (withIt > keep || behindChunks) {
                return partsFrom(queue, part.getKey(), list.movableBytes() - kept - goneBytes);
            }
            kept = withIt;
        }
        long tailBytes = list.movableBytes() - kept - goneBytes;
        return partsFrom(queue, FreshList.TAIL_KEY, keepsTail(queue, tailBytes) ? 0 : tailBytes);
    }

    /** A request for several items may need a short tail too, and would wait for one load after the other. */
    private boolean keepsTail(QueueView queue, long tailBytes) {
        return tailBytes < KEPT_TAIL_BYTES && keepsList.test(queue.id());
    }

    private Candidate partsFrom(QueueView queue, long key, long bytes) {
        return new Candidate(bytes, () -> addParts(queue, key, bytes));
    }

    private void addParts(QueueView queue, long fromKey, long bytes) {
        if (hasSpace()) {
            FreshListView list = queue.fresh();
            long itemBytes = 1 + list.movableBytes() / Math.max(1, list.size() - list.coldItems());
            long left = Math.min(mostBytes - plannedBytes, (MOST_ITEMS - plannedItems) * itemBytes);
            // Also what is pushed until the command is applied: an empty tail lets go of all its arrays.
            add(new BacklogCommand.Spill(
                    queue.id(), fromKey, FreshList.TAIL_KEY, (int) Math.min(left, 2 * bytes), chunkBytes));
            plannedBytes += Math.min(left, bytes);
            plannedItems += Math.min(left, bytes) / itemBytes;
        }
    }

    /** Returns whether this round may move more. */
    boolean hasSpace() {
        return plannedBytes < mostBytes && plannedItems < MOST_ITEMS && commands.size() < MOST_COMMANDS;
    }

    /** Counts one item, which frees so much heap. */
    void count(long bytes) {
        plannedBytes += bytes;
        plannedItems++;
    }

    void add(BacklogCommand command) {
        commands.add(command);
    }

    int chunkBytes() {
        return chunkBytes;
    }
}
