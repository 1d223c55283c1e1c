package org.ftqueue.edge.sqs;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Identity;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.EventThread;

/** Who may call an SQS port, and how each caller reaches the cluster. Called on the port's thread; no method blocks. */
public interface SqsCallers {
    /** How long a request is retried, through an election for example, before it fails. */
    Duration DEADLINE = Duration.ofSeconds(10);

    /**
     * Identifies the sender of one request. The result completes on the connection's thread; a refusal is an {@code SqsException}.
     *
     * @param key the access key that the request carries
     */
    CompletableFuture<Identity> identify(Connection connection, Optional<String> key);

    /** Returns a new client for the requests of this caller. It may run on {@code thread}, which is that of the port. */
    FtqClient connect(Identity caller, EventThread thread);
}
