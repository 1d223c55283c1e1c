package org.ftqueue.edge.sqs.action;

import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;

/** The cluster, with the rights of one caller. Thread-safe; no method blocks, and callbacks of its futures must not block. */
public interface SqsBackend {
    /**
     * Executes a command at most once. Retries through a change of leader for about ten seconds. The future
     * never completes exceptionally.
     */
    CompletableFuture<Outcome> submit(QueueCommand command);

    /** Answers a linearizable query, and retries as {@link #submit} does. */
    CompletableFuture<Outcome> query(QueueCommand.Query query);

    /**
     * Executes a command that takes items. While it is rejected with {@code QUEUE_EMPTY}, waits until {@code queue} has an item and
     * executes it again, for at most {@code waitMillis}.
     *
     * @param cancelled ends the wait when it completes; an attempt that is in flight then still decides the result
     */
    CompletableFuture<Outcome> submitWaiting(
            QueueCommand command, QueueRef queue, long waitMillis, CompletableFuture<Void> cancelled);
}
