package org.ftqueue.statemachine.queue.delivery;

import java.util.Iterator;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.QueueKind;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.Wants;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * The rules of delivery that depend on the {@link QueueKind}. {@link ReadyItems} and {@link DeliveryCursor} add those of all queues, and
 * have the contracts of the methods with the same names. An order has no state, and changes no queue.
 */
sealed interface DeliveryOrder permits ByNumber, ByTurns {

    static DeliveryOrder of(QueueView queue) {
        return switch (queue.kind()) {
            case ORDERED -> ByNumber.ORDER;
            case FAIR -> ByTurns.ORDER;
        };
    }

    /** The queue must have a ready item. */
    Next peek(QueueView queue);

    /** The queue must have a ready item. */
    Next peekOldest(QueueView queue);

    StoredItem oldest(QueueView queue);

    boolean firstIsFresh(QueueView queue);

    /** Returns why no group may deliver although {@link #peek} finds an item; null if one may. */
    @Nullable
    Next obstacleOfGroups(QueueView queue);

    /** The queue must deliver. Its own limits are left to the caller. */
    long deliverable(QueueView queue, long stampNanos);

    boolean isBehindHead(QueueView queue);

    boolean searchesOnDisk(QueueView queue);

    long firstOnDisk(QueueView queue);

    /** Returns the indexed items that are certain to be delivered next. {@link #firstOnDisk} must be one. */
    Iterator<StoredItem> nextIndexed(QueueView queue);

    /** Returns the part on disk that a retention period would remove next, or null. */
    @Nullable
    ColdPart oldestPart(QueueView queue);

    boolean isMissing(QueueView queue);

    /** Returns whether the next item is in a missing chunk. */
    boolean isStalled(QueueView queue);

    boolean mustWait(QueueView queue, int count, Wants wants);

    Next openOldest(QueueView queue, int count, Wants wants);

    /** Only for an operation that got fewer items than its count. */
    void close(QueueView queue, int count, Wants wants);

    /** Only for an operation that got fewer items than its count. */
    void closeOldest(QueueView queue, int count, Wants wants);
}
