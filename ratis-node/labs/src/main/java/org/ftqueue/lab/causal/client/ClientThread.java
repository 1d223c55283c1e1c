package org.ftqueue.lab.causal.client;

import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.Sockets;

/** The one thread that all causal clients of a process share, started with the first of them. */
final class ClientThread {
    static final Sockets SOCKETS = Sockets.forClient(1, "causal-client");

    private ClientThread() {}

    static EventThread get() {
        return SOCKETS.nextThread();
    }
}
