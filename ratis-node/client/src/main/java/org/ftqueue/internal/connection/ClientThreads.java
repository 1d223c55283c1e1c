package org.ftqueue.internal.connection;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.Sockets;

/** The one thread that all clients of a process share, started with the first of them, and one for hashing passwords. */
public final class ClientThreads {
    public static final Sockets SOCKETS = Sockets.forClient(1, "ftq-client");

    private static final long IDLE_SECONDS = 5;

    /** A hash takes so long that nothing else may wait for it. */
    public static final Executor PASSWORDS = whileNeeded("ftq-passwords", 1);

    private ClientThreads() {}

    /** For what may block: up to so many threads, which are there while they have something to do. */
    public static Executor whileNeeded(String name, int most) {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                most, most, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), DaemonThreads.named(name));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    public static EventThread next() {
        return SOCKETS.nextThread();
    }
}
