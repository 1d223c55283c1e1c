package org.ftqueue.statemachine.queue.paging;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.statemachine.queue.delivery.ItemsAhead;
import org.ftqueue.statemachine.queue.delivery.TurnsAhead;
import org.ftqueue.statemachine.queue.items.Due;
import org.ftqueue.statemachine.queue.items.Lookahead;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.items.TrackedItems;
import org.ftqueue.statemachine.queue.items.TrackedItemsView;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.StoredItem;

/**
 * The tracked items of a frozen queue that consumers will get next, in the heap or on disk: the first deliverable ones, the delayed
 * ones that will soon come before these, and those that follow deliverable and leased items in their groups; in a fair
 * queue, those of the next turns. Loads bring them, and spills leave them, so the two do not work against each other. Used once.
 */
final class Upcoming {
    /** Says how far to look, in quarters of what a load brings. */
    enum Reach {
        /** If one of these is on disk, it is time for a load. */
        NEAR(1),
        LOADED(4),
        KEPT(8);

        private final int quarters;

        Reach(int quarters) {
            this.quarters = quarters;
        }
    }

    // Of a load, for each kind of item.
    private static final int MOST_ITEMS = 4_096;
    private static final int MOST_HELD_BACK = 1_024;
    private static final long SOON_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int MOST_LEASES = 2_048;

    /** {@link Reach#NEAR} is asked for after each delivery, so it looks behind so many leases only. */
    private static final int SAMPLED_LEASES = 16;

    private final QueueView queue;
    private final TrackedItemsView tracked;
    private final Map<Long, StoredItem> found = new LinkedHashMap<>();

    /** The first numbers of the parts on disk that the turns of a fair queue reach. */
    private final List<Long> parts = new ArrayList<>();

    /** A longer item would exceed the share of its queue alone, and comes only for a request. */
    private final long longestBytes;

    private Upcoming(QueueView queue, long longestBytes) {
        this.longestBytes = longestBytes;
        this.queue = queue;
        this.tracked = queue.tracked();
    }

    /** Returns the items for a queue that may have about so many bytes of them in the heap. */
    static Collection<StoredItem> of(QueueView queue, Moment now, long aheadBytes, Reach reach) {
        return withParts(queue, now, aheadBytes, reach).items();
    }

    /** As {@link #of}, with the {@link #parts}. */
    static Upcoming withParts(QueueView queue, Moment now, long aheadBytes, Reach reach) {
        Upcoming upcoming = new Upcoming(queue, aheadBytes);
        long bytes = aheadBytes / 8 * reach.quarters;
        return switch (queue.kind()) {
            case ORDERED -> upcoming.byNumber(now, bytes, reach);
            case FAIR -> upcoming.byTurns(now, bytes, reach);
        };
    }

    Collection<StoredItem> items() {
        return found.values();
    }

    List<Long> parts() {
        return parts;
    }

    /**
     * Returns what so many pops or moves would get of the groups, if these began with a tracked item.
     *
     * @param first the number of that item, which a transaction may have freed itself
     */
    static Collection<StoredItem> ofGroups(QueueView queue, long first, int count) {
        Upcoming upcoming = new Upcoming(queue, Long.MAX_VALUE);
        StoredItem item = queue.tracked().get(first);
        if (item != null && item.extras().group() != null) {
            Iterator<StoredItem> firsts = Lookahead.merge(
                    StoredItem.BY_NUMBER, List.of(item).iterator(), ItemsAhead.tracked(queue, first + 1));
            upcoming.add(
                    ItemsAhead.withFollowers(queue, firsts),
                    QueueCommand.MAX_BATCH_BYTES,
                    Math.min(count, MOST_HELD_BACK));
        }
        return upcoming.found.values();
    }

    private Upcoming byTurns(Moment now, long bytes, Reach reach) {
        int items = MOST_ITEMS / 4 * reach.quarters;
        long soonNanos = SOON_NANOS / 4 * reach.quarters;
        Turns turns = Objects.requireNonNull(queue.turns());
        // A group moves between the walks. With half a share, what was loaded for it in the first is kept in the
        // others.
        addInTurn(TurnsAhead.ofFirstPriority(turns), bytes, items);
        addInTurn(TurnsAhead.ofLaterPriorities(turns), bytes / 2, items / 2);
        addInTurn(TurnsAhead.ofHeldGroups(turns, now.stampNanos() + soonNanos), bytes / 2, items / 2);
        add(delayed(Due.READY, now.stampNanos() + soonNanos, StoredItem.NO_NUMBER), bytes / 4, items / 4);
        add(delayed(Due.DELAY, elapsedNanos(now) + soonNanos, StoredItem.NO_NUMBER), bytes / 4, items / 4);
        return this;
    }

