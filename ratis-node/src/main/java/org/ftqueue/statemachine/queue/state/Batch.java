package org.ftqueue.statemachine.queue.state;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.BatchInfo.State;
import org.ftqueue.api.Identity;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.TextSize;
import org.ftqueue.statemachine.queue.items.Group;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * A batch in the replicated state. It knows no member: each member has its id in its {@link Ties}. Immutable.
 *
 * @param creator  with whose rights the follow-up is pushed
 * @param endNanos replicated time of its limit; once it has ended, of the next attempt to push, or at which it is forgotten
 * @param ending   null while it is open or closed
 */
public record Batch(
        Plan plan,
        Identity creator,
        boolean closed,
        long pending,
        long done,
        long failed,
        long endNanos,
        @Nullable Ending ending) {
    /** Its records, and its places in the trees of the {@link BatchTable}. */
    private static final int RECORDS_BYTES = 320;

    private static final int ENDING_BYTES = 80;

    /** Covers the attributes and the record of the follow-up, or the text of its rejection. */
    private static final int RESERVED_BYTES = 768;

    /**
     * What was asked for.
     *
     * @param id         never given twice, so members of a removed batch do not count for a later one of its name
     * @param definition without its item once that is pushed
     * @param itemCrc    CRC32C of the item
     * @param parentId   0 if it has no parent
     */
    public record Plan(long id, BatchDefinition definition, int itemCrc, long parentId) {
        /** Returns the plan of a new batch. */
        public static Plan of(long id, BatchDefinition definition, long parentId) {
            return new Plan(id, definition, ChunkName.crcOf(definition.item(), 0, definition.item().length), parentId);
        }

        private Plan withoutItem() {
            return new Plan(
                    id,
                    new BatchDefinition(
                            definition.name(),
                            definition.queue(),
                            StoredItem.NOBODY,
                            definition.withinMillis(),
                            definition.parent(),
                            definition.group()),
                    itemCrc,
                    parentId);
        }
    }

    /**
     * The last attempt to push the follow-up.
     *
     * @param followUp its id; null if it was rejected
     * @param failure  why it was rejected; otherwise empty
     */
    public record Ending(@Nullable ItemId followUp, String failure) {}

    public long id() {
        return plan.id();
    }

    public Label name() {
        return plan.definition().name();
    }

    /** Returns the queue of the follow-up. */
    public Label queue() {
        return plan.definition().queue();
    }

    public State state() {
        if (ending == null) {
            return closed ? State.CLOSED : State.OPEN;
        }
        return ending.followUp() == null ? State.BLOCKED : State.FINISHED;
    }

    /** Returns whether it was closed, and no member is pending. */
    public boolean isComplete() {
        return closed && pending == 0;
    }

    /** Returns whether it was opened with this definition. */
    public boolean hasDefinition(BatchDefinition other) {
        Plan asked = Plan.of(id(), other, plan.parentId());
        return plan.equals(state() == State.FINISHED ? asked.withoutItem() : asked);
    }

    /** Returns the replicated time from which its follow-up is to be pushed; once it is finished, from which it is to be forgotten. */
    long dueNanos() {
        return ending == null && isComplete() ? 0 : endNanos;
    }

    Batch plus(long morePending, long moreDone, long moreFailed) {
        return new Batch(
                plan, creator, closed, pending + morePending, done + moreDone, failed + moreFailed, endNanos, ending);
    }

    public Batch asClosed() {
        return new Batch(plan, creator, true, pending, done, failed, endNanos, ending);
    }

    public Batch withCreator(Identity other) {
        return new Batch(plan, other, closed, pending, done, failed, endNanos, ending);
    }

    /** Returns it after an attempt to push its follow-up, and due again at this time. */
    public Batch after(Ending attempt, long nextNanos) {
        return new Batch(
                attempt.followUp() == null ? plan : plan.withoutItem(),
                creator,
                closed,
                pending,
                done,
                failed,
                nextNanos,
                attempt);
    }

    /** Returns what clients see of it at this replicated time. */
    public BatchInfo info(long stampNanos) {
        return new BatchInfo(
                name(),
                state(),
                pending,
                done,
                failed,
                queue(),
                plan.definition().parent(),
                ending == null ? Math.max(0, TimeUnit.NANOSECONDS.toMillis(endNanos - stampNanos)) : 0,
                ending != null && !isComplete(),
                Optional.ofNullable(ending).map(Ending::followUp),
                ending == null ? "" : ending.failure(),
                creator.name());
    }

    /** Returns the bytes of heap that it takes, with what its end can add. */
    long heldBytes() {
        BatchDefinition definition = plan.definition();
        return RECORDS_BYTES
                + textBytes()
                + Group.heldBytes(definition.parent().orElse(null))
                + (state() == State.FINISHED ? ENDING_BYTES : HeapSize.bytes(definition.item().length))
                + reservedBytes();
    }

    /** Returns the part of {@link #heldBytes} that is for its end. */
    public long reservedBytes() {
        return state() == State.FINISHED ? 0 : RESERVED_BYTES + 2 * textBytes();
    }

    private long textBytes() {
        return Group.heldBytes(name())
                + Group.heldBytes(queue())
                + Group.heldBytes(plan.definition().group().orElse(null))
                + (creator.name().isEmpty() ? 0 : TextSize.of(creator.name()));
    }
}
