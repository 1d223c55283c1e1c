package org.ftqueue.it.check.work;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.ftqueue.api.Position;
import org.ftqueue.it.check.work.WorkOperation.SetPaused;

/** Tells whether a queue was paused just before an answered event: for certain, or possibly. */
final class Pauses {
    private final Map<Integer, NavigableMap<Position, Boolean>> changes = new HashMap<>();

    /** When each pause or resume was first invoked with an unknown outcome, in nanoseconds. It may happen at any later time. */
    private final Map<SetPaused, Long> unknownSince = new HashMap<>();

    Pauses(WorkHistory history) {
        for (WorkEvent event : history.events()) {
            if (event.operation() instanceof SetPaused change) {
                if (event.isApplied()) {
                    changes.computeIfAbsent(change.queue(), unused -> new TreeMap<>())
                            .put(event.answer().position(), change.paused());
                } else if (event.isUnknown()) {
                    unknownSince.merge(change, event.invoked(), Math::min);
                }
            }
        }
    }

    /** Returns whether no pause and no resume was applied. */
    boolean isEmpty() {
        return changes.isEmpty();
    }

    /** Returns whether the queue was paused for certain. */
    boolean isPaused(int queue, WorkEvent event) {
        return wasLastPaused(queue, event) && !mayHaveHappened(new SetPaused(queue, false), event);
    }

    /** Returns false if the queue was certainly not paused. */
    boolean mayBePaused(int queue, WorkEvent event) {
        return wasLastPaused(queue, event) || mayHaveHappened(new SetPaused(queue, true), event);
    }

    private boolean wasLastPaused(int queue, WorkEvent event) {
        NavigableMap<Position, Boolean> ofQueue = changes.get(queue);
        Map.Entry<Position, Boolean> last =
                ofQueue == null ? null : ofQueue.lowerEntry(event.answer().position());
        return last != null && last.getValue();
    }

    private boolean mayHaveHappened(SetPaused change, WorkEvent before) {
        return unknownSince.getOrDefault(change, Long.MAX_VALUE) <= before.returned();
    }
}
