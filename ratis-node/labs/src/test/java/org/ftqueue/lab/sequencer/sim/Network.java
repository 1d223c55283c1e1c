package org.ftqueue.lab.sequencer.sim;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.EventQueue;
import org.ftqueue.internal.wire.datagram.Header;

/**
 * Carries datagrams from address to address, as faithfully as its {@link Fate} lets it. Addresses are the ids of the
 * members and, above {@link Header#MAX_MEMBERS}, those of the clients.
 */
final class Network {
    /** Decides what becomes of each datagram. */
    interface Fate {
        /** After how many nanoseconds each copy arrives; none if it is lost. */
        long[] delaysNanos(int from, int to);
    }

    interface Endpoint {
        void receive(byte[] datagram, int from);
    }

    private final EventQueue time;
    private final Fate fate;
    private final Trace trace;
    private final List<Endpoint> endpoints = new ArrayList<>();
    private long sent;

    Network(EventQueue time, Fate fate, Trace trace) {
        this.time = time;
        this.fate = fate;
        this.trace = trace;
    }

    void attach(int address, Endpoint endpoint) {
        while (endpoints.size() <= address) {
            endpoints.add(null);
        }
        endpoints.set(address, endpoint);
    }

    void send(int from, int to, byte[] datagram) {
        sent++;
        long[] delays = fate.delaysNanos(from, to);
        if (delays.length != 1) {
            trace.say(() -> "  the next from " + from + " to " + to
                    + (delays.length == 0 ? " is lost" : " arrives " + delays.length + " times"));
        }
        for (long delay : delays) {
            time.after(delay, () -> endpoints.get(to).receive(datagram, from));
        }
    }

    /** Datagrams so far, those that were lost included. */
    long sent() {
        return sent;
    }
}
