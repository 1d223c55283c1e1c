package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.it.check.work.WorkOperation.SetPaused;

/** A queue delivers nothing between a pause and the next resume, and only these two change whether it is paused. */
final class PausedCheck {
    private PausedCheck() {}

    /** Returns one line for each violation. */
    static List<String> violations(WorkHistory history, Pauses pauses) {
        List<String> violations = new ArrayList<>();
        for (WorkEvent event : history.inOrderOfPosition()) {
            if (event.given().stream()
                    .anyMatch(delivery -> pauses.isPaused(delivery.lease().queueId(), event))) {
                violations.add("delivered while paused: " + event);
            } else if (event.operation() instanceof SetPaused change && event.isApplied()) {
                boolean changed = event.number() > 0;
                boolean foundPaused = change.paused() != changed;
                if (foundPaused && !pauses.mayBePaused(change.queue(), event)) {
                    violations.add("paused without a pause: " + event + " found the queue paused");
                } else if (!foundPaused && pauses.isPaused(change.queue(), event)) {
                    violations.add("pause forgotten: " + event + " found the queue not paused");
                }
            }
        }
        return violations;
    }
}
