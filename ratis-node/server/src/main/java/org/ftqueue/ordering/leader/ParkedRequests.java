package org.ftqueue.ordering.leader;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.Recipient;

/**
 * Keeps requests whose items are being loaded, and the later requests of their sessions, so that they are submitted again without
 * their clients. None of them was executed. Thread-safe.
 */
final class ParkedRequests {

    /** Well before a client takes the node for silent, it hears BUSY and asks again by itself. */
    static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(750);

    /** On a slow disk a load takes several entries, and a request that asked again would lose its place. The node keeps its clients then. */
    private static final int PATIENT_FSYNCS = 15;

    private static final int MOST_REQUESTS = 10_000;
    private static final long MOST_BYTES = 4 << 20;

    /** Stands in for the client's callback from then on, so that the time of the first attempt is kept. */
    private record Parked(Envelope envelope, Consumer<Outcome> client, long sinceNanos) implements Recipient {
        @Override
        public boolean waits() {
            return Recipient.waits(client);
        }

        @Override
        public void accept(Outcome outcome) {
            client.accept(outcome);
        }
    }

    private final Clock clock;
    private final LongSupplier fsyncMillis;

    // Guarded by this.
    private List<Parked> parked = new ArrayList<>();
    private final Set<SessionId> sessions = new HashSet<>();
    private long bytes;
    private volatile boolean resumed;

    ParkedRequests(Clock clock, LongSupplier fsyncMillis) {
        this.fsyncMillis = fsyncMillis;
        this.clock = clock;
    }

    /** Parks a request and returns true if its outcome says that it came too early. Otherwise the caller must answer it. */
    boolean keeps(Envelope envelope, Outcome outcome, Consumer<Outcome> answer) {
        if (!(outcome instanceof Outcome.Rejected refusal)) {
            return false;
        }
        boolean notLoaded = refusal.equals(Backlog.NOT_LOADED);
        return (notLoaded || refusal.reason() == Reason.OUT_OF_ORDER) && park(envelope, answer, notLoaded);
    }

    private synchronized boolean park(Envelope envelope, Consumer<Outcome> answer, boolean notLoaded) {
        long nowNanos = clock.monotonicNanos();
        Parked request = answer instanceof Parked again ? again : new Parked(envelope, answer, nowNanos);
        long patienceNanos =
                Math.max(PATIENCE_NANOS, TimeUnit.MILLISECONDS.toNanos(PATIENT_FSYNCS * fsyncMillis.getAsLong()));
        // Those that only follow another one leave room for the requests of other sessions.
        int share = notLoaded ? 1 : 2;
        if (!(notLoaded || sessions.contains(envelope.session()))
                || nowNanos - request.sinceNanos() >= patienceNanos
                || parked.size() >= MOST_REQUESTS / share
                || bytes >= MOST_BYTES / share) {
            return false;
        }
        sessions.add(envelope.session());
        bytes += envelope.command().length;
        return parked.add(request);
    }

    /**
     * Asks for a {@link #release}, and returns whether one is needed. It comes as late as possible, so that those which the entry in
     * flight parks are behind the next load too, and none is passed over.
     */
    synchronized boolean resumeIfAny(boolean loadWaits) {
        resumed |= loadWaits || !parked.isEmpty();
        return resumed;
    }

    boolean isResumed() {
        return resumed;
    }

    /** Passes all parked requests on, the oldest first. One that comes back after its time is not parked again. */
    void release(BiConsumer<Envelope, Consumer<Outcome>> submission) {
        List<Parked> released;
        synchronized (this) {
            resumed = false;
            released = parked;
            parked = new ArrayList<>();
            sessions.clear();
            bytes = 0;
        }
        released.sort((one, other) -> Long.signum(one.sinceNanos() - other.sinceNanos()));
        released.forEach(request -> submission.accept(request.envelope(), request));
    }
}
