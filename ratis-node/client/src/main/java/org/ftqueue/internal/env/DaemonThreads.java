package org.ftqueue.internal.env;

import java.util.concurrent.ThreadFactory;

/** Threads with a name, which do not keep their process alive. */
public final class DaemonThreads {

    private DaemonThreads() {}

    /** For an executor whose threads all have this name. */
    public static ThreadFactory named(String name) {
        return task -> unstarted(name, task);
    }

    /** The caller starts it. */
    public static Thread unstarted(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Runs the task on a new one. */
    public static Thread start(String name, Runnable task) {
        Thread thread = unstarted(name, task);
        thread.start();
        return thread;
    }
}
