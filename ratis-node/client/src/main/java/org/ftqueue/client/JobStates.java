package org.ftqueue.client;

import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;

/** Reads the state of jobs through the client of a worker. For FTQueue's own libraries, not for applications. Thread-safe. */
public final class JobStates {
    private final Requests client;

    JobStates(Requests client) {
        this.client = client;
    }

    /** Asks for an item's status. The future completes on the client's thread, and never exceptionally. */
    public CompletableFuture<Answer> of(Label queue, ItemId id) {
        return client.read(new QueueCommand.Query.Status(QueueRef.of(queue), id));
    }

    /** Returns whether the application has closed the client. */
    public boolean isClosed() {
        return client.dispatcher().isClosed();
    }
}
