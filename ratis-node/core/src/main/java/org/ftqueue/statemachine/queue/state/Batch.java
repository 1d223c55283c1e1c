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
import org.ftqueue.statemachine.queue.items.Deadline;
import org.ftqueue.statemachine.queue.items.Group;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * A batch in the replicated state. It knows no member: each member has its id in its {@link Ties}. Immutable.
 *
 * @param creator  with whose rights the follow-up is pushed
 * @param endNanos replicated time of its limit, or {@link Deadline#NEVER} once that has blocked it. After its end, the time of the next
 *     attempt to push, or at which it is forgotten
 * @param ending   null until the first attempt to push its follow-up. Until then its members count, also while they block it
 * @param closedAlways whether a close has allowed the follow-up in spite of failed members
 * @param blockedNanos replicated time since which it is blocked; {@link Deadline#NEVER} if it is not, and below level 9
 */
public record Batch(
        Plan plan,
        Identity creator,
        boolean closed,
        long pending,
        long done,
        long failed,
        long endNanos,
        @Nullable Ending ending,
        boolean closedAlways,
        long blockedNanos) {
    /** Its records, and its places in the trees of the {@link BatchTable}. */
    private static final int RECORDS_BYTES = 320;

    private static final int ENDING_BYTES = 80;

    /** Covers the attributes and the record of the follow-up, or the text of its rejection and its place among the blocked batches. */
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
            return with(StoredItem.NOBODY, definition.always());
        }

        private Plan with(byte[] item, boolean always) {
            return new Plan(
                    id,
                    new BatchDefinition(
                            definition.name(),
                            definition.queue(),
                            item,
                            definition.withinMillis(),
                            definition.parent(),
                            definition.group(),
                            always),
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

    /** Returns a new batch, whose time limit is at this replicated time. */
    public static Batch opened(Plan plan, Identity creator, long endNanos) {
        return new Batch(plan, creator, false, 0, 0, 0, endNanos, null, false, Deadline.NEVER);
    }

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
            return isBlocked() ? State.BLOCKED : closed ? State.CLOSED : State.OPEN;
        }
        return ending.followUp() == null ? State.BLOCKED : State.FINISHED;
    }

    /** Returns whether it was closed, and no member is pending. */
    public boolean isComplete() {
        return closed && pending == 0;
    }

    /** Returns whether its follow-up comes in spite of failed members, and at its time limit. */
    public boolean always() {
        return closedAlways || plan.definition().always();
    }

    /** Returns whether the last attempt to push its follow-up was rejected. */
    public boolean isRejected() {
        return ending != null && ending.followUp() == null;
    }

    /** Returns whether it is blocked, unless that began below level 9. */
    boolean isBlocked() {
        return blockedNanos != Deadline.NEVER;
    }

    /** Returns whether the follow-up is to be pushed when the batch is due. Otherwise the batch is then blocked. */
    public boolean allowsFollowUp() {
        return always() || (isComplete() && failed == 0);
    }

    private boolean isOverdue() {
        return ending == null && endNanos == Deadline.NEVER;
    }

    /**
     * Returns whether it was opened with this definition. The first open decides {@code always}, so that programs of two releases can
     * share a batch.
     */
    public boolean hasDefinition(BatchDefinition other) {
        Plan asked = Plan.of(id(), other, plan.parentId());
        byte[] item = state() == State.FINISHED ? StoredItem.NOBODY : other.item();
        return plan.equals(asked.with(item, plan.definition().always()));
    }

    /** Returns the replicated time from which it is to be ended or blocked; once it is finished, from which it is to be forgotten. */
    long dueNanos() {
        if (ending != null) {
            return endNanos;
        }
        boolean atOnce = allowsFollowUp() ? isComplete() || isOverdue() : isComplete() && !isBlocked();
        return atOnce ? 0 : endNanos;
    }

    Batch plus(long morePending, long moreDone, long moreFailed) {
        // A retry ends the blockage by failed members, but not that by the time limit.
        long since = morePending > 0 && !isOverdue() ? Deadline.NEVER : blockedNanos;
        return new Batch(
                plan,
                creator,
                closed,
                pending + morePending,
                done + moreDone,
                failed + moreFailed,
                endNanos,
                ending,
                closedAlways,
                since);
    }

    public Batch asClosed() {
        return new Batch(plan, creator, true, pending, done, failed, endNanos, ending, closedAlways, blockedNanos);
    }

    /** Returns it closed, with a follow-up that comes {@link #always}. */
    public Batch asClosedAlways() {
        return new Batch(
                plan,
                creator,
                true,
                pending,
                done,
                failed,
                endNanos,
                ending,
                !plan.definition().always(),
                blockedNanos);
    }

    /** Returns it blocked at this replicated time, by failed members or by its time limit. */
    public Batch asBlocked(long stampNanos) {
        long limitNanos = endNanos <= stampNanos ? Deadline.NEVER : endNanos;
        return new Batch(
                plan,
                creator,
                closed,
                pending,
                done,
                failed,
                limitNanos,
                ending,
                closedAlways,
                Math.min(blockedNanos, stampNanos));
    }

    public Batch withCreator(Identity other) {
        return new Batch(plan, other, closed, pending, done, failed, endNanos, ending, closedAlways, blockedNanos);
    }

    /**
     * Returns it after an attempt to push its follow-up, and due again at {@code nextNanos}.
     *
     * @param blockedAtNanos the time of a rejected attempt, from level 9 on; otherwise {@link Deadline#NEVER}
     */
    public Batch after(Ending attempt, long nextNanos, long blockedAtNanos) {
        return new Batch(
                attempt.followUp() == null ? plan : plan.withoutItem(),
                creator,
                closed,
                pending,
                done,
                failed,
                nextNanos,
                attempt,
                closedAlways,
                attempt.followUp() == null ? Math.min(blockedNanos, blockedAtNanos) : Deadline.NEVER);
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
                ending == null && !isBlocked() ? Math.max(0, TimeUnit.NANOSECONDS.toMillis(endNanos - stampNanos)) : 0,
                ending == null ? isOverdue() : !isComplete(),
                Optional.ofNullable(ending).map(Ending::followUp),
                failure(),
                creator.name(),
                always());
    }

    /** Returns why it is blocked; otherwise empty. */
    public String failure() {
        if (ending != null) {
            return ending.failure();
        } else if (!isBlocked()) {
            return "";
        }
        String members = failed + (failed == 1 ? " member has" : " members have") + " failed";
        if (isComplete()) {
            return members;
        }
        String late = closed
                ? pending + (pending == 1 ? " member is" : " members are") + " pending after its time limit"
                : "it was not closed within its time limit";
        return failed == 0 ? late : late + ", and " + members;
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
