package org.ftqueue.statemachine.queue.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ftqueue.api.ItemId;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Holds requests back whose items are on disk, and collects for the leader what they need. What it collects is no part of the state. */
public final class Wants {

    private static final int MOST_QUEUES = 4_096;
    private static final int MOST_LISTS_OF_IDS = 16;
    private static final int MOST_TOGETHER = 4_096;

    /** By queue id, how many of the first ready items are missed; 0 if the queue was only used. */
    private final TreeMap<Integer, Integer> heads = new TreeMap<>();

    /** By the id of a queue in {@link #heads}; see {@link Backlog.Want#place}. */
    private final TreeMap<Integer, Long> places = new TreeMap<>();

    private final List<Backlog.Want> named = new ArrayList<>();
    private final Rewrites rewrites = new Rewrites();

    /** Asks for so many of the first ready items, or for {@link Backlog.Want#OF_TASK}; 0 only says that the queue is in use. */
    public void noteFirst(QueueView queue, int count) {
        if (heads.size() < MOST_QUEUES) {
            heads.merge(queue.id(), count, Wants::together);
        }
    }

    /** One load must bring the items of all requests that wait, or they would take turns, and some would be passed over for long. */
    private static int together(int one, int other) {
        return one > 0 && other > 0
                ? Math.max(Math.max(one, other), Math.min(one + other, MOST_TOGETHER))
                : Math.max(one, other);
    }

    /** Adds the number of the awaited item to {@link #noteFirst}. */
    public void notePlace(QueueView queue, long number) {
        if (heads.containsKey(queue.id())) {
            places.put(queue.id(), number);
        }
    }

    /** Returns whether an item with one of these ids may be in a part on disk; the operation must wait then. */
    public boolean needAny(QueueView queue, List<ItemId> ids) {
        if (ColdIds.partsWith(queue, ids).isEmpty()) {
            return false;
        }
        need(queue, ids);
        return true;
    }

    /** Asks for items that are known to be in parts on disk. */
    public void need(QueueView queue, List<ItemId> ids) {
        if (named.size() < MOST_LISTS_OF_IDS) {
            named.add(new Backlog.Want(queue.id(), 0, ids));
        }
    }

    /** Returns whether the body of one of these tracked items is on disk; the operation must wait then. */
    public boolean needBodies(QueueView queue, List<StoredItem> items) {
        List<ItemId> ids = items.stream()
                .filter(item -> item.body() instanceof ColdBody)
                .map(queue::idOf)
                .toList();
        if (!ids.isEmpty() && named.size() < MOST_LISTS_OF_IDS) {
            named.add(new Backlog.Want(queue.id(), ids.size(), ids));
        }
        return !ids.isEmpty();
    }

    /** As {@link #needBodies}, for an operation that needs all these items in the heap at once, whatever their states. */
    public boolean needToRewrite(QueueView queue, List<StoredItem> items) {
        boolean waits = items.stream().anyMatch(StoredItem::isOnDisk);
        if (waits) {
            rewrites.add(queue.id(), items, queue::idOf);
        }
        return waits;
    }

    /** Returns a copy of the ids that {@link #take} last asked for because of {@link #needToRewrite}, by queue id. */
    public Map<Integer, List<ItemId>> rewritten() {
        return rewrites.asked();
    }

    public boolean isEmpty() {
        return rewrites.isEmpty() && heads.isEmpty() && named.isEmpty();
    }

    /** Returns and forgets what was collected. */
    public List<Backlog.Want> take() {
        List<Backlog.Want> wants = new ArrayList<>(named);
        rewrites.moveTo(wants);
        heads.forEach((queueId, count) ->
                wants.add(new Backlog.Want(queueId, count, List.of(), places.getOrDefault(queueId, -1L))));
        heads.clear();
        places.clear();
        named.clear();
        return wants;
    }
}
