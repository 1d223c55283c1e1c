package org.ftqueue.it.check.work;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation.SetPace;

/** In any span of time, ten seconds included, a queue delivers at most its rate and one burst, whoever leads. */
final class RateCheck {
    private RateCheck() {}

    /** Returns one line for each violation. */
    static List<String> violations(WorkHistory history, Paces paces) {
        List<WorkEvent> events = history.inOrderOfPosition();
        RateMeter<Integer> meter = new RateMeter<>(events);
        List<String> violations = new ArrayList<>();
        for (WorkEvent event : events) {
            event.steps(SetPace.class).forEach(change -> meter.restart(change.queue()));
            for (Result.Delivery delivery : event.given()) {
                int queue = delivery.lease().queueId();
                meter.delivered(queue, paces.before(queue, event).rate(), event).ifPresent(violations::add);
            }
        }
        return violations;
    }
}
