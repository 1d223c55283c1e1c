package org.ftqueue.lab.clock.analysis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.lab.clock.Event;

/**
 * Lamport's clock condition on the records of a run: if a happened before b, then the clock of a is less than that of b. It
 * is enough to look at neighbours in each machine (C1) and at each send with its receive (C2).
 */
public final class ClockCondition {
    private final Map<Integer, Event> last = new HashMap<>();
    private final Map<Message, Event> underway = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    private record Message(int from, long number, int to) {}

    private ClockCondition() {}

    /**
     * Where the run breaks it, or is no run at all: a receive of what nobody sent, or with another stamp.
     *
     * @param events in the order of time
     */
    public static List<String> violations(List<Event> events) {
        ClockCondition condition = new ClockCondition();
        events.forEach(condition::look);
        return condition.violations;
    }

    private void look(Event event) {
        Event before = last.put(event.machine(), event);
        long clockBefore = before == null ? 0 : before.clock();
        if (event.clock() <= clockBefore || event.clock() - event.jump() != clockBefore) {
            violations.add("C1: " + event + " comes after clock " + clockBefore);
        }
        if (event.kind() == Event.Kind.SEND) {
            event.peers().forEach(peer -> underway.put(new Message(event.machine(), event.number(), peer), event));
        } else if (event.kind() == Event.Kind.RECEIVE) {
            receive(event);
        }
    }

    private void receive(Event event) {
        Event send = underway.remove(new Message(event.peers().get(0), event.message(), event.machine()));
        if (send == null) {
            violations.add("the message was never sent, or was received before: " + event);
            return;
        }
        int position = send.peers().indexOf(event.machine());
        if (event.stamp() != send.stampOfSend(position)) {
            violations.add("the timestamp differs from the one that was sent: " + event + " of " + send);
        }
        if (event.clock() <= send.clockOfSend(position)) {
            violations.add("C2: " + event + " of " + send);
        }
    }
}
