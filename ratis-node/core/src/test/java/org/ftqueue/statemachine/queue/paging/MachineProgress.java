package org.ftqueue.statemachine.queue.paging;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.items.TrackedItemsView;
import org.ftqueue.statemachine.queue.items.Unconverted;
import org.ftqueue.statemachine.queue.state.QueueView;

/** Tells the model how far a machine has come with work in steps, which depends on the leader's loads. */
public record MachineProgress(Supplier<Backlog> backlog, Set<String> seen) {

    public Unconverted unconverted(int queueId) {
        Unconverted rest = trackedOf(queueId).map(TrackedItemsView::unconverted).orElse(Unconverted.NONE);
        seen.add(rest.isEmpty() ? "conversion ended" : "conversion goes on");
        return rest;
    }

    /** Returns the unconverted numbers in the parts on disk that have joined their groups, which they do with their first items. */
    public Set<Long> countedEarly(int queueId) {
        Unconverted rest = unconverted(queueId);
        Set<Long> numbers = trackedOf(queueId).stream()
                .flatMap(tracked -> tracked.groups().parts().values().stream())
                .filter(part -> part.first() < rest.first())
                .flatMapToLong(part ->
                        LongStream.iterate(part.ceiling(rest.first()), rest::has, number -> part.ceiling(number + 1)))
                .boxed()
                .collect(Collectors.toUnmodifiableSet());
        if (!numbers.isEmpty()) {
            seen.add("counted early");
        }
        return numbers;
    }

    /** Returns a test of whether the expired item with a number still waits to be removed. */
    public LongPredicate awaitsRemoval(int queueId) {
        TrackedItemsView tracked = trackedOf(queueId).orElseThrow();
        seen.add("expiry goes on");
        return number -> Objects.requireNonNullElse(tracked.standingOf(number), Standing.UNREADY) != Standing.UNREADY;
    }

    private Optional<TrackedItemsView> trackedOf(int queueId) {
        return Optional.ofNullable(((BacklogView) backlog.get().view()).queues().get(queueId))
                .map(QueueView::tracked);
    }
}
