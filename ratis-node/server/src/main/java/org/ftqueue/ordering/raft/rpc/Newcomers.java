package org.ftqueue.ordering.raft.rpc;

import java.io.Closeable;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;

/** Limits the connections to the Raft port whose callers have not proved yet that they are members. Thread-safe. */
public final class Newcomers {
    /** The time that a caller has for the proof. */
    public static final int PROOF_MILLIS = 5_000;

    /** More than the nodes of a cluster open at once. */
    private static final int MAX_CONNECTIONS = 32;

    /** Oldest first. */
    private final Set<Closeable> connections = new LinkedHashSet<>();

    /** Adds a connection, and closes the oldest if there are too many: a member needs little time. */
    public synchronized void add(Closeable connection) throws IOException {
        connections.add(connection);
        if (connections.size() > MAX_CONNECTIONS) {
            Closeable oldest = connections.iterator().next();
            connections.remove(oldest);
            oldest.close();
        }
    }

    /** Forgets a connection that is admitted or closed. */
    public synchronized void remove(Closeable connection) {
        connections.remove(connection);
    }
}
