package org.ftqueue.shell.command.work.route;

import java.util.concurrent.Executor;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.internal.worker.RemoteWork;
import org.ftqueue.internal.worker.RunPolicy;
import org.ftqueue.internal.worker.WorkLoop;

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
    public RemoteWorker(FtqClient client, WorkOptions options, RemoteWork.Handler handler, WorkListener listener) {
        WorkHandler remote = new RemoteWork.Handler() {
            @Override
            public void handle(WorkItem item) throws Exception {
                item.run().setPolicy(POLICY);
                handler.handle(item);
            }

            @Override
            public int crashes(WorkItem item) {
                return handler.crashes(item);
            }
        };
        this.loop = client.newLoop(options, remote, listener);
        this.thread = loop.client().dispatcher().thread();
    }

    /** Names the queue to which every job pushes, so that the worker runs no further jobs while that queue refuses their results. */
    public static void setCommonTarget(Worker worker, QueueRef target) {
        worker.setCommonTarget(target);
    }

    /** Begins to take items. Call it once. */
    public Worker start() {
        return new Worker(loop);
    }

    /** Returns whether this job runs alone, and has done so since its start. */
    public boolean isAlone(WorkItem item) {
        return loop.loneRuns().isAlone(item);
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
