package org.ftqueue.it.load;

import java.util.OptionalLong;
import java.util.concurrent.TimeoutException;
import org.awaitility.core.ConditionTimeoutException;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.UnavailableException;

/**
 * A failure that a fault or a client has found by itself, without a history.
 *
 * @param timedOutNanos the {@link System#nanoTime} at which a wait was given up; empty if the cluster was wrong, not slow
 */
public record Incident(String text, OptionalLong timedOutNanos) {
    /** Returns one that no lack of CPU time excuses. */
    public static Incident of(String text) {
        return new Incident(text, OptionalLong.empty());
    }

    /** Returns one that has happened just now. It is a timeout if the failure or one of its causes is. */
    public static Incident of(String text, Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof TimeoutException
                    || cause instanceof ConditionTimeoutException
                    || cause instanceof UnavailableException
                    || cause instanceof OutcomeUnknownException) {
                return timeout(text);
            }
        }
        return of(text);
    }

    /** Returns a wait that was given up just now. */
    public static Incident timeout(String text) {
        return new Incident(text, OptionalLong.of(System.nanoTime()));
    }
}
