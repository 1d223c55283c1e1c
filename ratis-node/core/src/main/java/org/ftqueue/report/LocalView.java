package org.ftqueue.report;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.Right;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.internal.queue.WaitState;

/**
 * What a node can answer from its own applied state, without the cluster. Nothing here is linearizable. Every method
 * may be called from any thread and waits at most for the entry that is being applied.
 */
public interface LocalView {

    /** What a caller may see of it, by the rules that are applied here. */
    default LocalView forCaller(Identity caller) {
        return this;
    }

    /** Null if the caller is an admin, or access control is off; else the refusal. */
    default Outcome adminRefusal() {
        return refusal(Right.ADMIN);
    }

    /** Null if the caller has this right on the whole cluster, is an admin, or access control is off; else the refusal. */
    default Outcome refusal(Right right) {
        return null;
    }

    /**
     * Who holds an access key.
     *
     * @param hash of the whole key, as {@link AccessCommand.AddKey} has it
     * @throws RejectedException if it is good for nothing, or not known here yet
     */
    default Identity holder(String keyId, String hash) {
        throw new RejectedException(Reason.ACCESS_DENIED, "there are no access keys here");
    }

    /** Null unless the caller has shown an access key that is not good any more; else the refusal. */
    default Outcome keyRefusal() {
        return null;
    }

    /** A read of this node's state; the outcome carries the position of the last entry applied here. */
    Outcome staleRead(Machine machine, byte[] query);

    /**
     * Calls {@code wake} once, as soon as the queue may hold an item for this waiter. Of several waiters of this node
     * for one queue, each item wakes the one with the smallest ticket.
     *
     * @param afterIndex the waiter has seen the queue empty at this index; earlier states are not asked
     * @param ticket     decides the order among the waiters of this node, see {@link #nextTicket()}
     * @param wake       called on the thread that applies entries or on the calling one; must not block
     * @param callBytes  the heap of a call that exists only for this wait; it counts towards the node's limit until the wait is cancelled
     * @throws RejectedException if the caller may not know that, or the node has too many waits
     */
    Waiter awaitItem(QueueRef queue, long afterIndex, long ticket, Runnable wake, int callBytes);

    /** The same for a wait that shares its connection with other requests. */
    default Waiter awaitItem(QueueRef queue, long afterIndex, long ticket, Runnable wake) {
        return awaitItem(queue, afterIndex, ticket, wake, 0);
    }

    /**
     * Calls {@code wake} once, after the next entry in which the item may have left its queue, or the batch has ended. Earlier ends are not
     * reported, so the caller makes a strict read afterwards.
     *
     * @param query an encoded item-status or show-batch
     * @param wake  called on the thread that applies entries; must not block
     * @throws RejectedException if it is another query, the caller may not read it, or the node has too many waits
     */
    Waiter awaitEnd(byte[] query, Runnable wake);

    /**
     * Returns the test of whether the caller has the right {@code read} on a queue.
     *
     * @throws RejectedException if the caller's key is not valid, or this node does not know the current rights
     */
    default Predicate<Label> readableQueues() {
        return queue -> true;
    }

    /** Returns the queues whose figures the caller may see, by the rules that are applied here. */
    default Sight sight() {
        return Sight.ALL;
    }

    /** Returns the leases in those of these queues that exist, whatever the caller's rights. Takes a moment for each lease. */
    default Map<QueueRef, QueueLeases> leasesOf(Set<QueueRef> queues) {
        return Map.of();
    }

    /** Returns the holder of a lease, whatever the caller's rights; empty if the lease is not valid. */
    default Optional<QueueLeases.Holder> holderOf(Lease lease) {
        return Optional.empty();
    }

    /** Tickets grow, so who came first has the smaller one. */
    long nextTicket();

    /**
     * Tells {@code listener} what concerns a login, from this node's applied state: at once, or as soon as this node has
     * applied the login itself. A login may be watched more than once.
     */
    Watch watchLogin(LoginId login, LoginListener listener);

    /** The digests taken at this index, while they are remembered. */
    Optional<Digest> digestAt(long index);

    /** A registration of {@link #awaitItem} or {@link #awaitEnd}. */
    interface Waiter {
        /** Ends the registration. An item that it was woken for and left in the queue wakes the next waiter. */
        void cancel();

        /**
         * Returns whether the waiter can rely on being woken. Call it about once a second: it also passes on the turn of another waiter that
         * was woken and hangs.
         */
        default WaitState check() {
            return WaitState.EMPTY;
        }

        /** Has this take submitted behind a push, instead of waking the waiter after it. Ends the hold if that is not possible. */
        default void hold(HeldTake take) {
            take.end();
        }

        /** Returns whether its queue delivers nothing because a chunk is missing. */
        default boolean isStalled() {
            return false;
        }
    }

    /** Called on the thread that applies entries or on the one that watches; must not block. */
    interface LoginListener {
        /**
         * The inbox may hold messages that came since the last call; called at most once for each entry, and first if
         * any wait. A hint: what there is, a {@link ChatCommand.Query.Inbox} says.
         */
        void mailArrived();

        /** The login is no more, or the caller may not chat ({@link Reason#ACCESS_DENIED}); the last call. */
        void loginEnded(Reason why);
    }

    /** A registration of {@link #watchLogin}. */
    interface Watch {
        void cancel();
    }
}
