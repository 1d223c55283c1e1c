package org.ftqueue.edge.sqs;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.Answer;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.connection.Dispatcher;
import org.ftqueue.internal.wire.ClientFrame;

/** Frees answers that the cluster remembers for a client whose callers never ask again. Thread-safe. */
public final class AnswerCleanup {
    private final FtqClient client;
    private final Dispatcher dispatcher;

    /** Creates one that sends nothing by itself. */
    public AnswerCleanup(FtqClient client) {
        this.client = client;
        this.dispatcher = client.dispatcher();
    }

    /**
     * Closes a session that the client has left after an unknown outcome, which can then no longer be asked for. Answers {@link
     * Reason#BUSY} while other requests of that session wait for their answers.
     */
    public CompletableFuture<Answer> closeLeftSession(SessionId id) {
        Answer inUse = new Answer(Optional.empty(), Outcome.rejected(Reason.BUSY, "the session is still in use"));
        return CompletableFuture.supplyAsync(() -> dispatcher.session().id(), dispatcher.thread())
                .thenCompose(current -> current.equals(Optional.of(id))
                        ? CompletableFuture.completedFuture(inUse)
                        : client.unnumbered(correlation -> new ClientFrame.Submit(correlation, Envelope.close(id))));
    }

    /** Ends a submitted command with {@link Reason#BUSY} if it still waits behind a full window. Does not block. */
    public void dropIfWaiting(CompletableFuture<Answer> submitted) {
        dispatcher.thread().execute(() -> dispatcher.session().dropIfWaiting(submitted));
    }

    /** Lets the cluster forget the answers that have arrived, as the next command would. Does not block. */
    public void acknowledgeAnswers() {
        dispatcher
                .thread()
                .execute(() -> dispatcher.session().acknowledgement().ifPresent(envelope -> {
                    // If it is lost, the next command or the close of the session frees them.
                    var unused = client.unnumbered(correlation -> new ClientFrame.Submit(correlation, envelope));
                }));
    }
}
