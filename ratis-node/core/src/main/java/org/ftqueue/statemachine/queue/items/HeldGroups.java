package org.ftqueue.statemachine.queue.items;

import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.machine.HeapSize;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePSet;

/** The {@link Hold}s of one queue. A group has several only if an SQS receive has leased several of its items together. Immutable. */
public final class HeldGroups {
    /** The record, its id, and its entries here and in the index of all dead letters that hold. */
    public static final long BYTES_PER_HOLD = 48 + 32 + 2 * HeapSize.TREE_NODE;

    /** This object, its set, and the entry of the dead-letter queue in that index. */
    private static final long OBJECT_BYTES = 24 + 24 + 24 + HeapSize.WRAPPER + HeapSize.TREE_NODE;

    static final HeldGroups NONE = new HeldGroups(TreePSet.empty(Hold.BY_PLACE_IN_GROUP), 0);

    private final TreePSet<Hold> holds;
    private final int groups;

    private HeldGroups(TreePSet<Hold> holds, int groups) {
        this.holds = holds;
        this.groups = groups;
    }

    /** Returns how many groups are held. */
    public int size() {
        return groups;
    }

    /** Returns all holds, by the names of their groups and then by their places. */
    public TreePSet<Hold> all() {
        return holds;
    }

    /** Returns the first of {@link #all}; null if no group is held. */
    public @Nullable Hold first() {
        return groups == 0 ? null : holds.first();
    }

    /** Returns the first hold of a group; null if it has none. */
    public @Nullable Hold of(Label group) {
        return groups == 0 ? null : after(Hold.before(group));
    }

    /** Returns the hold of one dead letter; null if it has none in this group. */
    public @Nullable Hold of(Label group, ItemId id) {
        Hold hold = of(group);
        while (hold != null && !hold.id().equals(id)) {
            hold = after(hold);
        }
        return hold;
    }

    private @Nullable Hold after(Hold hold) {
        Hold next = holds.higher(hold);
        return next != null && next.group().equals(hold.group()) ? next : null;
    }

    HeldGroups plus(Hold hold) {
        return new HeldGroups(holds.plus(hold), groups + (of(hold.group()) == null ? 1 : 0));
    }

    /** The hold must be here. */
    HeldGroups minus(Hold hold) {
        HeldGroups rest = new HeldGroups(holds.minus(hold), groups);
        if (rest.holds.isEmpty()) {
            return NONE;
        }
        return rest.of(hold.group()) == null ? new HeldGroups(rest.holds, groups - 1) : rest;
    }

    /** Returns the bytes of heap that the holds take beside their {@link Group}s. */
    long heldBytes() {
        return groups == 0 ? 0 : OBJECT_BYTES + holds.size() * BYTES_PER_HOLD;
    }

    /** Returns the bytes of heap that so many further holds can add. */
    long bytesOfFurther(long count) {
        return count == 0 ? 0 : (groups == 0 ? OBJECT_BYTES : 0) + count * BYTES_PER_HOLD;
    }
}
