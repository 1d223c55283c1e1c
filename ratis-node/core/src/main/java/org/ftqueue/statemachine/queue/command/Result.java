package org.ftqueue.statemachine.queue.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.statemachine.queue.delivery.Next;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.store.Body;
import org.ftqueue.statemachine.queue.store.ItemStore;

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

    /** Says why a queue delivers nothing now. Clients of every version wait or go on to other queues when they hear that one is empty. */
    static Rejected noItem(Next next, QueueView queue) {
        return next == Next.NEEDS_LOAD ? NOT_LOADED : new Rejected(Reason.QUEUE_EMPTY, next.hint(queue));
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
