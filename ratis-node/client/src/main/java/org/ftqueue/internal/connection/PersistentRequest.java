package org.ftqueue.internal.connection;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.client.Answer;

/**
 * Sends a command until it is known what became of it. To be used for commands about leases only: where the cluster cannot tell
 * any more, the command is sent anew, and a lease is used once. Confined to the client's thread.
 */
public final class PersistentRequest {
    /** After an attempt that took the client's deadline, or that was refused at once. */
    public static final long PAUSE_MILLIS = 200;

    private final Requests client;
    private final QueueCommand command;
    private final int cluster;
    private final Consumer<Optional<String>> trouble;
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private boolean repeatable = true;

    /** @param trouble hears after each attempt why there is no outcome yet; empty if there is one */
    public PersistentRequest(Requests client, QueueCommand command, int cluster, Consumer<Optional<String>> trouble) {
        this.client = client;
        this.command = command;
        this.cluster = cluster;
        this.trouble = trouble;
    }

    /** Applied or rejected for good; anything else only if the client was closed. */
    public CompletableFuture<Outcome> send() {
        submit();
        return outcome;
    }

    /** The same for an acknowledgement whose first attempt may wait for the next log entry. */
    public CompletableFuture<Outcome> sendLazily() {
        client.submitLazily(command, cluster)
                .thenAcceptAsync(this::answered, client.dispatcher().thread());
        return outcome;
    }

    /** The same for a command that does not use up its lease. The outcome is also unknown where the cluster cannot tell any more. */
    public CompletableFuture<Outcome> sendAtMostOnce() {
        repeatable = false;
        return send();
    }

    /** The same for a command that was sent before, and had this answer. */
    public CompletableFuture<Outcome> goOn(Answer answer) {
        answered(answer);
        return outcome;
    }

    private void submit() {
        client.submit(command, cluster)
                .thenAcceptAsync(this::answered, client.dispatcher().thread());
    }

    private void ask(RequestId id) {
        Dispatcher dispatcher = client.dispatcher();
        boolean isSending = dispatcher.isSending(id);
        dispatcher
                .heartbeats()
                .toAsk(command)
                .ask(id, command)
                .thenAcceptAsync(answer -> asked(id, answer, isSending), dispatcher.thread());
    }

    private void asked(RequestId id, Answer answer, boolean wasSending) {
        if (wasSending && Answers.isRefused(answer.outcome(), Reason.OUT_OF_ORDER)) {
            // The question has passed the request, which may still be executed.
            again("the request waits behind an earlier one", () -> ask(id), answer);
        } else if (cluster == Session.ANY_CLUSTER
                && answer.outcome() instanceof Outcome.Rejected early
                && early.reason().passing()) {
            // A new take would leave the items of this one to their leases.
            again(early.hint(), () -> ask(id), answer);
        } else if (repeatable
                || !(answer.outcome() instanceof Outcome.Rejected refusal)
                || refusal.reason() == Reason.LEASE_LOST) {
            answered(answer);
        } else if (refusal.reason().passing()) {
            again(refusal.hint(), () -> ask(id), answer);
        } else {
            answered(new Answer(Optional.empty(), new Outcome.Unknown(refusal.hint())));
        }
    }

    private void answered(Answer answer) {
        if (answer.outcome() instanceof Outcome.Unknown unknown
                && (repeatable || answer.request().isPresent())) {
            again(
                    unknown.cause(),
                    answer.request().<Runnable>map(id -> () -> ask(id)).orElse(this::submit),
                    answer);
        } else if (answer.outcome() instanceof Outcome.Rejected refusal && isOfTheMoment(refusal.reason())) {
            again(refusal.hint(), this::submit, answer);
        } else {
            trouble.accept(Optional.empty());
            outcome.complete(answer.outcome());
        }
    }

    /**
     * Whether the refusal says nothing of the command: it is about the cluster, or about its session, which is gone or in which a
     * request before it was never executed.
     */
    private static boolean isOfTheMoment(Reason reason) {
        return reason.passing() || reason == Reason.SESSION_EXPIRED || reason == Reason.OUT_OF_ORDER;
    }

    private void again(String why, Runnable attempt, Answer answer) {
        if (client.dispatcher().isClosed()) {
            outcome.complete(answer.outcome());
            return;
        }
        trouble.accept(Optional.of(why));
        client.dispatcher().thread().schedule(PAUSE_MILLIS, attempt);
    }
}
