package org.ftqueue.edge.sqs;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.Answer;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.env.EventThread;

/**
 * One client of a {@link ClientPool}. No SQS program asks for an old answer, so this frees the answers that the cluster would keep for
 * that. Confined to the port's thread.
 */
final class SharedClient {
    /** Answers of this size in all are acknowledged even if no further command follows. */
    private static final int LARGE_BYTES = 64 << 10;

    private static final long ACKNOWLEDGE_MILLIS = 100;
    private static final long CLOSE_AGAIN_MILLIS = 1_000;

    private final FtqClient client;
    private final AnswerCleanup cleanup;
    private final EventThread thread;

    /** Sessions with an unknown outcome that are not closed yet. The client opens new ones only at a limited rate. */
    private final Set<SessionId> left = new HashSet<>();

    private int requests;
    private long answerBytes;
    private boolean used;
    private boolean closed;

    SharedClient(FtqClient client, EventThread thread) {
        this.client = client;
        this.cleanup = new AnswerCleanup(client);
        this.thread = thread;
    }

    /** Returns how many requests wait for their answers. */
    int requests() {
        return requests;
    }

    /** Returns whether it has had nothing to do since the last call. */
    boolean stayedIdle() {
        boolean idle = !used && requests == 0 && left.isEmpty();
        used = false;
        return idle;
    }

    /** Runs a request; the result completes on the port's thread. */
    CompletableFuture<Outcome> call(Function<FtqClient, CompletableFuture<Answer>> request) {
        CompletableFuture<Answer> answered = request.apply(client);
        requests++;
        return answered.thenApplyAsync(this::answered, thread);
    }

    private Outcome answered(Answer answer) {
        requests--;
        used = true;
        if (answer.outcome() instanceof Outcome.Unknown) {
            answer.request().map(RequestId::session).filter(left::add).ifPresent(this::closeSoon);
        } else if (answer.outcome() instanceof Outcome.Applied applied && answerBytes < LARGE_BYTES) {
            answerBytes += applied.reply().length;
            if (answerBytes >= LARGE_BYTES) {
                thread.schedule(ACKNOWLEDGE_MILLIS, () -> {
                    answerBytes = 0;
                    cleanup.acknowledgeAnswers();
                });
            }
        }
        return answer.outcome();
    }

    private void closeSoon(SessionId session) {
        thread.schedule(CLOSE_AGAIN_MILLIS, () -> {
            var unused = cleanup.closeLeftSession(session)
                    .thenAcceptAsync(
                            answer -> {
                                boolean again = answer.outcome() instanceof Outcome.Unknown
                                        || (answer.outcome() instanceof Outcome.Rejected rejected
                                                && rejected.reason().passing());
                                if (again && !closed) {
                                    closeSoon(session);
                                } else {
                                    left.remove(session);
                                }
                            },
                            thread);
        });
    }

    /** Closes the session and the client; completes when the cluster has answered or the deadline has passed. */
    CompletableFuture<Void> close() {
        closed = true;
        return client.closeSession().thenRun(client::abort);
    }
}
