package org.ftqueue.edge.http;

/**
 * The bounds of one HTTP port.
 *
 * @param connections open at once; a further one replaces the connection that has been silent for longest
 * @param bodyBytes   largest body of a request, after chunks are joined
 * @param idleMillis  time that a client has to read an answer and begin its next request, and again to complete that request
 */
record HttpLimits(int connections, int bodyBytes, long idleMillis) {
    /** Longest request line, and most bytes of all header fields together. */
    static final int HEAD_BYTES = 16_384;

    /** Most header and trailer fields of a request together. Even an empty one takes about 100 bytes of heap. */
    static final int FIELDS = 200;
}
