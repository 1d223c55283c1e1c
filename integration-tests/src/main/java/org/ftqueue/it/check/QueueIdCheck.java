package org.ftqueue.it.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Ids of queues are never reused: one id has one label, and none comes back after its queue was destroyed. */
public final class QueueIdCheck {
    private QueueIdCheck() {}

    public static Verdict verdict(History history) {
        List<String> violations = new ArrayList<>();
        Map<Long, Event> destroyed = new HashMap<>();
        for (Event event : history.events()) {
            if (event.operation() instanceof Operation.Destroy destroy
                    && event.isAnswered()
                    && event.answer().result() instanceof Result.Number) {
                Event other = destroyed.put((long) destroy.queue(), event);
                if (other != null) {
                    violations.add("id reused: both " + other + " and " + event + " destroyed it");
                }
            }
        }
        Map<Long, Event> named = new HashMap<>();
        for (Event event : history.events()) {
            Optional<String> label = labelOf(event.operation());
            if (label.isPresent()
                    && event.isAnswered()
                    && event.answer().result() instanceof Result.Number id
                    && id.value() > 0) {
                Event other = named.putIfAbsent(id.value(), event);
                if (other != null && !label.equals(labelOf(other.operation()))) {
                    violations.add("id reused: " + other + " and " + event + " give one id two labels");
                }
                Event end = destroyed.get(id.value());
                if (end != null && end.answer().returned() < event.invoked()) {
                    violations.add("id reused: " + end + " had returned before " + event + " was invoked");
                }
            }
        }
        return Verdict.of(violations);
    }

    private static Optional<String> labelOf(Operation operation) {
        if (operation instanceof Operation.Create create) {
            return Optional.of(create.label());
        }
        return operation instanceof Operation.Id id ? Optional.of(id.label()) : Optional.empty();
    }
}
