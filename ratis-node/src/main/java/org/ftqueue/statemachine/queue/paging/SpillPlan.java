package org.ftqueue.statemachine.queue.paging;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.queue.items.FreshItemsView;
import org.ftqueue.statemachine.queue.items.FreshList;
import org.ftqueue.statemachine.queue.items.FreshListView;
import org.ftqueue.statemachine.queue.items.Group;
import org.ftqueue.statemachine.queue.items.TrackedItems;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.state.Heads;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Chooses which items of frozen queues go to disk next; see {@link Backlog.View#spills}. Used once. */
final class SpillPlan {

    /** Less than this is not worth a reference to a chunk. */
    private static final int LEAST_BYTES = 512;

    /** More ready bodies than any one request needs. */
    private static final long MOST_KEPT_BODY_BYTES = 4 << 20;

    /** Bounds the commands of one round where there are many short queues. */
    private static final int MOST_COMMANDS = 2_048;

    /** Of all queues that are being read, so many waiting items stay in the heap: the first of each group. */
    private static final int KEPT_WAITING = Heads.MANY_WAITING / 4;

    private static final long BODIES = -1;
    private static final long WAITING = -2;

    /**
     * Something that can be spilled.
     *
     * @param fromKey of the first part that goes; or {@link #BODIES} of tracked items, or {@link #WAITING} items
     */
    private record Candidate(QueueView queue, long fromKey, long bytes) {}

    private final int chunkBytes;
    private final IntToLongFunction keptBytes;
    private final List<BacklogCommand> commands = new ArrayList<>();
    private long plannedBytes;
    private long queuesWithWaiting;

    SpillPlan(int chunkBytes, IntToLongFunction keptBytes) {
        this.chunkBytes = chunkBytes;
        this.keptBytes = keptBytes;
    }

    List<BacklogCommand> commands(Collection<QueueView> queues, long freedBytes, long mostBytes) {
        boolean manyWait = queues.stream()
                        .mapToLong(queue -> queue.tracked().waitingCount())
                        .sum()
                > Heads.MANY_WAITING;
        queuesWithWaiting = queues.stream()
                .filter(queue -> queue.tracked().waitingCount() > 0)
                .count();
        if (manyWait) {
            queues.stream()
                    .filter(queue -> queue.tracked().waitingCount() > 0)
                    .sorted(Comparator.comparingInt(
                            (QueueView queue) -> -queue.tracked().waitingCount()))
                    .forEach(queue -> addWaiting(queue, mostBytes));
        }
        List<Candidate> candidates = new ArrayList<>();
        for (QueueView queue : queues) {
            FreshItemsView tail = queue.fresh().tail();
            long tailBytes = tail.size() == 0 ? 0 : tail.heldBytes();
            // These items wait behind chunks anyway, and every snapshot would write them again.
            boolean goesAnyway = !queue.fresh().cold().isEmpty() && tailBytes >= Math.max(chunkBytes, LEAST_BYTES);
            if (goesAnyway) {
                add(new Candidate(queue, FreshList.TAIL_KEY, tailBytes), mostBytes);
            }
            if (freedBytes > 0 && queue.movableBytes() > 0) {
                candidates.add(new Candidate(
                        queue, WAITING, manyWait ? 0 : queue.tracked().waitingBytes()));
                candidates.add(parts(queue, goesAnyway ? tailBytes : 0));
                candidates.add(new Candidate(queue, BODIES, queue.tracked().movableBytes()));
            }
        }
        candidates.removeIf(candidate -> candidate.bytes() < Math.min(LEAST_BYTES, chunkBytes));
        candidates.sort(Comparator.comparingLong(Candidate::bytes).reversed());
        for (Iterator<Candidate> rest = candidates.iterator(); rest.hasNext() && plannedBytes < freedBytes; ) {
            add(rest.next(), mostBytes);
        }
        return commands;
    }

    /** Returns the loaded parts after those that the queue keeps, and its tail. */
    private Candidate parts(QueueView queue, long goneBytes) {
        FreshListView list = queue.fresh();
        long keep = keptBytes.applyAsLong(queue.id());
        long kept = 0;
        long fromKey = FreshList.TAIL_KEY;
        for (Map.Entry<Long, ? extends FreshItemsView> part : list.loaded().entrySet()) {
            long withIt = kept + FreshList.heapBytesOf(part.getValue());
            boolean behindChunks = list.cold().lowerKey(part.getKey()) != null;
            if (withIt > keep || behindChunks) {
                fromKey = part.getKey();
                break;
            }
            kept = withIt;
        }
        return new Candidate(queue, fromKey, list.movableBytes() - kept - goneBytes);
    }

    private void add(Candidate candidate, long mostBytes) {
        long left = mostBytes - plannedBytes;
        if (left <= 0 || commands.size() >= MOST_COMMANDS) {
            return;
        }
        if (candidate.fromKey() == WAITING) {
            addWaiting(candidate.queue(), mostBytes);
        } else if (candidate.fromKey() == BODIES) {
            addBodies(candidate.queue(), mostBytes);
        } else {
            // Also what is pushed until the command is applied: an empty tail lets go of all its arrays.
            int most = (int) Math.min(left, 2 * candidate.bytes());
            commands.add(new BacklogCommand.Spill(
                    candidate.queue().id(), candidate.fromKey(), FreshList.TAIL_KEY, most, chunkBytes));
            plannedBytes += Math.min(left, candidate.bytes());
        }
    }

    /** The groups with the most waiting items go first, since they make the longest chunks. */
    private void addWaiting(QueueView queue, long mostBytes) {
        if (plannedBytes >= mostBytes || commands.size() >= MOST_COMMANDS) {
            return;
        }
        List<Group> groups = queue.groups().all().stream()
                .filter(group -> group.tracked().size() > 1 || group.beginsOnDisk())
                .sorted(Comparator.comparingInt(
                        (Group group) -> -group.tracked().size()))
                .toList();
        for (int i = 0; i < groups.size() && plannedBytes < mostBytes && commands.size() < MOST_COMMANDS; i++) {
            addWaiting(queue, groups.get(i), groups.size(), mostBytes);
        }
    }

    /** @param sharing how many groups share what the queue keeps */
    private void addWaiting(QueueView queue, Group group, int sharing, long mostBytes) {
        long keep = keptBytes.applyAsLong(queue.id());
        // What was loaded for a request lies before the group's parts, or was the last of them.
        boolean keepsAll = keep == Backlog.KEEP_ALL && !group.parts().isEmpty();
        long keptItems = 0;
        long kept = 0;
        long first = StoredItem.NO_NUMBER;
        long last = 0;
        for (Iterator<Long> numbers = group.tracked().iterator(); numbers.hasNext() && plannedBytes < mostBytes; ) {
            StoredItem item = queue.tracked().existing(numbers.next());
            if (!queue.tracked().isWaiting(item)) {
                continue;
            }
            kept += TrackedItems.waitingBytes(item);
            boolean isShare = ++keptItems <= KEPT_WAITING / queuesWithWaiting / sharing
                    && kept <= Math.min(keep, MOST_KEPT_BODY_BYTES) / sharing;
            if (item.number() > group.firstOnDisk() || !(isShare || keepsAll)) {
                first = Math.min(first, item.number());
                last = item.number();
                plannedBytes += TrackedItems.waitingBytes(item);
            }
        }
        if (first != StoredItem.NO_NUMBER) {
            commands.add(new BacklogCommand.SpillGroup(queue.id(), group.name(), first, last, chunkBytes));
        }
    }

    /** Delayed and leased items go first, since ready ones are needed next. */
    private void addBodies(QueueView queue, long mostBytes) {
        addBodies(queue, queue.tracked().unreadyFrom(0), 0, mostBytes);
        long keep = keptBytes.applyAsLong(queue.id());
        addBodies(
                queue, queue.tracked().heldBackFrom(0), keep == Backlog.KEEP_ALL ? MOST_KEPT_BODY_BYTES : 0, mostBytes);
        addBodies(queue, queue.tracked().readyFrom(0), Math.min(keep, MOST_KEPT_BODY_BYTES), mostBytes);
    }

    private void addBodies(QueueView queue, Iterator<StoredItem> items, long keep, long mostBytes) {
        List<Long> numbers = new ArrayList<>();
        long kept = 0;
        long bytes = 0;
        while (items.hasNext() && plannedBytes < mostBytes && commands.size() < MOST_COMMANDS) {
            StoredItem item = items.next();
            int length = item.body().length();
            kept += length;
            if (kept <= keep || !item.hasMovableBody() || queue.tracked().isWaiting(item)) {
                continue;
            }
            if (!numbers.isEmpty() && (bytes + length > chunkBytes || numbers.size() == BacklogCommand.MAX_ELEMENTS)) {
                commands.add(new BacklogCommand.SpillBodies(queue.id(), numbers));
                numbers = new ArrayList<>();
                bytes = 0;
            }
            numbers.add(item.number());
            bytes += length;
            plannedBytes += length;
        }
        if (!numbers.isEmpty()) {
            commands.add(new BacklogCommand.SpillBodies(queue.id(), numbers));
        }
    }
}
