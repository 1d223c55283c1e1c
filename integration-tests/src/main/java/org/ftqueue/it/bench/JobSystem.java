package org.ftqueue.it.bench;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** What {@link OrdinaryDay} needs of a running system. Queues are named by the caller. */
public interface JobSystem extends AutoCloseable {
    /** Handlers of one worker, or jobs that a consumer may have at once. */
    int PLACES = 4;

    /** Returns the servers. */
    LinkedSystem servers();

    /** Returns the ids of their processes. */
    List<Long> pids();

    /** Creates the queue, and returns a push that completes when its job is stored. It does not block. */
    Function<byte[], CompletableFuture<?>> producer(String queue) throws Exception;

    /** Starts a worker of the Java library on a connection of its own. It acknowledges each job after the handler. */
    void work(String queue, Consumer<byte[]> handler) throws Exception;

    /** Returns the system's argument of {@code tests/ordinary_worker.py}. */
    String address();

    /** Returns the number of log entries so far, or NaN. */
    double entries();

    /** Ends clients and servers. */
    @Override
    void close();
}
