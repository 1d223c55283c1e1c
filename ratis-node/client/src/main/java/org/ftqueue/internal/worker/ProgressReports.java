package org.ftqueue.internal.worker;

import java.util.Optional;
import java.util.function.Consumer;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Progress;
import org.ftqueue.internal.connection.Requests;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.ResultWait;
import org.jspecify.annotations.Nullable;

/** Sends the newest progress of a run, at most once a second. {@link #report} is for any thread, all else for the client's. */
final class ProgressReports {
    private static final long PAUSE_MILLIS = 1_000;

    private final Requests client;
    private final Lease lease;
    private final int cluster;
    private final Consumer<Outcome> answered;
    private @Nullable Progress unsent;

    /** A report is in flight, or the pause after it lasts. */
    private boolean busy;

    private boolean closed;

    /** The last that the handler has reported. */
    private @Nullable Progress own;

    /** @param answered gets the outcome of each report, on the client's thread */
    ProgressReports(Requests client, Lease lease, int cluster, Consumer<Outcome> answered) {
        this.client = client;
        this.lease = lease;
        this.cluster = cluster;
        this.answered = answered;
    }

    synchronized void report(Progress progress) {
        own = progress;
        offer(progress);
    }

    /** Tells the cluster why the results of the finished run wait. Without a progress of this run, the numbers are {@code earlier}. */
    synchronized void reportWait(Optional<Progress> earlier, String refusal) {
        offer(ResultWait.progress(Optional.ofNullable(own).or(() -> earlier), lease, refusal));
    }

    /** Returns whether the handler has reported any. */
    synchronized boolean hasOwn() {
        return own != null;
    }

    private void offer(Progress progress) {
        if (busy) {
            unsent = progress;
        } else if (!closed) {
            busy = true;
            send(progress);
        }
    }

    /** Sends the last value at once, ahead of the request that gives the item back. */
    synchronized void flush() {
        sendUnsent();
        close();
    }

    synchronized void close() {
        closed = true;
    }

    private synchronized void sendUnsent() {
        Progress next = unsent;
        unsent = null;
        busy = next != null;
        if (next != null && !closed) {
            send(next);
        }
    }

    private void send(Progress progress) {
        EventThread thread = client.dispatcher().thread();
        var unused = client.submit(Checkpoint.of(lease, progress), cluster)
                .thenAcceptAsync(
                        answer -> {
                            answered.accept(answer.outcome());
                            pause(progress, answer.outcome());
                        },
                        thread);
    }

    private synchronized void pause(Progress sent, Outcome outcome) {
        if (unsent == null
                && (outcome instanceof Outcome.Unknown
                        || (outcome instanceof Outcome.Rejected refusal
                                && refusal.reason().passing()))) {
            unsent = sent;
        }
        if (!closed) {
            client.dispatcher().thread().schedule(PAUSE_MILLIS, this::sendUnsent);
        }
    }
}
