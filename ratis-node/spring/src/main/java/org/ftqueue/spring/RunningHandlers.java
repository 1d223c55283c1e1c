package org.ftqueue.spring;

import java.util.concurrent.atomic.AtomicInteger;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;

/**
 * Counts the running calls of one worker method, over all restarts of its worker. A stuck call outlasts its worker, and keeps its thread
 * and perhaps a connection of the application's pool. Thread-safe.
 */
final class RunningHandlers implements WorkHandler {
    private static final int MOST_STUCK_PER_SLOT = 3;

    private final WorkHandler handler;
    private final int parallel;
    private final AtomicInteger running = new AtomicInteger();

    RunningHandlers(WorkHandler handler, int parallel) {
        this.handler = handler;
        this.parallel = parallel;
    }

    @Override
    public void handle(WorkItem item) throws Exception {
        running.incrementAndGet();
        try {
            handler.handle(item);
        } finally {
            running.decrementAndGet();
        }
    }

    /** Throws {@link IllegalStateException} if the ended workers have left too many calls for another worker to start. */
    void requireFewStuck() {
        int stuck = running.get();
        if (stuck >= MOST_STUCK_PER_SLOT * parallel) {
            throw new IllegalStateException(stuck + " calls of the method are stuck, so it gets no more jobs;"
                    + " restart the application, and give its blocking calls timeouts of their own");
        }
    }
}
