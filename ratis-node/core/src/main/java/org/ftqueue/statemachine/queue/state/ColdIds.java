package org.ftqueue.statemachine.queue.state;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ftqueue.api.ItemId;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.jspecify.annotations.Nullable;

/** Finds the parts on disk in which items may be, by their ids and without reading a chunk. */
public final class ColdIds {

    /** So many parts from the estimated one on are looked at. */
    private static final int NEAR_PARTS = 8;

    private ColdIds() {}

    /**
     * Returns the part with an id from another queue, in logarithmic time if the items came about in the order of their ids, as done
     * items do. Null does not mean that the id is absent; {@link #partsWith} tells that.
     */
    public static @Nullable ColdPart likelyPart(NavigableMap<Long, ColdPart> parts, ItemId id) {
        if (parts.isEmpty()) {
            return null;
        }
        long low = parts.firstKey();
        for (long high = parts.lastKey(); low < high; ) {
            ColdPart middle = parts.ceilingEntry((low + high) >>> 1).getValue();
            if (middle.moved().reaches(id)) {
                high = Math.min((low + high) >>> 1, middle.first());
            } else {
                low = middle.last() + 1;
            }
        }
        Map.Entry<Long, ColdPart> next = parts.ceilingEntry(low);
        for (int seen = 0; next != null && seen < NEAR_PARTS; seen++, next = parts.higherEntry(next.getKey())) {
            if (next.getValue().moved().has(id)) {
                return next.getValue();
            }
        }
        return null;
    }

    /** Returns the parts by their keys. Passes over all parts of the queue once, unless all the items are in the heap. */
    public static NavigableMap<Long, ColdPart> partsWith(QueueView queue, List<ItemId> ids) {
        NavigableMap<Long, ColdPart> cold = queue.fresh().cold();
        TreeMap<Long, ColdPart> parts = new TreeMap<>();
        if (cold.isEmpty() && queue.groups().parts().isEmpty()) {
            return parts;
        }
        TreeSet<ItemId> wanted = new TreeSet<>();
        ids.stream().filter(id -> queue.find(id) == null).forEach(wanted::add);
        TreeSet<Long> ownNumbers = new TreeSet<>();
        for (ItemId id : wanted) {
            if (id.queueId() == queue.id()) {
                ownNumbers.add(id.number());
            }
            Map.Entry<Long, ColdPart> part = id.queueId() == queue.id() ? cold.ceilingEntry(id.number()) : null;
            if (part != null && part.getValue().ceiling(id.number()) == id.number()) {
                parts.put(part.getKey(), part.getValue());
            }
        }
        if (!wanted.isEmpty()) {
            queue.parts()
                    .takeWhile(part -> !wanted.isEmpty())
                    .filter(part -> wanted.size() == 1
                            ? part.moved().has(wanted.first())
                            : !part.moved().isEmpty())
                    .forEachOrdered(part -> {
                        // An id is in one place, and the runs of a part are read only for those that are still wanted.
                        for (ItemId id : part.moved().among(wanted)) {
                            wanted.remove(id);
                            parts.put(part.last(), part);
                        }
                    });
            queue.groups().parts().values().stream()
                    .filter(part -> part.groups()
                            .hasAny(part.first(), ownNumbers.subSet(part.first(), true, part.last(), true)))
                    .forEach(part -> parts.put(part.last(), part));
        }
        return parts;
    }
}
