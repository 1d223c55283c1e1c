package org.ftqueue.it.check.work;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.ftqueue.api.Position;
import org.ftqueue.api.Rate;
import org.ftqueue.it.check.work.WorkOperation.SetPace;

/** Tells which limits on its deliveries a queue had just before an answered event. */
final class Paces {
    private final Map<Integer, NavigableMap<Position, SetPace>> changes = new HashMap<>();

    Paces(WorkHistory history) {
        for (WorkEvent event : history.events()) {
            if (event.operation() instanceof SetPace change && event.isApplied()) {
                changes.computeIfAbsent(change.queue(), unused -> new TreeMap<>())
                        .put(event.answer().position(), change);
            }
        }
    }

    /** Returns whether no limit was ever set. */
    boolean isEmpty() {
        return changes.isEmpty();
    }

    /** Returns the limits, which are none until some are set. */
    SetPace before(int queue, WorkEvent event) {
        NavigableMap<Position, SetPace> ofQueue = changes.get(queue);
        Map.Entry<Position, SetPace> last =
                ofQueue == null ? null : ofQueue.lowerEntry(event.answer().position());
        return last == null ? new SetPace(queue, Rate.NONE, 0) : last.getValue();
    }

    /** Returns whether the queue had a limit, so that it may have answered "empty" with ready items. */
    boolean mayThrottle(int queue, WorkEvent event) {
        SetPace pace = before(queue, event);
        return pace.rate().limits() || pace.maxLeased() > 0;
    }
}
