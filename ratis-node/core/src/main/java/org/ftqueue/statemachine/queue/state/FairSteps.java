package org.ftqueue.statemachine.queue.state;

import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.QueueRef;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.Conversion;
import org.ftqueue.statemachine.queue.items.FairGroup;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.items.Unconverted;
import org.ftqueue.statemachine.queue.store.SqsTenants;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Spreads the work that concerns a whole fair queue over the log entries: its {@link Conversion}, and a new rate for all groups. The
 * progress is in the queue, so it survives snapshots and changes of leader. For the thread that applies entries.
 */
public final class FairSteps {

    /** Most items or groups of one command, and of the beginning of one entry. */
    public static final int MOST_STEPS = 512;

    /** Most items that expire in one fair queue in one entry. Each takes several times as long as a step. */
    public static final int MOST_EXPIRIES = 128;

    /** A conversion leaves the other groups that a queue may have to new tenants. */
    private static final int MOST_GROUPS = Fairness.MAX_GROUPS / 10 * 9;

    private final QueueTable queues;

    /** Has at least the queues with steps left. Derived. */
    private final TreeSet<Integer> unfinished = new TreeSet<>();

    FairSteps(QueueTable queues) {
        this.queues = queues;
    }

    /** Makes an ordered queue fair with the limits in its settings, and does the first steps. */
    public static void beginConversion(Queue queue) {
        queue.endSearch();
        queue.beginConversion();
        convert(queue, MOST_STEPS);
    }

    /** Returns the part on disk that a conversion waits for; null if there is none, or it may not go on. Any thread, for a frozen queue. */
    public static @Nullable ColdPart awaitedPart(QueueView queue) {
        ColdPart part = Conversion.awaitedPart(queue.fresh(), queue.tracked().unconverted());
        return part != null && mayGrow(queue) && !part.chunk().equals(queue.missingChunk()) ? part : null;
    }

    /** Returns whether earlier SQS messages of this queue join the groups that their attributes name. */
    public static boolean readsTenants(QueueView queue) {
        return !queue.ordersGroups() && queue.follows(LevelRule.SQS_TENANT_KEPT);
    }

    /** Returns whether the group of an unconverted item may be named on disk. A lost body holds no other item up. */
    public static boolean needsBody(QueueView queue, StoredItem item) {
        return item.isOnDisk() && mayAddGroup(queue, item) && !queue.lacksChunkOf(item);
    }

    private static boolean mayAddGroup(QueueView queue, StoredItem item) {
        return SqsTenants.mayLackGroup(item) && readsTenants(queue);
    }

    /** Returns the test for the tracked items at which the step that begins now must stop. */
    static Predicate<StoredItem> stopsAt(QueueView queue) {
        return mayGrow(queue) ? item -> needsBody(queue, item) : item -> mayAddGroup(queue, item);
    }

    /** Returns whether a conversion waits for the body of its next item. Any thread, for a frozen queue. */
    public static boolean awaitsBody(QueueView queue) {
        StoredItem next = queue.isConverting()
                ? queue.tracked().onDisk().get(queue.tracked().unconverted().first())
                : null;
        return next != null && needsBody(queue, next) && mayGrow(queue);
    }

    /** Returns whether a conversion waits for the leader to read a part or a body. */
    public static boolean needsLoad(QueueView queue) {
        return awaitedPart(queue) != null || awaitsBody(queue);
    }

    /** Returns how many items have yet to join their groups. During a conversion it passes over all groups. Any thread, for a frozen queue. */
    public static long unconvertedItems(QueueView queue) {
        return queue.isConverting()
                ? queue.itemCount()
                        - Objects.requireNonNull(queue.turns()).groups().stream()
                                .mapToLong(FairGroup::itemCount)
                                .sum()
                : 0;
    }

    /** At the limit that a leader has set for lack of space, a conversion goes on only as far as consumers need it. */
    private static boolean mayGrow(QueueView queue) {
        boolean hasSpace = queue.mostHeldBack() == 0 || queue.heldBackCount() < queue.mostHeldBack();
        return (hasSpace && Objects.requireNonNull(queue.turns()).groupsWithItems() < MOST_GROUPS) || isOverdue(queue);
    }

    /** Returns whether none of the items that were converted so far is still ready. Any thread, for a frozen queue. */
    public static boolean isOverdue(QueueView queue) {
        return queue.tracked().lowestReadyNumber()
                >= queue.tracked().unconverted().first();
    }

    /** Returns whether a conversion waits for space. Any thread, for a frozen queue. */
    public static boolean lacksSpace(QueueView queue) {
        Unconverted rest = queue.tracked().unconverted();
        StoredItem next = rest.isEmpty() ? null : queue.tracked().get(rest.first());
        boolean grows = Conversion.isAtList(queue.fresh(), rest) || (next != null && mayAddGroup(queue, next));
        return grows && !mayGrow(queue);
    }

    /** Returns whether the next entry can carry a conversion on without a load. */
    public static boolean canConvert(QueueView queue) {
        Unconverted rest = queue.tracked().unconverted();
        return Conversion.isAtList(queue.fresh(), rest)
                ? mayGrow(queue) && Conversion.awaitedPart(queue.fresh(), rest) == null
                : !rest.isEmpty() && !awaitsBody(queue) && !lacksSpace(queue);
    }

    static void convert(Queue queue, int most) {
        Spills.conversionOf(queue).run(most, mayGrow(queue));
    }

    private static boolean hasOldRates(QueueView queue) {
        Turns turns = queue.turns();
        return turns != null && turns.hasOldRates();
    }

    /** Must be called for each queue that was written or restored. */
    void note(QueueView queue) {
        if (queue.isConverting() || hasOldRates(queue)) {
            unfinished.add(queue.id());
            askForLoad(queue);
        }
    }

    private void askForLoad(QueueView queue) {
        if (needsLoad(queue)) {
            queues.wants().noteFirst(queue, 0);
        }
    }

    /** Does the steps with which an entry begins. The queues share them. */
    void run(long stampNanos) {
        if (unfinished.isEmpty()) {
            return;
        }
        unfinished.removeIf(id -> {
            QueueView queue = queues.read(id);
            return queue == null || !(queue.isConverting() || hasOldRates(queue));
        });
        List<QueueView> all =
                unfinished.stream().map(id -> queues.existing(QueueRef.of(id))).toList();
        all.forEach(this::askForLoad);
        List<QueueView> going = all.stream()
                .filter(queue -> hasOldRates(queue) || canConvert(queue))
                .limit(MOST_STEPS)
                .toList();
        for (QueueView view : going) {
            Queue queue = queues.write(view);
            int share = MOST_STEPS / going.size();
            if (hasOldRates(queue)) {
                queue.setTurns(Objects.requireNonNull(queue.turns()).followingRate(share, stampNanos));
            } else {
                convert(queue, share);
            }
        }
    }

    /** Returns whether the next entry would do a step. */
    boolean canGoOn() {
        return any(queue -> canConvert(queue) || hasOldRates(queue));
    }

    /** Returns whether the next entry would ask the leader for a load, which a new leader must hear again. */
    boolean awaitsLoad() {
        return any(FairSteps::needsLoad);
    }

    private boolean any(Predicate<QueueView> test) {
        return !unfinished.isEmpty()
                && unfinished.stream().map(queues::read).anyMatch(queue -> queue != null && test.test(queue));
    }

    void clear() {
        unfinished.clear();
    }
}
