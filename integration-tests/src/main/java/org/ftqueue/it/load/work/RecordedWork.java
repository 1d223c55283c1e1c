package org.ftqueue.it.load.work;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkOperation;

/** A client of work queues that writes each operation into the history. One thread at a time, except for {@link #close}. */
public interface RecordedWork extends AutoCloseable {
    /** Sends an operation. The future completes when the operation is in the history. */
    CompletableFuture<Ending> send(WorkOperation operation);

    /** Returns the items that a take got, after waiting at most so long for some. */
    List<Result.Delivery> take(WorkOperation.Take take, Duration wait);

    /** Returns when the outcome is known, or the client is closed. */
    default Ending perform(WorkOperation operation) {
        return send(operation).join();
    }

    /** Ends the client like a killed process. An operation in flight is recorded as unknown. */
    @Override
    void close();
}
