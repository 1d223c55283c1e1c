package org.ftqueue.waits;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.internal.queue.WaitState;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.report.HeldTake;
import org.ftqueue.report.LocalView;

/** The waits of one connection for items of queues. Confined to the connection's thread. */
public final class ItemAwaits {
    /** Most waits at once. */
    public static final int MAX_AWAITS = 4_096;

    private final LocalView local;

    /** By correlation. */
    private final Map<Long, LocalView.Waiter> waiters = new TreeMap<>();

    /** Wake the waits that came without a ticket. Their clients may not have tried a take, and so not know of a stalled queue. */
    private final Map<Long, Runnable> neverWoken = new TreeMap<>();

    /** @param local what the client may see of this node's state */
    public ItemAwaits(LocalView local) {
        this.local = local;
    }

    /**
     * Waits, in place of an earlier wait with this correlation.
     *
     * @param ready gets the ticket of the wait when there may be an item, on any thread
     * @return why it does not wait, if it does not
     */
    public Optional<Outcome> start(ClientFrame.Await await, LongConsumer ready) {
        long ticket = await.ticket() == 0 ? local.nextTicket() : await.ticket();
        Runnable wake = () -> ready.accept(ticket);
        Optional<Outcome> refusal =
                start(await.correlation(), () -> local.awaitItem(await.queue(), await.afterIndex(), ticket, wake));
        if (refusal.isEmpty() && await.ticket() == 0) {
            neverWoken.put(await.correlation(), wake);
        }
        return refusal;
    }

    /** The same for the end of an item or a batch. */
    public Optional<Outcome> start(ClientFrame.AwaitEnd await, Runnable ready) {
        return start(await.correlation(), () -> local.awaitEnd(await.query(), ready));
    }

    private Optional<Outcome> start(long correlation, Supplier<LocalView.Waiter> registration) {
        if (waiters.size() >= MAX_AWAITS) {
            return Optional.of(Outcome.rejected(
                    Reason.BUSY, MAX_AWAITS + " requests are waiting on this connection, which is the limit"));
        }

        LocalView.Waiter waiter;
        try {
            waiter = registration.get();
        } catch (RejectedException refusal) {
            return Optional.of(Outcome.rejected(refusal.reason(), refusal.getMessage()));
        }
        LocalView.Waiter before = waiters.put(correlation, waiter);
        if (before != null) {
            before.cancel();
        }
        return Optional.empty();
    }

    /** Returns the state of a wait; {@link WaitState#RETRY} if it was refused, or never started. */
    public WaitState check(long correlation) {
        LocalView.Waiter waiter = waiters.get(correlation);
        WaitState state = waiter == null ? WaitState.RETRY : waiter.check();
        if (state == WaitState.EMPTY && neverWoken.containsKey(correlation) && waiter.isStalled()) {
            neverWoken.remove(correlation).run();
        }
        return state;
    }

    /** Holds a take for its waits, if all of them exist. Ignores any other request: the items of a pop would be lost with a dead client. */
    public void hold(ClientFrame.Hold hold, Runnable submission) {
        Envelope request = hold.take();
        if (request.kind() == Envelope.Kind.COMMAND
                && request.machine() == Machine.QUEUE
                && DeliveryOps.TAKE_ITEMS.begins(request.command())
                && waiters.keySet().containsAll(hold.awaits())) {
            HeldTake take = new HeldTake(request.command().length, submission);
            hold.awaits().forEach(await -> waiters.get(await).hold(take));
        }
    }

    /** Ends one wait, if it exists. */
    public void cancel(long correlation) {
        neverWoken.remove(correlation);
        LocalView.Waiter waiter = waiters.remove(correlation);
        if (waiter != null) {
            waiter.cancel();
        }
    }

    /** Ends all waits. */
    public void cancelAll() {
        waiters.values().forEach(LocalView.Waiter::cancel);
        waiters.clear();
        neverWoken.clear();
    }
}
