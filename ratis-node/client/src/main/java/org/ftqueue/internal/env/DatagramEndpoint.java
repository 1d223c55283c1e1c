package org.ftqueue.internal.env;

import java.net.InetSocketAddress;

/** One UDP socket of a client, on an event thread. Everything is for that thread only. */
public interface DatagramEndpoint {
    /** No datagram is longer. */
    int MAX_BYTES = 65_507;

    /** Sends a copy of the bytes. It may get lost without a word: that is what datagrams do. */
    void send(byte[] bytes, int offset, int count, InetSocketAddress to);

    void close();

    /** What happens to the socket; on its thread. */
    interface Handler {
        /** It can send. */
        void opened(DatagramEndpoint endpoint);

        /** A datagram arrived. The bytes are valid during the call only. */
        void received(byte[] bytes, int count);

        /** Everything that waited in the socket was handed over. */
        void burstEnded();

        /** Instead of {@link #opened}: the system grants no socket. */
        void failed(String why);
    }
}
