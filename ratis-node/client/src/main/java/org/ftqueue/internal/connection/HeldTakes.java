package org.ftqueue.internal.connection;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.Answer;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.queue.QueueOps;

/**
 * Leaves the take of a waiting worker with the node, which puts it into the log entry of the next push. The takes have a session of
 * their own, since a number that waits would hold up the worker's acknowledgements. Once a take is left there it may be executed at any
 * time, so whatever else ends the wait {@linkplain #send sends} it under the same number. Confined to the client's thread.
 */
public final class HeldTakes {
    /** After a session was refused or has ended. Workers take without one meanwhile. */
    private static final long REOPEN_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The cluster remembers a shorter answer until the next take, which may be hours later. */
    private static final int MOST_REMEMBERED_BYTES = 16 << 10;

    private final Requests client;
    private final Dispatcher dispatcher;
    private final Consumer<CompletableFuture<Void>> awaited;

    private SessionId session = SessionId.NONE;
    private int cluster;
    private long number;
    private long opensAtNanos;
    private boolean over;
    private boolean opening;
    private boolean outstanding;
    private Runnable forget = () -> {};

    /** Creates them without a session. {@code awaited} gets each request whose answer should precede {@link #end}. */
    public HeldTakes(Requests client, Consumer<CompletableFuture<Void>> awaited) {
        this.client = client;
        this.dispatcher = client.dispatcher();
        this.awaited = awaited;
        this.opensAtNanos = dispatcher.nowNanos();
    }

    /** Returns whether a take was left with a node, and its outcome is not known yet. */
    public boolean isOutstanding() {
        return outstanding;
    }

    /**
     * Leaves the take with the node if that is possible now.
     *
     * @param ended called if the node has submitted it: with its answer, or empty if it has to be {@linkplain #send sent}
     */
    void offer(QueueCommand take, List<Long> awaits, Consumer<Optional<Answer>> ended) {
        if (outstanding || !dispatcher.route().holdsTakes()) {
            return;
        }
        if (!hasSession()) {
            open();
            return;
        }
        outstanding = true;
        forget = dispatcher.awaits().hold(awaits, envelope(take), outcome -> ended.accept(usedNumber(outcome)));
    }

    /** Gets the outstanding take answered. After an unknown outcome, call {@link #askedFor} when that has been dealt with. */
    CompletableFuture<Answer> send(QueueCommand take) {
        forget.run();
        return submit(() -> envelope(take)).thenCompose(outcome -> {
            Optional<Answer> answer = usedNumber(outcome);
            if (answer.isPresent()) {
                return CompletableFuture.completedFuture(answer.get());
            }
            if (outcome instanceof Outcome.Rejected refusal && !refusal.reason().passing()) {
                // The refusal may be about this session only.
                close();
                return client.submit(take);
            }
            Outcome unknown =
                    outcome instanceof Outcome.Rejected refusal ? new Outcome.Unknown(refusal.hint()) : outcome;
            return CompletableFuture.completedFuture(new Answer(Optional.of(nextId()), unknown));
        });
    }

    /** Ends a session whose last number may or may not be used. */
    public void askedFor() {
        if (outstanding) {
            close();
        }
    }

    /** Closes the session without waiting, also one that is still being opened. */
    public void end() {
        over = true;
        close();
    }

    private void close() {
        forget.run();
        if (hasSession()) {
            tell(Envelope::close);
        }
        session = SessionId.NONE;
        outstanding = false;
    }

    /** In a later cluster, the same id can be another client's. */
    public boolean hasSession() {
        return !session.equals(SessionId.NONE)
                && cluster == dispatcher.session().cluster();
    }

    private RequestId nextId() {
        return new RequestId(hasSession() ? session : SessionId.NONE, number);
    }

    private Envelope envelope(QueueCommand take) {
        return Envelope.command(Machine.QUEUE, nextId(), number - 1, QueueOps.encode(take));
    }

    private Optional<Answer> usedNumber(Outcome outcome) {
        if (!(outcome instanceof Outcome.Applied) && !Answers.isRefused(outcome, Reason.QUEUE_EMPTY)) {
            return Optional.empty();
        }
        RequestId used = nextId();
        number++;
        outstanding = false;
        if (outcome instanceof Outcome.Applied applied && applied.reply().length > MOST_REMEMBERED_BYTES) {
            tell(id -> Envelope.acknowledgement(id, used.number()));
        }
        return Optional.of(new Answer(Optional.of(used), outcome));
    }

    private void open() {
        if (opening || dispatcher.nowNanos() - opensAtNanos < 0) {
            return;
        }
        opening = true;
        opensAtNanos = dispatcher.nowNanos() + REOPEN_NANOS;
        awaited.accept(submit(Envelope::open).thenAccept(outcome -> {
            opening = false;
            if (outcome instanceof Outcome.Applied applied) {
                session = new SessionId(applied.position());
                cluster = dispatcher.session().cluster();
                number = 1;
            }
            if (over) {
                close();
            }
        }));
    }

    /** Sends a request about the present session. If it fails, the session's expiry does the same. */
    private void tell(Function<SessionId, Envelope> request) {
        SessionId id = session;
        int itsCluster = cluster;
        var unused =
                submit(() -> request.apply(itsCluster == dispatcher.session().cluster() ? id : SessionId.NONE));
    }

    /** Sends as a read, whose last refusal is its outcome whatever became of earlier attempts. */
    private CompletableFuture<Outcome> submit(Supplier<Envelope> attempt) {
        Operation operation = Operation.read(
                correlation -> new ClientFrame.Submit(correlation, attempt.get()), dispatcher.deadlineNanos());
        dispatcher.unnumbered(operation);
        return operation.future().thenApply(Answer::outcome);
    }
}
