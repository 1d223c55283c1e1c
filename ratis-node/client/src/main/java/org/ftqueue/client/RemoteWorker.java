package org.ftqueue.client;

import java.util.concurrent.Executor;

/**
 * Starts and throttles a worker whose handler does {@link RemoteWork}. A change takes effect before the end of any handler that still runs.
 * For FTQueue's own libraries, not for applications. Thread-safe; no method blocks.
 */
public final class RemoteWorker {
    private static final long PACE_MILLIS = 200;

    private static final RunPolicy POLICY = new RunPolicy() {
        @Override
        public boolean isInterruptible() {
            return false;
        }
    };

    private final WorkLoop loop;
    private final Executor thread;

    /** Takes no item before {@link #start}. */
    public RemoteWorker(FtqClient client, WorkOptions options, WorkHandler handler, WorkListener listener) {
        WorkHandler remote = item -> {
            item.run().setPolicy(POLICY);
            handler.handle(item);
        };
        this.loop = client.newLoop(options, remote, listener);
        this.thread = loop.client().dispatcher().thread();
    }

    /** Begins to take items. Call it once. */
    public Worker start() {
        return new Worker(loop);
    }

    /** Stops or resumes taking items. */
    public void setPaused(boolean paused) {
        thread.execute(() -> loop.throttle().setPaused(paused));
    }

    /** Takes no items while so many handlers run. */
    public void setSlots(int slots) {
        thread.execute(() -> loop.throttle().setLimit(slots));
    }

    /**
     * Takes nothing from the queue of this refused item for 200 ms, unless the item has gone back uncounted before. An item keeps its place in
     * the queue, so if each of its refusals began a pause, a few items could stop all others.
     */
    public void paceAfterRefusal(WorkItem item) {
        if (item.uncountedDeliveries() == 0) {
            thread.execute(() -> loop.throttle().pause(loop.waiting().sourceOf(item), PACE_MILLIS));
        }
    }
}
