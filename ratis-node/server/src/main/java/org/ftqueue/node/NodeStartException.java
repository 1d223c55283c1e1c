package org.ftqueue.node;

/** A node that cannot start; the message is one line for the operator. */
public sealed class NodeStartException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The node was to found a cluster, but the other nodes report that it was founded already. */
    public static final class ClusterExists extends NodeStartException {
        private static final long serialVersionUID = 1L;

        ClusterExists(String message) {
            super(message);
        }
    }

    public NodeStartException(String message) {
        super(message);
    }

    public NodeStartException(String message, Throwable cause) {
        super(message, cause);
    }
}
