package org.ftqueue.statemachine.queue.command;

import java.util.concurrent.TimeUnit;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.statemachine.queue.items.Due;
import org.ftqueue.statemachine.queue.state.BlockedGroups;
import org.ftqueue.statemachine.queue.state.Bookkeeping;
import org.ftqueue.statemachine.queue.state.Departure;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.Timer;
import org.ftqueue.statemachine.queue.store.StoredItem;

/** Ends the items that nobody took within their time to live. */
public record Expiries(Bookkeeping bookkeeping, DeadLetters deadLetters, Failures failures) {

    /** The time to live of an item that has expired and could not leave: it expires again as soon as it is ready. */
    static final long OVER = 0;

    /** Ends the items whose time is over at this replicated time, which is this elapsed time. */
    public void timePasses(long stampNanos, long elapsedNanos) {
        bookkeeping.runDue(
                Timer.EXPIRY,
                elapsedNanos,
                queue -> expire(queue, queue.tracked().next(Due.EXPIRY), stampNanos));
        // By time alone, a tenant with one expired item would wait for all that expired before it.
        bookkeeping
                .putOff(Timer.EXPIRY)
                .forEach(queue -> BlockedGroups.expiredHeads(queue).forEach(item -> expire(queue, item, stampNanos)));
    }

    /** Ends a ready item whose time to live is over. */
    void expire(Queue queue, StoredItem item, long stampNanos) {
        if (queue.settings().dropExpired()) {
            queue.remove(item, Departure.EXPIRED);
            return;
        }
        StoredItem expired = failures.failed(queue, item, "", QueuedItem.Failure.EXPIRED);
        if (deadLetters.move(queue, stampNanos, item, expired).isEmpty()) {
            long againNanos = stampNanos + TimeUnit.MILLISECONDS.toNanos(DeadLetters.STRANDED_MILLIS);
            queue.holdUntilDue(
                    item, expired.with(expired.extras().withTtl(OVER)).releasedUntil(againNanos));
        }
    }
}
