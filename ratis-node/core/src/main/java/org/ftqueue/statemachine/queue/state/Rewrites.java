package org.ftqueue.statemachine.queue.state;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.ftqueue.api.ItemId;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.queue.store.StoredItem;

/**
 * Collects the tracked items that waiting requests must rewrite. One load brings those of a queue, and the leader keeps them in the heap
 * meanwhile: it would otherwise spill one half of a request's items while it loads the other. No part of the state.
 */
final class Rewrites {

    private static final int MOST_QUEUES = 16;

    /** Further requests join a load while it is smaller. */
    private static final int SHARED_BYTES = 1 << 20;

    /** About the heap of a loaded item beside its body. */
    private static final int RECORD_BYTES = 256;

    /** By queue id, the ids of the items and the heap that each takes. */
    private final Map<Integer, Map<ItemId, Integer>> waiting = new TreeMap<>();

    /** The ids that were last asked for in each queue, the oldest queue first. */
    private final Map<Integer, List<ItemId>> asked = new LinkedHashMap<>();

    void add(int queueId, List<StoredItem> items, Function<StoredItem, ItemId> ids) {
        if (waiting.size() < MOST_QUEUES || waiting.containsKey(queueId)) {
            Map<ItemId, Integer> ofQueue = waiting.computeIfAbsent(queueId, id -> new LinkedHashMap<>());
            if (ofQueue.values().stream().mapToLong(Integer::longValue).sum() < SHARED_BYTES) {
                items.forEach(item ->
                        ofQueue.put(ids.apply(item), RECORD_BYTES + item.body().length()));
            }
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Adds one want for each queue, and begins again. */
    void moveTo(List<Backlog.Want> wants) {
        waiting.forEach((queueId, items) -> {
            List<ItemId> ids = List.copyOf(items.keySet());
            wants.add(new Backlog.Want(queueId, ids.size(), ids));
            if (asked.remove(queueId) == null && asked.size() == MOST_QUEUES) {
                asked.remove(asked.keySet().iterator().next());
            }
            asked.put(queueId, ids);
        });
        waiting.clear();
    }

    Map<Integer, List<ItemId>> asked() {
        return new TreeMap<>(asked);
    }
}
