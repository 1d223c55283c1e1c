package org.ftqueue.internal.env;

import java.util.concurrent.Executor;

/** One thread that runs tasks and connections; what is confined to it needs no locks. */
public interface EventThread extends Executor {

    /** Whether the caller is on this thread. */
    boolean isCurrent();

    /** Runs the task on this thread once the time has passed; until then it holds whatever the task holds. */
    Timer schedule(long delayMillis, Runnable task);

    /** A task that waits for its time. */
    @FunctionalInterface
    interface Timer {
        /** Forgets the task; does nothing if it has run. */
        void cancel();
    }
}
