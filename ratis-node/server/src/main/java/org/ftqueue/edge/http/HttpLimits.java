package org.ftqueue.edge.http;

/**
 * The bounds of one HTTP port.
 *
 * @param connections open at once; a further one replaces the connection that has been silent for longest
 * @param bodyBytes   largest body of a request, after chunks are joined
 * @param idleMillis  time that a client has to read an answer and begin its next request
 * @param requestMillis time to begin the first request, and to complete each; see {@link #BODY_BYTES_PER_MILLI}
 * @param lingerMillis  after a refusal, input is discarded until it pauses for this long, since closing would reset the connection
 *     before a client that still sends has read the refusal; 0 to close at once
 * @param pacedBytes    total size of the large bodies that are read and answered at once; see {@link org.ftqueue.edge.BodyTurns}
 */
public record HttpLimits(
        int connections, int bodyBytes, long idleMillis, long requestMillis, long lingerMillis, long pacedBytes) {
    /** A request gets one more millisecond for each so many bytes of its body that have arrived. */
    static final int BODY_BYTES_PER_MILLI = 32;

    /** Longest request line, and most bytes of all header fields together. */
    static final int HEAD_BYTES = 16_384;

    /** Most header and trailer fields of a request together. Even an empty one takes about 100 bytes of heap. */
    static final int FIELDS = 200;

    /** Creates the limits of a port with small bodies and one timeout. */
    HttpLimits(int connections, int bodyBytes, long idleMillis) {
        this(connections, bodyBytes, idleMillis, idleMillis, 0, Long.MAX_VALUE);
    }
}
