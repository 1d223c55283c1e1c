package org.ftqueue.it.check;

import java.time.Duration;
import java.util.List;

/** Everything that all clients of a cluster asked since it was founded, and what they were told. */
public record History(List<Event> events) implements ClientHistory<Event> {

    public History {
        events = List.copyOf(events);
    }

    /** Commands that may have had an effect at any time, or never. Reads have none and are left out. */
    public List<Event> unknownCommands() {
        return events.stream()
                .filter(event -> event.isUnknown() && event.isCommand())
                .toList();
    }

    /** The longest time in which no client got an answer, between two answers. */
    public Duration longestSilence() {
        long longest = 0;
        long last = Long.MAX_VALUE;
        for (long returned : events.stream()
                .filter(Event::isAnswered)
                .mapToLong(event -> event.answer().returned())
                .sorted()
                .toArray()) {
            longest = Math.max(longest, last == Long.MAX_VALUE ? 0 : returned - last);
            last = returned;
        }
        return Duration.ofNanos(longest);
    }
}
