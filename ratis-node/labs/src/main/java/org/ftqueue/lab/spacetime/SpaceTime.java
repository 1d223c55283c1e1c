package org.ftqueue.lab.spacetime;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * A recorded run. Every event is listed after all that it depends on, that it received, and that its process did before: the
 * events are put in the order of time, those of one moment in the order in which they were given.
 *
 * @param processes in the order in which they are drawn
 * @param events    in the order of time
 * @throws IllegalArgumentException if the parts do not fit together, or an effect would come before its cause
 */
public record SpaceTime(
        String title,
        String subtitle,
        List<String> processes,
        List<Event> events,
        List<Message> messages,
        List<Span> spans) {

    public SpaceTime {
        Objects.requireNonNull(title, "title");
        Objects.requireNonNull(subtitle, "subtitle");
        processes = List.copyOf(processes);
        messages = List.copyOf(messages);
        spans = List.copyOf(spans);
        List<Event> ordered = new ArrayList<>(events);
        ordered.sort(Comparator.comparingLong(Event::atNanos));
        events = List.copyOf(ordered);
        new SpaceTimeCheck(processes, events).check(messages, spans);
    }

    /** When the last thing happened, in nanoseconds since the beginning. */
    public long endNanos() {
        long end = events.isEmpty() ? 0 : events.get(events.size() - 1).atNanos();
        for (Span span : spans) {
            end = Math.max(end, span.toNanos());
        }
        for (Message message : messages) {
            if (message instanceof Message.Lost lost) {
                end = Math.max(end, lost.lostAtNanos());
            }
        }
        return end;
    }
}
