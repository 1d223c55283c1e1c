package org.ftqueue.statemachine.queue.state;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Holds requests back whose items are on disk, and collects for the leader what they need. What it collects is no part of the state. */
public final class Wants {

    private static final int MOST_QUEUES = 4_096;
    private static final int MOST_LISTS_OF_IDS = 16;

    /** By queue id, how many of the first ready items are missed; 0 if the queue was only used. */
    private final TreeMap<Integer, Integer> heads = new TreeMap<>();

    /** By the id of a queue in {@link #heads}; see {@link Backlog.Want#place}. */
    private final TreeMap<Integer, Long> places = new TreeMap<>();

    private final List<Backlog.Want> named = new ArrayList<>();

    /** Returns whether an operation on so many of the first ready items must wait; it ends at the first one that is on disk. */
    public boolean needFirst(QueueView queue, int count) {
        if (!queue.hasReadyOnDisk()) {
            if (queue.tracked().onDisk().size() > 0) {
                note(queue, 0);
            }
            return false;
        }
        // Among groups, nobody can tell how far the disk must be read for a number of items.
        boolean lacks = queue.groups().isEmpty() ? ReadyOnDisk.lacking(queue, count) > 0 : !queue.firstIsInHeap();
        boolean waits = lacks && !ReadyOnDisk.isMissing(queue);
        note(queue, waits ? count : 0);
        if (waits && (!queue.groups().isEmpty() || queue.missingChunk() != null) && heads.containsKey(queue.id())) {
            places.put(queue.id(), ReadyOnDisk.firstNumber(queue));
        }
        return waits;
    }

    /**
     * Must be called when an operation has got its items. Among groups it ends at the first one on disk, and does not wait. A whole
     * batch is loaded then, or a consumer that asks for more than is loaded ahead would get only that each time. The list is left
     * out: it is loaded by chunks, and all its items may be held back.
     */
    public void served(QueueView queue, int count, int got) {
        if (got < count
                && !queue.groups().isEmpty()
                && NextItem.exists(queue)
                && !queue.firstIsFresh()
                && !queue.firstIsInHeap()) {
            needFirst(queue, count);
        }
    }

    /** Asks for the first ready item, which is on disk, for a move task or for retention. */
    public void needForTask(QueueView queue) {
        note(queue, Backlog.Want.OF_TASK);
    }

    /** Must be called for each item that is leased, so that the next one of its group is loaded meanwhile. */
    public void leased(QueueView queue, StoredItem item) {
        Label group = item.extras().group();
        if (group != null
                && queue.groups().groupsWithParts() > 0
                && queue.groups().get(group).continuesOnDisk()) {
            note(queue, 0);
        }
    }

    private void note(QueueView queue, int count) {
        if (heads.size() < MOST_QUEUES) {
            heads.merge(queue.id(), count, Math::max);
        }
    }

    /** Returns whether an item with one of these ids may be in a part on disk; the operation must wait then. */
    public boolean needAny(QueueView queue, List<ItemId> ids) {
        if (ColdIds.partsWith(queue, ids).isEmpty()) {
            return false;
        }
        if (named.size() < MOST_LISTS_OF_IDS) {
            named.add(new Backlog.Want(queue.id(), 0, ids));
        }
        return true;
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

    public boolean isEmpty() {
        return heads.isEmpty() && named.isEmpty();
    }

    /** Returns and forgets what was collected. */
    public List<Backlog.Want> take() {
        List<Backlog.Want> wants = new ArrayList<>(named);
        heads.forEach((queueId, count) ->
                wants.add(new Backlog.Want(queueId, count, List.of(), places.getOrDefault(queueId, -1L))));
        heads.clear();
        places.clear();
        named.clear();
        return wants;
    }
}
