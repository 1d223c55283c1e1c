package org.ftqueue.statemachine.queue.delivery;

import java.util.Objects;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.Due;
import org.ftqueue.statemachine.queue.state.BlockedGroups;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next item of a queue, by its {@link DeliveryOrder} and its limits. The position follows from the queue alone, so nothing here
 * changes state, and any thread may ask about a frozen queue. {@link DeliveryCursor} moves the position, and {@link ItemsAhead} looks
 * beyond it.
 */
public final class ReadyItems {

    /** After so much was set aside in a row, consumers no longer wait for the disk: the search may take minutes. */
    static final long LONG_SEARCH_BYTES = 4 << 20;

    private ReadyItems() {}

    /** Returns what a take or a pop finds at this replicated time. */
    public static Next next(QueueView queue, long stampNanos) {
        if (queue.settings().paused()) {
            return Next.PAUSED;
        }
        return isStalled(queue) ? Next.STALLED : withinLimits(queue, stampNanos);
    }

    private static Next withinLimits(QueueView queue, long stampNanos) {
        Next next = peek(queue);
        if (next == Next.EMPTY) {
            return next;
        } else if (freeLeases(queue) == 0) {
            return Next.MAX_LEASED;
        } else if (allowedByRate(queue, stampNanos) == 0) {
            return Next.RATE;
        }
        Next ofGroups = DeliveryOrder.of(queue).obstacleOfGroups(queue);
        if (ofGroups != null) {
            return ofGroups;
        } else if (!firstHasExpired(queue, stampNanos)) {
            return next;
        } else if (queue.follows(LevelRule.EXPIRY_THROTTLES_TAKE)) {
            return Next.EXPIRING;
        }
        return next.isKnown() ? Next.EMPTY : next;
    }

    /** As {@link #next}, for a top or a move: these ignore a pause, the limits on leases and rate, and expiry. */
    public static Next peek(QueueView queue) {
        return queue.readyCount() == 0 ? Next.EMPTY : DeliveryOrder.of(queue).peek(queue);
    }

    /** As {@link #peek}, for a move or a task. These take the items of a fair queue in the order of their pushes, and use no turn. */
    public static Next peekOldest(QueueView queue) {
        return queue.readyCount() == 0 ? Next.EMPTY : DeliveryOrder.of(queue).peekOldest(queue);
    }

    /** As {@link #first}, after {@link #peekOldest}. */
    public static StoredItem oldest(QueueView queue) {
        return DeliveryOrder.of(queue).oldest(queue);
    }

    /** Returns the obstacle of a queue that is not paused, if it is a limit on its pace or unfinished work; otherwise null. */
    public static @Nullable Next throttle(QueueView queue, long stampNanos) {
        Next next = queue.settings().paused() ? Next.PAUSED : withinLimits(queue, stampNanos);
        return switch (next) {
            case MAX_LEASED, RATE, GROUP_MAX_LEASED, GROUP_RATE, EXPIRING, CONVERTING, SEARCHING, SEARCH_STOPPED ->
                next;
            case ITEM, NEEDS_LOAD, STALLED, PAUSED, GROUP_PAUSED, HELD_BACK, EMPTY -> null;
        };
    }

    /** Returns the next item with its record, after {@link Next#ITEM}. */
    public static StoredItem first(QueueView queue) {
        return firstIsFresh(queue) ? queue.fresh().firstInHeap().firstItem() : firstTracked(queue);
    }

    /** Returns the body of the next item without its attributes, after {@link Next#ITEM}. Makes no record. */
    public static Body firstContent(QueueView queue) {
        return firstIsFresh(queue)
                ? queue.fresh().firstInHeap().firstContent()
                : firstTracked(queue).content();
    }

    /** Returns whether no deliverable tracked item precedes the first fresh one. */
    static boolean firstIsFresh(QueueView queue) {
        return DeliveryOrder.of(queue).firstIsFresh(queue);
    }

    static StoredItem firstTracked(QueueView queue) {
        return Objects.requireNonNull(queue.tracked().firstReady());
    }

