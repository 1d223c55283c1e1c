package org.ftqueue.edge.sqs.action;

/** An error that is sent to the caller. It has no stack trace. */
public final class SqsException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final SqsError error;

    SqsException(SqsError error, String message) {
        super(Parameters.oneLine(message), null, false, false);
        this.error = error;
    }

    /** Returns the error's names and status. */
    public SqsError error() {
        return error;
    }
}
