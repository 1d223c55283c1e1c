package org.ftqueue.it.load;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.client.Answer;
import org.ftqueue.client.FtqClient;

/**
 * Asks again for an outcome that is unknown, under the same request id, until it is known or {@link #giveUp()} is called: so
 * histories have as few unknown outcomes as possible.
 */
public final class KnownOutcomes {
    /** These say nothing of whether the command may still be executed when an earlier number of its session is. */
    public static final Set<Reason> NO_ANSWER_TO_A_REPEATED_REQUEST =
            Set.of(Reason.OUT_OF_ORDER, Reason.SESSION_EXPIRED);

    private final FtqClient client;
    private volatile boolean givenUp;

    public KnownOutcomes(FtqClient client) {
        this.client = client;
    }

    /** The outcome of a command that the client has submitted. */
    public CompletableFuture<Outcome> of(QueueCommand command, CompletableFuture<Answer> submitted) {
        return known(submitted, request -> client.ask(request, command));
    }

    public CompletableFuture<Outcome> of(ChatCommand command, CompletableFuture<Answer> submitted) {
        return known(submitted, request -> client.ask(request, command));
    }

    private CompletableFuture<Outcome> known(
            CompletableFuture<Answer> submitted, Function<RequestId, CompletableFuture<Answer>> ask) {
        return submitted.thenCompose(answer ->
                answer.outcome() instanceof Outcome.Unknown && answer.request().isPresent()
                        ? askAgain(ask, answer.request().get())
                        : CompletableFuture.completedFuture(answer.outcome()));
    }

    /** Once an outcome was unknown, only an answer from the log makes it known: a refusal is about the asking. */
    private CompletableFuture<Outcome> askAgain(Function<RequestId, CompletableFuture<Answer>> ask, RequestId request) {
        if (givenUp) {
            return CompletableFuture.completedFuture(new Outcome.Unknown("nobody asks any more"));
        }
        return ask.apply(request).thenCompose(answer -> {
            if (staysUnknown(answer.outcome())) {
                return CompletableFuture.completedFuture(new Outcome.Unknown("its session is lost"));
            }
            boolean answered = answer.outcome() instanceof Outcome.Applied
                    || answer.outcome() instanceof Outcome.Rejected rejected
                            && rejected.position().isPresent()
                            && !NO_ANSWER_TO_A_REPEATED_REQUEST.contains(rejected.reason());
            return answered ? CompletableFuture.completedFuture(answer.outcome()) : askAgain(ask, request);
        });
    }

    /** Returns whether this answer to a repeated request shows that no later one can tell its outcome. */
    public static boolean staysUnknown(Outcome answer) {
        return answer instanceof Outcome.Rejected rejected
                && rejected.reason() == Reason.SESSION_EXPIRED
                && rejected.position().isPresent();
    }

    /** From now on unknown outcomes stay so. */
    public void giveUp() {
        givenUp = true;
    }
}
