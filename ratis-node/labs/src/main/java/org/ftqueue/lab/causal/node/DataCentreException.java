package org.ftqueue.lab.causal.node;

/** A data centre that cannot start; the message is one line for the operator. */
public final class DataCentreException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public DataCentreException(String message, Throwable cause) {
        super(message, cause);
    }
}
