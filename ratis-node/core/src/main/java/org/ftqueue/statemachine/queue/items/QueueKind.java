package org.ftqueue.statemachine.queue.items;

/**
 * What a group means in a queue. Each layer has one interface with an implementation for each kind, which an exhaustive switch chooses:
 * {@link Grouping} for the items, {@code DeliveryOrder} for requests, and {@code ReadAhead} for the leader.
 */
public enum QueueKind {
    /** The items of a group are delivered one at a time, in their order. */
    ORDERED,
    /** Each group is a tenant, and the groups take {@link Turns}. */
    FAIR;

    /** Returns whether an item waits until the earlier ones of its group are finished. Otherwise its group is its tenant. */
    public boolean ordersGroups() {
        return switch (this) {
            case ORDERED -> true;
            case FAIR -> false;
        };
    }

    /** Returns whether items may be added to the {@link FreshList}. Otherwise each is tracked from its push on. */
    public boolean usesList() {
        return switch (this) {
            case ORDERED -> true;
            case FAIR -> false;
        };
    }
}
