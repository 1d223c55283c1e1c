package org.ftqueue.wire;

import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.api.Progress;

/**
 * The progress text with which a worker says that a job is done, and that the cluster refuses its results. Python's {@code _settlement.py}
 * writes the same. A progress outlasts its run, so the text has the number of the lease's delivery.
 */
public final class ResultWait {
    private ResultWait() {}

    /** Returns the job's own numbers with the text for this refusal. */
    public static Progress progress(Optional<Progress> own, int delivery, String refusal) {
        return new Progress(
                own.map(Progress::done).orElse(0L),
                own.map(Progress::total).orElse(OptionalLong.empty()),
                prefix(delivery) + refusal);
    }

    /** Returns the refusal that a progress tells of this delivery; empty for any other progress. */
    public static Optional<String> refusal(Progress progress, int delivery) {
        String prefix = prefix(delivery);
        return progress.text().startsWith(prefix)
                ? Optional.of(progress.text().substring(prefix.length()))
                : Optional.empty();
    }

    private static String prefix(int delivery) {
        return "run " + delivery + " is done, but cannot push: ";
    }
}
