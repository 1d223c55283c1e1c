package org.ftqueue.internal.queue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.SqsCommands;

/** The answers to {@link SqsCommands}. Times are milliseconds since 1970, and 0 if they are not known. */
public final class SqsReplies {
    private SqsReplies() {}

    /** The result for one entry of a batch. Its ordinal is sent. */
    public enum Status {
        DONE,
        /** The message exceeds the queue's {@code MaximumMessageSize}. */
        TOO_LARGE,
        /** The message has no deduplication id, and the queue does not derive one. */
        NO_DEDUPLICATION_ID,
        /** The queue has reached a limit on items, bytes or delayed items. */
        QUEUE_FULL,
        /** The cluster remembers as many deduplication ids as it can. */
        TOO_MANY_IDS,
        /** The lease is of another queue or cluster. */
        FOREIGN_LEASE,
        /** The lease is over. */
        LEASE_LOST,
        /** The retention period would delete the message before a wait beyond Amazon's bounds ends. From level 8 on. */
        OUTLASTS_RETENTION
    }

    /**
     * The result for one message that was sent.
     *
     * @param id if the status is {@link Status#DONE}; for a duplicate, that of the first message
     */
    public record Receipt(Status status, Optional<ItemId> id) {}

    /**
     * The results of a send, in the order of its messages.
     *
     * @param salt tells the item ids of this cluster from those of others; a restore keeps it
     */
    public record Stored(long salt, List<Receipt> receipts) {}

    /**
     * One message that was received.
     *
     * @param dead whether it is a dead letter of the queue that its failure names
     * @param moved whether its receipt handle needs its id; never below level 4, whose listeners refuse such a handle
     * @param large the attributes that the item lacks
     */
    public record Delivery(
            Lease lease,
            long firstReceivedMillis,
            boolean dead,
            QueuedItem item,
            boolean moved,
            List<SqsCommands.LargeAttribute> large) {
        /** Creates one as level 3 has it. */
        public Delivery(Lease lease, long firstReceivedMillis, boolean dead, QueuedItem item) {
            this(lease, firstReceivedMillis, dead, item, false, List.of());
        }
    }

    /**
     * The messages of a receive.
     *
     * @param salt  as in {@link Stored}
     * @param epoch tells the leases of this cluster from those of others; a restore changes it
     */
    public record Received(long salt, long epoch, List<Delivery> deliveries) {}

    /** The state of a {@link MoveTask}. Its ordinal is sent and stored. */
    public enum MoveState {
        RUNNING,
        COMPLETED,
        CANCELLED,
        FAILED
    }

    /**
     * A task of {@link SqsCommands.SqsStartMove}.
     *
     * @param toMove  how many messages were ready at its start
     * @param failure why it has failed; otherwise empty
     */
    public record MoveTask(
            long number,
            Optional<Label> destination,
            int perSecond,
            long startedMillis,
            long toMove,
            long moved,
            MoveState state,
            String failure) {
        /** Returns it after so many more messages. */
        public MoveTask after(int messages, MoveState next, String why) {
            return new MoveTask(number, destination, perSecond, startedMillis, toMove, moved + messages, next, why);
        }
    }

    /** The attributes and tags that SQS programs have stored with a queue, each in the order of their names. */
    public record Definition(
            Map<String, String> attributes, Map<String, String> tags, long createdMillis, long modifiedMillis) {}

    /**
     * One queue.
     *
     * @param tasks the newest first
     */
    public record Description(
            Definition definition, QueueOptions options, long ready, long leased, long delayed, List<MoveTask> tasks) {}
}
