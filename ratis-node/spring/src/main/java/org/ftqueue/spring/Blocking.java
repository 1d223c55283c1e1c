package org.ftqueue.spring;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.ftqueue.api.OutcomeUnknownException;

/** Waits for the client's futures. Each ends at the client's deadline. */
final class Blocking {
    private Blocking() {}

    /** As {@link #get}, for a long wait, which an interrupt cancels. */
    static <T> T getOrCancel(CompletableFuture<T> wait) {
        try {
            return get(wait);
        } finally {
            wait.cancel(false);
        }
    }

    /** Returns the value, or throws the client's exception itself, with the caller's stack. An interrupt makes the outcome unknown. */
    static <T> T get(CompletableFuture<T> answer) {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                cause.fillInStackTrace();
                throw cause;
            }
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new OutcomeUnknownException(null, "the thread was interrupted");
        }
    }
}
