package org.ftqueue.client;

import java.util.regex.Pattern;
import org.ftqueue.tls.AccessKey;

/** Words what a handler threw as the failure that the cluster stores with the item. Thread-safe. */
final class FailureText {
    /** Also ends a chain of causes that is a ring. */
    private static final int MOST_CAUSES = 8;

    private static final Pattern ACCESS_KEY = Pattern.compile(AccessKey.PREFIX + "[0-9a-f]+_[0-9a-f]+");

    private FailureText() {}

    /** Returns the exception and those of its causes that add something. Access keys are left out: readers of the queue see this. */
    static String of(Throwable thrown) {
        boolean worded = thrown instanceof PermanentFailureException || thrown instanceof WorkerFaultException;
        StringBuilder text = new StringBuilder(worded ? String.valueOf(thrown.getMessage()) : thrown.toString());
        Throwable cause = thrown.getCause();
        for (int i = 0; i < MOST_CAUSES && cause != null; i++, cause = cause.getCause()) {
            if (text.indexOf(cause.getMessage() == null ? cause.toString() : cause.getMessage()) < 0) {
                text.append("; caused by ").append(cause);
            }
        }
        return ACCESS_KEY.matcher(text).replaceAll("[secret]");
    }
}
