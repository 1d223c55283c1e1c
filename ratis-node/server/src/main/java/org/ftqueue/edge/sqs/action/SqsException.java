package org.ftqueue.edge.sqs.action;

/** An error that is sent to the caller. It has no stack trace. */
public final class SqsException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final SqsError error;
    private final boolean failsBatch;

    SqsException(SqsError error, String message) {
        this(error, message, error == SqsError.BATCH_TOO_LONG);
    }

    private SqsException(SqsError error, String message, boolean failsBatch) {
        super(Parameters.oneLine(message), null, false, false);
        this.error = error;
        this.failsBatch = failsBatch;
    }

    /** Returns the error's names and status. */
    public SqsError error() {
        return error;
    }

    /** Returns the same error for the whole request, although one entry caused it. */
    SqsException forWholeBatch() {
        return new SqsException(error, String.valueOf(getMessage()), true);
    }

    /** Returns whether no entry of a batch is executed if one has this error. */
    boolean failsBatch() {
        return failsBatch;
    }
}