    private Upcoming byNumber(Moment now, long bytes, Reach reach) {
        int items = MOST_ITEMS / 4 * reach.quarters;
        long soonNanos = SOON_NANOS / 4 * reach.quarters;
        Iterator<StoredItem> deliverable = ItemsAhead.tracked(queue, 0);
        add(deliverable, bytes, items);
        long end = deliverable.hasNext() ? deliverable.next().number() : StoredItem.NO_NUMBER;

        add(delayed(Due.READY, now.stampNanos() + soonNanos, end), bytes, items);
        add(delayed(Due.DELAY, elapsedNanos(now) + soonNanos, end), bytes, items);
        add(delayed(Due.TIME_OF_DAY, now.dayNanos() + soonNanos, end), bytes, items);
        if ((reach == Reach.KEPT ? tracked.inHeap() : tracked.onDisk()).count(Standing.HELD_BACK) > 0) {
            int heldBack = MOST_HELD_BACK / 4 * reach.quarters;
            addBehindLeases(bytes, heldBack, reach == Reach.NEAR ? SAMPLED_LEASES : MOST_LEASES, end);
            add(ItemsAhead.withFollowers(queue, ItemsAhead.tracked(queue, 0)), bytes, heldBack);
        }
        return this;
    }

    private long elapsedNanos(Moment now) {
        return queue.elapsed().nanosAt(now.stampNanos());
    }

    private void addInTurn(Iterator<Long> numbers, long bytes, int count) {
        int mostParts = parts.size() + count;
        add(
                new Lookahead<>(() -> {
                    while (numbers.hasNext() && parts.size() < mostParts) {
                        Long number = numbers.next();
                        StoredItem item = tracked.get(number);
                        if (item != null) {
                            return item;
                        }
                        parts.add(number);
                    }
                    return null;
                }),
                bytes,
                count);
    }

    /** Adds items until they have reached one of the limits. */
    private void add(Iterator<StoredItem> items, long bytes, int count) {
        long sum = 0;
        for (int added = 0; added < count && sum < bytes && items.hasNext(); added++) {
            StoredItem item = items.next();
            if (item.body().length() > longestBytes) {
                return;
            }
            sum += TrackedItems.recordBytes(item) + (item.body() instanceof ColdBody cold ? cold.storedBytes() : 0);
            found.putIfAbsent(item.number(), item);
        }
    }

    private Iterator<StoredItem> delayed(Due due, long untilNanos, long below) {
        Lookahead<StoredItem> unready = Lookahead.merge(
                StoredItem.BY_TIME,
                tracked.inHeap().until(due, untilNanos, below),
                tracked.onDisk().until(due, untilNanos, below));
        return new Lookahead<>(() -> {
            for (int passed = 0; passed < MOST_LEASES && unready.hasNext(); passed++) {
                StoredItem item = unready.next();
                if (!item.leaseHolds() && !queue.holdsBack(item)) {
                    return item;
                }
            }
            return null;
        });
    }

    /**
     * Each group gets its share, or one that stays blocked would use up all.
     *
     * @param below the first deliverable item that is out of reach; later items would go back to disk before their turn
     */
    private void addBehindLeases(long bytes, int count, int mostGroups, long below) {
        List<StoredItem> seconds = new ArrayList<>();
        Iterator<StoredItem> unready = tracked.inHeap().from(Standing.UNREADY, 0);
        long sum = 0;
        for (int seen = 0;
                seen < MOST_LEASES && seconds.size() < mostGroups && sum < bytes && unready.hasNext();
                seen++) {
            StoredItem item = unready.next();
            StoredItem second = item.leaseHolds() ? ItemsAhead.follower(queue, item) : null;
            if (second != null) {
                seconds.add(second);
                sum += second.body().length();
            }
        }
        int groups = seconds.size() < mostGroups ? seconds.size() : tracked.leasedCount();
        for (StoredItem second : seconds) {
            Lookahead<StoredItem> group =
                    Lookahead.of(ItemsAhead.withFollowers(queue, List.of(second).iterator()));
            Iterator<StoredItem> near = new Lookahead<>(() -> {
                StoredItem item = group.poll();
                return item != null && item.number() < below ? item : null;
            });
            add(near, bytes / groups + 1, count / groups + 1);
        }
    }
}
