package org.ftqueue.lab.causal.node;

/**
 * What a data centre bears from whoever connects to it.
 *
 * @param connections at one time, those of its peers included
 * @param helloMillis how long somebody may take to say who they are
 */
record ConnectionLimits(int connections, long helloMillis) {
    /** Far more than a laboratory needs. */
    static final int MAX_CONNECTIONS = 1_000;

    static final long HELLO_MILLIS = 10_000;
    static final ConnectionLimits USUAL = new ConnectionLimits(MAX_CONNECTIONS, HELLO_MILLIS);

    ConnectionLimits {
        if (connections < 1 || helloMillis < 1) {
            throw new IllegalArgumentException(
                    "the connection limit and the hello timeout must be positive: " + connections + ", " + helloMillis);
        }
    }
}
