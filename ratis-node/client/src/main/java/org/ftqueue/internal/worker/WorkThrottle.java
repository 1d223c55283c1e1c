package org.ftqueue.internal.worker;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.env.EventThread;

/** The slots and queues that a worker leaves unused for now, because the process that does its work is busy. Confined to the client's thread. */
public final class WorkThrottle {
    private final EventThread thread;
    private final int parallel;

    /** Has a queue once for each pause that lasts. */
    private final List<QueueRef> pausedQueues = new ArrayList<>();

    private Runnable changed = () -> {};
    private boolean paused;
    private int limit;
    private int reserved;

    WorkThrottle(EventThread thread, int parallel) {
        this.thread = thread;
        this.parallel = parallel;
        this.limit = parallel;
    }

    void whenChanged(Runnable listener) {
        changed = listener;
    }

    /** Returns how many handlers may run. */
    int slots() {
        return paused ? 0 : Math.min(limit, parallel - reserved);
    }

    List<QueueRef> pausedQueues() {
        return pausedQueues;
    }

    public void setPaused(boolean pause) {
        paused = pause;
        changed.run();
    }

    public void setLimit(int slots) {
        limit = slots;
        changed.run();
    }

    /** Keeps the slot of a handler that is ending. */
    void reserveSlot(long millis) {
        reserved++;
        thread.schedule(millis, () -> {
            reserved--;
            changed.run();
        });
    }

    public void pause(QueueRef queue, long millis) {
        pausedQueues.add(queue);
        changed.run();
        thread.schedule(millis, () -> {
            pausedQueues.remove(queue);
            changed.run();
        });
    }
}
