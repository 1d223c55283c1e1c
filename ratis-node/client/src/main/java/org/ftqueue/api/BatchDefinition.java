package org.ftqueue.api;

import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/**
 * Names a batch, and the item that the cluster pushes once when all its members are done: the follow-up.
 *
 * @param name         unique in the cluster
 * @param queue        of the follow-up; looked up when the batch ends
 * @param item         the body of the follow-up; not copied, and must not be changed
 * @param withinMillis so long after the batch was opened, it is blocked unless it has finished
 * @param parent       a batch of which the follow-up is a member
 * @param group        of the follow-up: its tenant in a fair queue
 * @param always       whether the follow-up also comes if members have failed, and at the time limit
 */
@SuppressWarnings("ArrayRecordComponent") // See equals.
public record BatchDefinition(
        Label name,
        Label queue,
        byte[] item,
        long withinMillis,
        Optional<Label> parent,
        Optional<Label> group,
        boolean always) {
    /** Most unfinished batches of a cluster, without the blocked ones of other queues, and most finished ones that it remembers. */
    public static final int MAX_BATCHES = 100_000;

    /** Most bytes of the follow-up. It stays in the heap of every node. */
    public static final int MAX_ITEM_BYTES = 16 << 10;

    /** 30 days. */
    public static final long DEFAULT_WITHIN_MILLIS = 30L * 24 * 60 * 60 * 1000;

    /** The attribute of a follow-up that has the name of its batch. */
    public static final String NAME_ATTRIBUTE = "batch";

    /** The attribute of a follow-up that has the number of members that are done. */
    public static final String DONE_ATTRIBUTE = "done";

    /** The attribute of a follow-up that has the number of members that failed. */
    public static final String FAILED_ATTRIBUTE = "failed";

    /** The attribute with the number of pending members. A follow-up has it only if its batch ran out of time. */
    public static final String PENDING_ATTRIBUTE = "pending";

    /** Throws {@link IllegalArgumentException} if a value is out of bounds. */
    public BatchDefinition {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(queue, "queue");
        if (item.length > MAX_ITEM_BYTES) {
            throw new IllegalArgumentException(
                    "the follow-up of a batch has at most " + MAX_ITEM_BYTES + " bytes, not " + item.length);
        } else if (withinMillis < 1 || withinMillis > PushOptions.MAX_MILLIS) {
            throw new IllegalArgumentException("a batch ends within 1 ms to 366 days");
        } else if (parent.equals(Optional.of(name))) {
            throw new IllegalArgumentException("a batch cannot be its own parent; name another batch");
        }
    }

    /** A batch whose follow-up has no group, and comes only if all members are done. */
    public BatchDefinition(Label name, Label queue, byte[] item, long withinMillis, Optional<Label> parent) {
        this(name, queue, item, withinMillis, parent, Optional.empty(), false);
    }

    /** A batch without a parent, whose time limit is 30 days. */
    public BatchDefinition(Label name, Label queue, byte[] item) {
        this(name, queue, item, DEFAULT_WITHIN_MILLIS, Optional.empty());
    }

    /** Returns it with another time limit. */
    public BatchDefinition within(Duration time) {
        return new BatchDefinition(name, queue, item, time.toMillis(), parent, group, always);
    }

    /** Returns it with its follow-up as a member of another batch. */
    public BatchDefinition inBatch(Label other) {
        return new BatchDefinition(name, queue, item, withinMillis, Optional.of(other), group, always);
    }

    /** Returns it with a follow-up that is a member of no batch. */
    public BatchDefinition withoutParent() {
        return new BatchDefinition(name, queue, item, withinMillis, Optional.empty(), group, always);
    }

    /** Returns it with its follow-up in a group. */
    public BatchDefinition inGroup(Label key) {
        return new BatchDefinition(name, queue, item, withinMillis, parent, Optional.of(key), always);
    }

    /** Returns it with a follow-up that comes as soon as no member is pending, or at the time limit, also if members have failed. */
    public BatchDefinition withAlways() {
        return new BatchDefinition(name, queue, item, withinMillis, parent, group, true);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BatchDefinition that
                && name.equals(that.name)
                && queue.equals(that.queue)
                && Arrays.equals(item, that.item)
                && withinMillis == that.withinMillis
                && parent.equals(that.parent)
                && group.equals(that.group)
                && always == that.always;
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, queue, Arrays.hashCode(item), withinMillis, parent, group, always);
    }

    /** Leaves out the item, which may be secret. */
    @Override
    public String toString() {
        return "'" + name + "', then '" + queue + "', within " + withinMillis + " ms"
                + parent.map(other -> ", in '" + other + "'").orElse("");
    }
}