    static boolean listBeginsBelow(QueueView queue, long number) {
        return queue.fresh().size() > 0 && queue.fresh().first() < number;
    }

    private static boolean firstHasExpired(QueueView queue, long stampNanos) {
        long elapsedNanos = queue.elapsed().nanosAt(stampNanos);
        if (queue.tracked().nextNanos(Due.EXPIRY) > elapsedNanos || firstIsFresh(queue)) {
            return false;
        }
        // The next item of a fair queue can be in a part on disk, where none expires.
        StoredItem first = queue.tracked().firstReady();
        return first != null && first.expiresAtNanos() <= elapsedNanos;
    }

    /** Returns whether a ready item has a lower number, also one that its group holds back. */
    public static boolean anyBelow(QueueView queue, long number) {
        return listBeginsBelow(queue, number) || queue.tracked().lowestReadyNumber() < number;
    }

    // ---- limits

    /** Returns how many more items may be leased. */
    public static long freeLeases(QueueView queue) {
        int most = queue.settings().maxLeased();
        return most == 0 ? Long.MAX_VALUE : Math.max(0, most - queue.leasedCount());
    }

    /** Returns whether the queue is fair, and no group with a ready item may deliver. */
    static boolean groupsAreAtLimits(QueueView queue) {
        return DeliveryOrder.of(queue).obstacleOfGroups(queue) != null;
    }

    /** Returns how many deliveries the queue's rate allows at this replicated time. */
    public static long allowedByRate(QueueView queue, long stampNanos) {
        return queue.pace().allowed(queue.settings().rate(), stampNanos);
    }

    static long allowed(QueueView queue, long stampNanos) {
        return Math.min(freeLeases(queue), allowedByRate(queue, stampNanos));
    }

    /** Returns how many consumers can get an item now, at least 1 if any can. More may follow when these have taken theirs. */
    public static long deliverable(QueueView queue, long stampNanos) {
        if (!next(queue, stampNanos).delivers()) {
            return 0;
        }
        return Math.min(DeliveryOrder.of(queue).deliverable(queue, stampNanos), allowed(queue, stampNanos));
    }

    // ---- groups

    /** Returns whether the head of the list must be set aside before the next item is known. */
    static boolean isBehindHead(QueueView queue) {
        return DeliveryOrder.of(queue).isBehindHead(queue);
    }

    /** Returns whether a long search for the next item goes on with the head of the list, which is on disk. */
    static boolean searchesOnDisk(QueueView queue) {
        return DeliveryOrder.of(queue).searchesOnDisk(queue);
    }

    /** Returns whether the search for the next item is not finished. */
    public static boolean isSearched(QueueView queue) {
        return isBehindHead(queue) || searchesOnDisk(queue);
    }

    /** Returns whether the search is at {@link Next#SEARCH_STOPPED}. */
    public static boolean isStopped(QueueView queue) {
        return queue.mostHeldBack() > 0 && queue.heldBackCount() >= queue.mostHeldBack() && isSearched(queue);
    }

    // ---- items on disk

    /** Returns the number of the first deliverable item whose body is on disk, or {@link StoredItem#NO_NUMBER}. */
    public static long firstOnDisk(QueueView queue) {
        return DeliveryOrder.of(queue).firstOnDisk(queue);
    }

    /**
     * Returns whether the leader has found no good copy of the chunk with {@link #firstOnDisk}. Items before it are still delivered. In a
     * fair queue the first item of any stalled group counts too, and those at which a move or the conversion begins.
     */
    public static boolean isMissing(QueueView queue) {
        return DeliveryOrder.of(queue).isMissing(queue);
    }

    /** Returns whether the queue or one of its groups waits for any chunk that was not to be had. */
    public static boolean awaitsRepair(QueueView queue) {
        return isMissing(queue) || BlockedGroups.stalled(queue).hasNext();
    }

    static boolean isStalled(QueueView queue) {
        return DeliveryOrder.of(queue).isStalled(queue);
    }
}
