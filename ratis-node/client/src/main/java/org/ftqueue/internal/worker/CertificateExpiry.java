package org.ftqueue.internal.worker;

import java.time.Instant;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.internal.connection.Dispatcher;
import org.ftqueue.tls.Tls;

/**
 * Ends a worker before its certificate expires. After that it could not connect again to give its items back, and each would lose a
 * delivery. A renewed file counts at once. Confined to the client's thread.
 */
final class CertificateExpiry {
    /** So long before the expiry the worker takes no more items. */
    private static final long STOP_MILLIS = 30_000;

    /** So long before it the handlers are interrupted. That leaves time for their grace, an election, and clocks that differ. */
    private static final long LEAVE_MILLIS = 15_000;

    private static final long CHECK_MILLIS = 1_000;

    private final WorkLoop loop;
    private final Dispatcher dispatcher;
    private final Tls tls;

    private CertificateExpiry(WorkLoop loop, Dispatcher dispatcher, Tls tls) {
        this.loop = loop;
        this.dispatcher = dispatcher;
        this.tls = tls;
    }

    /** Checks now and until the worker has ended. Does nothing for a client without a certificate. */
    static void watch(WorkLoop loop, Dispatcher dispatcher) {
        dispatcher
                .tls()
                .filter(tls -> !tls.identity().chain().isEmpty())
                .ifPresent(tls -> new CertificateExpiry(loop, dispatcher, tls).check());
    }

    private void check() {
        if (loop.ended().isDone() || loop.phase() == RunRules.Phase.LEAVING) {
            return;
        }
        Instant expiry = tls.identity().end();
        long leftMillis = expiry.toEpochMilli() - dispatcher.timeOfDayMillis();
        if (leftMillis <= STOP_MILLIS) {
            loop.fail(new RejectedException(
                    Reason.ACCESS_DENIED,
                    "the worker's certificate is valid only until " + expiry
                            + "; renew it, and start the worker again"));
        }
        if (leftMillis <= LEAVE_MILLIS) {
            loop.leave();
        } else {
            dispatcher.thread().schedule(CHECK_MILLIS, this::check);
        }
    }
}
