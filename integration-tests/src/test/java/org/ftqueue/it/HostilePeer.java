package org.ftqueue.it;

import java.io.IOException;
import java.util.List;
import java.util.Random;

/** Sends what nobody should send. For one thread. */
interface HostilePeer extends AutoCloseable {

    /** One malformed input, ready to be sent. */
    @FunctionalInterface
    interface Input {

        /**
         * Sends it and waits until the node has said what is wrong with it, or has closed the connection.
         *
         * @throws AssertionError if the node says nothing, or nothing that a program could understand
         */
        void send() throws IOException;
    }

    /** Every message of the server, cut at every length, and whatever else is not left to chance. */
    List<Input> listed();

    /** Sends one malformed input as {@link Input#send} does, of a kind and with contents by chance. */
    void send(Random random) throws IOException;

    @Override
    void close() throws IOException;
}
