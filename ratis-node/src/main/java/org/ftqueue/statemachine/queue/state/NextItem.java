package org.ftqueue.statemachine.queue.state;

import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.RejectionDetail.Obstacle;
import org.ftqueue.api.RejectionHints;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.FreshList;
import org.ftqueue.statemachine.queue.items.Group;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Says whether a queue has an item to deliver, as far as groups and the limits on its pace decide that. The next item is the lowest of
 * three: the first deliverable tracked item, the first group that begins on disk, and the head of the {@link FreshList}. Changes nothing.
 */
public final class NextItem {
    /** After so much was set aside in a row, consumers no longer wait for the disk: the search may take minutes. */
    static final long LONG_SEARCH_BYTES = 4 << 20;

    private NextItem() {}

    /** Returns whether the next item is known, in the heap or on disk. */
    public static boolean exists(QueueView queue) {
        if (queue.groups().isEmpty()) {
            return queue.readyCount() > 0;
        }
        return isFresh(queue)
                ? !freshIsHeldBack(queue) && !searchesOnDisk(queue)
                : firstOutsideList(queue) != StoredItem.NO_NUMBER;
    }

    private static long firstOutsideList(QueueView queue) {
        StoredItem tracked = queue.tracked().firstReady();
        return Math.min(
                tracked == null ? StoredItem.NO_NUMBER : tracked.number(),
                queue.groups().firstOnDisk());
    }

    private static boolean isFresh(QueueView queue) {
        return queue.fresh().size() > 0 && queue.fresh().first() < firstOutsideList(queue);
    }

    private static boolean freshIsHeldBack(QueueView queue) {
        return queue.groups().holdBack(queue.fresh().firstGroup(), queue.fresh().first());
    }

    /** Returns whether the head of the list must be set aside before the next item is known. */
    static boolean isBehindHead(QueueView queue) {
        return !queue.groups().isEmpty() && isFresh(queue) && freshIsHeldBack(queue);
    }

    /** Returns whether a long search for the next item goes on with the head of the list, which is on disk. */
    static boolean searchesOnDisk(QueueView queue) {
        return queue.setAsideBytes() >= LONG_SEARCH_BYTES
                && !queue.groups().isEmpty()
                && isFresh(queue)
                && queue.fresh().coldHead() != null;
    }

    /** Returns whether the search for the next item is not finished. */
    public static boolean isSearched(QueueView queue) {
        return isBehindHead(queue) || searchesOnDisk(queue);
    }

    /** Returns whether only its pace or an unfinished search keeps a queue from delivering its ready items. */
    public static boolean isThrottled(QueueView queue, long stampNanos) {
        return !queue.settings().paused()
                && queue.readyCount() > 0
                && (allowed(queue, stampNanos) == 0 || isSearched(queue) || removesExpired(queue, stampNanos));
    }

    /** Below level 4 such a queue counts as empty, as on replicas of FTQueue 0.3.0. */
    private static boolean removesExpired(QueueView queue, long stampNanos) {
        return queue.follows(LevelRule.EXPIRY_THROTTLES_TAKE) && queue.firstIsOverdue(stampNanos);
    }

    /** Returns how many consumers can get an item now, at least 1 if any can. More may follow when these have taken theirs. */
    public static long deliverable(QueueView queue, long stampNanos) {
        if (!queue.delivers(stampNanos)) {
            return 0;
        }
        long known = queue.groups().isEmpty()
                ? queue.readyCount()
                : queue.tracked().count(Standing.DELIVERABLE)
                        + queue.groups().firstParts().size()
                        + Math.min(1, queue.fresh().size());
        return Math.min(known, allowed(queue, stampNanos));
    }

    /** Returns the item of a group that follows the leased one with this number, if its taker can get it too; otherwise null. */
    public static @Nullable StoredItem after(QueueView queue, Label name, long number, long stampNanos) {
        Group group = queue.groups().get(name);
        long next = group.trackedAfter(number);
        // An earlier item of the group may be on disk, or anywhere in the list.
        if (next >= group.firstOnDisk()
                || (queue.fresh().size() > 0 && queue.fresh().first() < next)) {
            return null;
        }
        StoredItem item = queue.tracked().existing(next);
        boolean ready = queue.tracked().stateOf(item) == ItemState.READY && item.expiresAtNanos() > stampNanos;
        return ready && !(item.body() instanceof ColdBody) && allowed(queue, stampNanos) > 0 ? item : null;
    }

    /** Returns how many deliveries the limits on the pace allow now. */
    static long allowed(QueueView queue, long stampNanos) {
        return Math.min(freeLeases(queue), queue.pace().allowed(queue.settings().rate(), stampNanos));
    }

    /** Returns how many more items may be leased. */
    public static long freeLeases(QueueView queue) {
        int most = queue.settings().maxLeased();
        return most == 0 ? Long.MAX_VALUE : Math.max(0, most - queue.tracked().leasedCount());
    }

    /** Returns why a queue with ready items delivers none, if groups or the pace are the reason; otherwise null. Replicas compare it. */
    public static @Nullable String obstacle(QueueView queue, long stampNanos) {
        QueueSettings settings = queue.settings();

        if (queue.readyCount() == 0) {
            return null;
        } else if (freeLeases(queue) == 0) {
            return RejectionHints.of(Obstacle.MAX_LEASED, queue.label(), String.valueOf(settings.maxLeased()));
        } else if (allowed(queue, stampNanos) == 0) {
            return RejectionHints.of(Obstacle.RATE, queue.label(), String.valueOf(settings.rate()));
        } else if (removesExpired(queue, stampNanos)) {
            return "expired items are being removed; " + searching(queue);
        }
        return groupObstacle(queue);
    }

    /** As {@link #obstacle}, but for groups only. */
    public static @Nullable String groupObstacle(QueueView queue) {
        if (queue.readyCount() == 0 || exists(queue)) {
            return null;
        }
        if (isStopped(queue)) {
            return "the heap or the disk has no space for more than " + queue.mostHeldBack()
                    + " items behind blocked groups; until these go on, " + searching(queue);
        }
        return isFresh(queue) ? searching(queue) : RejectionHints.of(Obstacle.GROUPS, queue.label(), "");
    }

    private static String searching(QueueView queue) {
        return RejectionHints.of(Obstacle.SEARCHING, queue.label(), "");
    }

    /** Returns whether the search is not finished, and has reached the limit that a leader has set for lack of heap or disk space. */
    public static boolean isStopped(QueueView queue) {
        return queue.mostHeldBack() > 0 && queue.heldBackCount() >= queue.mostHeldBack() && isSearched(queue);
    }
}
