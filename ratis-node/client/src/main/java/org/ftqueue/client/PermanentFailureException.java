package org.ftqueue.client;

/** Thrown by a {@link WorkHandler} whose item can never succeed. The item becomes a dead letter now, without further deliveries. */
public final class PermanentFailureException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param reason stored with the dead letter */
    public PermanentFailureException(String reason) {
        super(reason);
    }

    /** @param reason stored with the dead letter, followed by the cause */
    public PermanentFailureException(String reason, Throwable cause) {
        super(reason, cause);
    }
}
