package org.ftqueue.it.fault;

/** Thrown by a fault that has itself seen the cluster break a guarantee. The run stops and counts as broken. */
public final class ViolationException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ViolationException(String message) {
        super(message);
    }

    /** If the cause is a timeout and the run lacked CPU time, the run counts as undecided instead. */
    ViolationException(String message, Throwable cause) {
        super(message, cause);
    }
}
