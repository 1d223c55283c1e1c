package org.ftqueue.ordering.leader;

import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.ftqueue.api.Envelope;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.Recipient;
import org.ftqueue.ordering.leader.turns.Waiting;

/**
 * Decides how long acknowledgements wait for a request with which they can share a log entry. An entry of their own would cost as much as
 * that of a push, and the next push would wait for it.
 *
 * <p>The worker knows whether it needs the answer, and marks its request as {@linkplain Recipient#isLazy() lazy} if not. The state knows
 * whether another job or client waits. An acknowledgement waits only if both agree, and keeps its place among the requests.
 */
final class LazyAcknowledgements {
    /** The longest wait. */
    static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** More are worth an entry. Each look decodes all of them. */
    static final int MOST_REQUESTS = 16;

    private final Predicate<Envelope> holdsUpNothing;
    private final Clock clock;

    LazyAcknowledgements(Predicate<Envelope> holdsUpNothing, Clock clock) {
        this.holdsUpNothing = holdsUpNothing;
        this.clock = clock;
    }

    /** Returns how much longer these requests may all wait; 0 or less if their entry is due. The oldest comes first. */
    long waitNanos(Iterable<Waiting> requests) {
        int count = 0;
        long sinceNanos = 0;
        for (Waiting request : requests) {
            if (!Recipient.isLazy(request.answer()) || ++count > MOST_REQUESTS) {
                return 0;
            }
            sinceNanos = count == 1 ? request.sinceNanos() : sinceNanos;
        }
        long leftNanos = count == 0 ? 0 : WAIT_NANOS - (clock.monotonicNanos() - sinceNanos);
        for (Waiting request : requests) {
            if (leftNanos <= 0 || !holdsUpNothing.test(request.envelope())) {
                return 0;
            }
        }
        return leftNanos;
    }
}
