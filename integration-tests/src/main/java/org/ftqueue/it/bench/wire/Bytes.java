package org.ftqueue.it.bench.wire;

/**
 * What passed the socket of one client.
 *
 * @param setUp until the connection stood and the session was open
 * @param later for {@code operations} after the first one, which teaches the two sides of gRPC their headers
 */
record Bytes(String operation, String client, Traffic setUp, Traffic later, int operations) {

    double toNode() {
        return (double) later.toNode() / operations;
    }

    double fromNode() {
        return (double) later.fromNode() / operations;
    }
}
