package org.ftqueue.statemachine.queue.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.state.Departure;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.ftqueue.statemachine.queue.store.Ties;
import org.jspecify.annotations.Nullable;

/** Moves items to the dead-letter queues of their queues, and says which items there belong to which queue. */
public final class DeadLetters {
    /** The delay of an item that cannot become a dead letter, unless its worker asked for one. From level 3 on. */
    static final long STRANDED_MILLIS = 60_000;

    /** A longer chain of dead-letter queues is taken for a ring. */
    private static final int LONGEST_CHAIN = 16;

    private final QueueTable queues;
    private final ScheduledPushes schedules;

    public DeadLetters(QueueTable queues, ScheduledPushes schedules) {
        this.queues = queues;
        this.schedules = schedules;
    }

    /** Returns the dead-letter queue of a queue; null if it does not exist, or is the queue itself. */
    public static @Nullable QueueView of(QueueView queue, Function<Label, @Nullable QueueView> byLabel) {
        return queue.deadLetters()
                .filter(label -> !label.equals(queue.label()))
                .map(byLabel)
                .orElse(null);
    }

    /**
     * Returns whether an item of the dead-letter queue is a dead letter of this queue. Several queues may share one. Items that came
     * below level 3 or by a push have no failure, and belong to the queue after which theirs is named.
     */
    public static boolean belongsTo(QueueView queue, QueueView deadLetters, StoredItem item) {
        StoredFailure failure = item.extras().failure();
        return (failure != null && failure.dead())
                ? failure.queue().equals(queue.label())
                : isNamedAfter(deadLetters.label(), queue.label());
    }

    /** Returns whether a dead-letter queue has no space for one more item of so many bytes. */
    public static boolean isFull(QueueLimits limits, QueueView deadLetters, long bytes) {
        return deadLetters.itemCount() >= Capacity.maxItems(limits, deadLetters)
                || deadLetters.bytes() + bytes > Capacity.maxBytes(limits, deadLetters);
    }

    private static boolean isNamedAfter(Label deadLetters, Label queue) {
        return QueueOptions.DEFAULT.deadLettersOf(queue).equals(Optional.of(deadLetters));
    }

    /** As {@link #move}, for an item whose attempt has failed. It holds its group, unless a schedule has pushed it. */
    Optional<Label> moveFailed(Queue queue, long stampNanos, StoredItem item, StoredItem failed) {
        Optional<Label> label = move(queue, stampNanos, item, failed);
        Label group = item.extras().group();
        if (label.isPresent()
                && group != null
                && queue.holdsGroups()
                && !item.extras().has(Ties.SCHEDULED)
                && !schedules.ownsGroup(queue.label(), group)) {
            int deadId = queues.existing(QueueRef.of(label.get())).id();
            queue.hold(group, item.number(), queue.idOf(item), deadId, stampNanos);
        }
        return label;
    }

    /**
     * Moves a tracked item, and returns the label of its new queue. Changes no item and returns nothing if that queue has no free space
     * or cannot be created, or if the item is a dead letter that must stay: no item is dropped.
     *
     * @param item   as it is in the queue
     * @param failed the same with its last failure
     */
    Optional<Label> move(Queue queue, long stampNanos, StoredItem item, StoredItem failed) {
        Optional<Label> label = queue.deadLetters().filter(dead -> !dead.equals(queue.label()));
        if (label.isEmpty() || mustStay(queue, item)) {
            return Optional.empty();
        }
        Queue dead = queues.write(QueueRef.of(label.get()));
        boolean created = dead == null;
        if (dead == null) {
            // Its own dead-letter queue, so that an item that is dead stays where it is looked for.
            dead = queues.create(label.get(), new QueueOptions(0, label)).orElse(null);
        }
        if (dead != null && queue.turns() != null && (created || dead.sqs().wasCreatedBySqs())) {
            // In any other queue, the dead letters of a tenant would be delivered one at a time.
            FairSettings.turnOnIfAllowed(dead);
        }
        if (dead == null || Capacity.refusal(queues, dead, 1, item.body().length()) != null) {
            return Optional.empty();
        }
        queue.remove(item, Departure.DEAD_LETTERED);
        if (queues.follows(LevelRule.ITEM_RECORDS)) {
            StoredFailure failure = failed.extras().failure();
            StoredFailure here = failure == null ? Failures.unknown(queue) : failure;
            here = here.in(queue.label(), item.counted());
            ItemExtras extras = failed.extras().withFailure(here).moved(queue.idOf(item), true);
            dead.arrive(
                    failed.with(extras.withTies(
                            extras.ties() | (queues.follows(LevelRule.DEAD_LETTERS_BY_ORIGIN) ? Ties.DEAD_LETTER : 0))),
                    stampNanos);
        } else {
            dead.arrive(item, stampNanos);
        }
        // A transaction that takes it there has it loaded here, so only this queue hears that its chunk is missing.
        if (item.body() instanceof ColdBody cold
                && cold.chunk().equals(queue.missingChunk())
                && !ReadyItems.isMissing(dead)) {
            dead.setMissingChunk(cold.chunk());
        }
        return label;
    }

    /** A dead letter leaves {@code LABEL.dead} only if that queue says where to, and never goes round a ring. */
    private boolean mustStay(QueueView queue, StoredItem item) {
        StoredFailure failure = item.extras().failure();
        if (failure == null || !failure.dead()) {
            return false;
        }
        return (queue.options().deadLetters().isEmpty() && isNamedAfter(queue.label(), failure.queue()))
                || isInRing(queue);
    }

    private boolean isInRing(QueueView queue) {
        List<Integer> passed = new ArrayList<>();
        QueueView next = queue;
        while (next != null && !passed.contains(next.id())) {
            if (passed.size() == LONGEST_CHAIN) {
                return true;
            }
            passed.add(next.id());
            next = of(next, label -> queues.read(QueueRef.of(label)));
        }
        return next != null && next.id() == queue.id();
    }
}
