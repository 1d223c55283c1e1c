package org.ftqueue.it.jobs;

import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Lease;
import org.ftqueue.client.NodeAddress;

/** Runs programs of {@link Statement}s on a real worker, through its public API. Thread-safe. */
interface Interpreter extends AutoCloseable {
    /** What a handler does at a point. Unless it goes on or throws, it then asks again. */
    enum Order {
        GO_ON,
        /** Throw an ordinary exception. */
        THROW,
        /** Throw what no program catches, and discard the worker. Its connection to the node is already gone. */
        DIE,
        /** Stop the worker. */
        STOP,
        /** Report progress, and wait until the worker has interrupted the handler. The program takes no notice of that. */
        AWAIT_INTERRUPT,
        /** Let this thread's next commit throw after it has succeeded. */
        LOSE_COMMIT_ANSWER
    }

    /** Decides the course of a run. */
    @FunctionalInterface
    interface Director {
        /** Called on any thread, also on several at once. May block. */
        Order at(String point, Lease lease);
    }

    /**
     * Starts a worker for one delivery, with a new client that uses only this address. Its lease outlasts the test, and it relays
     * the outbox through that client. Does not block.
     *
     * @param graceful whether a stop lets the handler finish
     * @return completes when the worker has ended, with what the handler has thrown, or with an empty text
     */
    CompletableFuture<String> start(NodeAddress node, String queue, boolean graceful, Director director);

    /** Returns false if it runs only steps, pushes and loops with checkpoints. */
    default boolean hasOnce() {
        return true;
    }

    @Override
    void close();
}
