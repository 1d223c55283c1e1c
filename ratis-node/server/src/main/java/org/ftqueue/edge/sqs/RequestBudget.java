package org.ftqueue.edge.sqs;

import org.ftqueue.edge.sqs.action.SqsError;

/** Bounds the heap of the complete requests that wait for their answers, over all connections of a port. Confined to its thread. */
final class RequestBudget {
    /** So much counts as part of each connection, so that large requests cannot keep polls and deletes out. */
    static final int FREE_BYTES = 2_048;

    private long leftBytes;

    RequestBudget(long limitBytes) {
        this.leftBytes = limitBytes;
    }

    /** Changes what one request holds; throws an {@code SqsException} and changes nothing if that exceeds the limit. */
    void resize(int fromBytes, int toBytes) {
        int growth = Math.max(toBytes, FREE_BYTES) - Math.max(fromBytes, FREE_BYTES);
        if (growth > leftBytes) {
            throw SqsError.SERVICE_UNAVAILABLE.because(
                    "The requests in progress use all memory for requests. Try again.");
        }
        leftBytes -= growth;
    }
}
