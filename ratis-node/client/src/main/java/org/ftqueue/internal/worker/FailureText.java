package org.ftqueue.internal.worker;

import java.nio.charset.StandardCharsets;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkerFaultException;

/** Words what a handler threw as the failure that the cluster stores with the item. Thread-safe. */
final class FailureText {
    /** Also ends a chain of causes that is a ring. */
    private static final int MOST_CAUSES = 8;

    private static final EnvironmentSecrets SECRETS = EnvironmentSecrets.in(System.getenv());

    private FailureText() {}

    /** Returns the exception, followed by as many of the innermost stack frames of its root cause as the cluster stores. */
    static String of(Throwable thrown) {
        return of("", thrown);
    }

    /** The same after a prefix. */
    static String of(String prefix, Throwable thrown) {
        Throwable root = thrown;
        for (int i = 0; i < MOST_CAUSES && root.getCause() != null; i++) {
            root = root.getCause();
        }
        String text = prefix + firstLine(thrown);
        if (isWorded(root)) {
            return text;
        }
        for (StackTraceElement frame : root.getStackTrace()) {
            // Class loader and module would only take space.
            String longer = text + "\n  at "
                    + new StackTraceElement(
                            frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber());
            if (frame.getClassName().equals(HandlerCall.class.getName())
                    || longer.getBytes(StandardCharsets.UTF_8).length > QueuedItem.Failure.MAX_REASON_BYTES) {
                break;
            }
            text = longer;
        }
        return text;
    }

    /** Removes the stack of an exception that the worker itself has made, since it would show only the client's code. */
    static <T extends Exception> T withoutFrames(T own) {
        own.setStackTrace(new StackTraceElement[0]);
        return own;
    }

    private static boolean isWorded(Throwable thrown) {
        return thrown instanceof PermanentFailureException || thrown instanceof WorkerFaultException;
    }

    /** Returns the exception and those of its causes that add something. Secrets are left out: readers of the queue see this. */
    private static String firstLine(Throwable thrown) {
        StringBuilder text =
                new StringBuilder(isWorded(thrown) ? String.valueOf(thrown.getMessage()) : thrown.toString());
        Throwable cause = thrown.getCause();
        for (int i = 0; i < MOST_CAUSES && cause != null; i++, cause = cause.getCause()) {
            if (text.indexOf(cause.getMessage() == null ? cause.toString() : cause.getMessage()) < 0) {
                text.append("; caused by ").append(cause);
            }
        }
        return SECRETS.hide(text.toString(), EnvironmentSecrets.HIDDEN);
    }
}
