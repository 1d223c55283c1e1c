package org.ftqueue.statemachine.queue.delivery;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Conversion;
import org.ftqueue.statemachine.queue.items.FairGroup;
import org.ftqueue.statemachine.queue.items.Lookahead;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.items.Turns.Line;
import org.ftqueue.statemachine.queue.state.BlockedGroups;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Predicts the order in which a fair queue delivers, for the leader's read-ahead: the first ready item of each group, then the second
 * ones, and so on. The real order also depends on when leases end. Each walk returns the numbers of tracked items, or the first number of
 * a part on disk, at which its group leaves the walk. Any thread may walk a frozen queue.
 */
public final class TurnsAhead {
    /** A group, and the number of its next item. */
    private record Step(FairGroup group, long number) {}

    private final Iterator<FairGroup> firstRound;
    private final Deque<Step> laterRounds = new ArrayDeque<>();

    private TurnsAhead(Iterator<FairGroup> groups) {
        this.firstRound = groups;
    }

    /** Walks the groups that may deliver now and have the first priority among those. */
    public static Iterator<Long> ofFirstPriority(Turns turns) {
        FairGroup next = turns.next();
        return next == null
                ? Collections.emptyIterator()
                : of(asLongAs(turns.in(Line.TURN), group -> turns.priorityOf(group) == turns.priorityOf(next)));
    }

    /** Walks the other groups that may deliver now. */
    public static Iterator<Long> ofLaterPriorities(Turns turns) {
        FairGroup next = turns.next();
        return next == null ? Collections.emptyIterator() : of(turns.inTurnAfter(turns.priorityOf(next)));
    }

    /** Walks the groups that wait for a lease to end, and those whose rate allows a delivery by this replicated time. */
    public static Iterator<Long> ofHeldGroups(Turns turns, long untilNanos) {
        Iterator<FairGroup> full = turns.in(Line.MAX_LEASED);
        Lookahead<FairGroup> paced =
                asLongAs(turns.in(Line.RATE), group -> group.pace().wakeAtNanos() <= untilNanos);
        return of(new Lookahead<>(() -> paced.hasNext() ? paced.next() : full.hasNext() ? full.next() : null));
    }

    /** Walks one group. */
    public static Iterator<Long> of(FairGroup group) {
        return group.readyCount() == 0
                ? Collections.emptyIterator()
                : of(List.of(group).iterator());
    }

    /** Returns the number of an item in the missing chunk that a delivery, a move or the conversion waits for, or {@link StoredItem#NO_NUMBER}. */
    public static long missingNumber(QueueView queue) {
        if (queue.missingChunk() == null) {
            return StoredItem.NO_NUMBER;
        }
        for (Iterator<FairGroup> groups = BlockedGroups.stalled(queue); groups.hasNext(); ) {
            long first = groups.next().first();
            if (queue.isMissing(first)) {
                return first;
            }
        }
        ColdPart part = Conversion.awaitedPart(queue.fresh(), queue.tracked().unconverted());
        return LongStream.of(
                        queue.tracked().nextInTurn(),
                        queue.tracked().lowestReadyNumber(),
                        part == null ? StoredItem.NO_NUMBER : part.first())
                .filter(queue::isMissing)
                .findFirst()
                .orElse(StoredItem.NO_NUMBER);
    }

    private static Iterator<Long> of(Iterator<FairGroup> groups) {
        return new Lookahead<>(new TurnsAhead(groups)::next);
    }

    private static Lookahead<FairGroup> asLongAs(Iterator<FairGroup> groups, Predicate<FairGroup> wanted) {
        return new Lookahead<>(() -> {
            FairGroup group = groups.hasNext() ? groups.next() : null;
            return group != null && wanted.test(group) ? group : null;
        });
    }

    private @Nullable Long next() {
        Step step = firstRound.hasNext() ? firstOf(firstRound.next()) : laterRounds.poll();
        if (step == null) {
            return null;
        }
        FairGroup group = step.group();
        long following = Math.min(group.trackedAfter(step.number()), group.firstPart());
        if (step.number() != group.firstPart() && following != StoredItem.NO_NUMBER) {
            laterRounds.add(new Step(group, following));
        }
        return step.number();
    }

    private static Step firstOf(FairGroup group) {
        return new Step(group, group.first());
    }
}
