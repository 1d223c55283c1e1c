package org.ftqueue.statemachine.queue.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail.Obstacle;
import org.ftqueue.api.RejectionHints;
import org.ftqueue.statemachine.queue.state.NextItem;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.ReadyOnDisk;
import org.ftqueue.statemachine.queue.state.Wants;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.ItemStore;
import org.ftqueue.wire.queue.ItemCodec;
import org.ftqueue.wire.queue.QueueReplies;
import org.jspecify.annotations.Nullable;

/** The outcome of an operation, before it has a position and before the bodies of its items are read. */
public sealed interface Result {
    /** The empty reply. */
    Reply DONE = new Bytes(new byte[0]);

    /** The result of an operation that must wait. No other result of the queues has this reason. */
    Rejected NOT_LOADED = new Rejected(Reason.BUSY, "its items are on disk");

    /** Returns whether the operation changed nothing. */
    static boolean isRejected(Result result) {
        return result instanceof Rejected;
    }

    static Reply number(long value) {
        return new Bytes(QueueReplies.number(value));
    }

    static Rejected noSuchQueue(QueueRef ref) {
        String name = ref instanceof QueueRef.ById ? ref.toString() : "label " + ref;
        return new Rejected(Reason.NO_SUCH_QUEUE, "there is no queue with " + name);
    }

    /** Says why a queue delivers nothing. Clients of every version wait or go on to other queues when they hear that one is empty. */
    static Result nothingDelivered(QueueView queue, long stampNanos, Result ifEmpty) {
        if (!queue.settings().paused()) {
            return queue.isStalled() ? stalled(queue) : emptyBecause(NextItem.obstacle(queue, stampNanos), ifEmpty);
        }
        return new Rejected(Reason.QUEUE_EMPTY, RejectionHints.of(Obstacle.PAUSED, queue.label(), ""));
    }

    /** Returns "empty" with this hint, or the other result if there is no hint. */
    static Result emptyBecause(@Nullable String hint, Result otherwise) {
        return hint == null ? otherwise : new Rejected(Reason.QUEUE_EMPTY, hint);
    }

    /** Returns null if an operation on so many of the first ready items can go ahead; see {@link Wants#needFirst}. */
    static @Nullable Result unlessInHeap(Wants wants, QueueView queue, int count) {
        if (wants.needFirst(queue, count)) {
            return NOT_LOADED;
        }
        return queue.firstIsInHeap() ? null : stalled(queue);
    }

    /** Returns the result of an operation whose first item is in a missing chunk. */
    private static Rejected stalled(QueueView queue) {
        return new Rejected(Reason.QUEUE_EMPTY, ReadyOnDisk.describeMissing(queue));
    }

    /** The operation changed nothing. Replicas compare the hint, so a changed wording needs a new level. */
    record Rejected(Reason reason, String hint) implements Result {}

    /** The reply to a query, which another thread computes from a frozen state. */
    record Later(Supplier<byte[]> reply) implements Result {}

    /** As {@link Later}, for a query that passes over items: a node paces these. */
    record Scan(Supplier<byte[]> reply) implements Result {}

    /** The operation was applied. */
    sealed interface Reply extends Result {
        /** Returns the length of {@link #encode} in bytes, without reading a body. */
        long length();

        /** Returns the bytes of the reply. Must be called before the next command runs. */
        byte[] encode(ItemStore store);
    }

    /** A reply without items. */
    record Bytes(byte[] bytes) implements Reply {
        @Override
        public long length() {
            return bytes.length;
        }

        @Override
        public byte[] encode(ItemStore store) {
            return bytes;
        }
    }

    /** The reply of a pop or a top. */
    record Items(List<Body> bodies) implements Reply {
        @Override
        public long length() {
            return Result.length(bodies, QueueReplies.BESIDE_ITEM);
        }

        @Override
        public byte[] encode(ItemStore store) {
            return QueueReplies.items(bodies, store);
        }
    }

    /** The reply of a take, with one lease for each body. */
    record Leased(List<Lease> leases, List<Body> bodies) implements Reply {
        @Override
        public long length() {
            return Result.length(bodies, QueueReplies.BESIDE_LEASED_ITEM);
        }

        @Override
        public byte[] encode(ItemStore store) {
            return QueueReplies.leasedItems(leases, bodies, store);
        }
    }

    /** A reply with items and their records; see {@link ItemCodec#items}. */
    record Records(byte[] before, List<byte[]> heads, List<Body> stored) implements Reply {
        @Override
        public long length() {
            return before.length + heads.stream().mapToLong(head -> head.length).sum() + Result.length(stored, 0);
        }

        @Override
        public byte[] encode(ItemStore store) {
            return ItemCodec.items(before, heads, stored, store);
        }
    }

    /** The reply of a transaction. */
    record Steps(List<Reply> replies) implements Reply {
        @Override
        public long length() {
            return QueueReplies.BEFORE_ELEMENTS
                    + replies.stream()
                            .mapToLong(reply -> QueueReplies.BESIDE_ITEM + reply.length())
                            .sum();
        }

        @Override
        public byte[] encode(ItemStore store) {
            List<byte[]> encoded = new ArrayList<>(replies.size());
            replies.forEach(reply -> encoded.add(reply.encode(store)));
            return QueueReplies.replies(encoded);
        }
    }

    private static long length(List<Body> bodies, int besideEach) {
        long length = QueueReplies.BEFORE_ELEMENTS;
        for (Body body : bodies) {
            length += besideEach + body.length();
        }
        return length;
    }
}
