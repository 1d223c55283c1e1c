package org.ftqueue.internal.wire;

import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Progress;

/**
 * The progress text with which a worker says that a job is done, and that the cluster refuses its results. Python's {@code _settlement.py}
 * writes the same. A progress outlasts its run, so the text names the lease. Its delivery alone would not do: a retried dead
 * letter counts from 1 again.
 */
public final class ResultWait {
    private ResultWait() {}

    /** Returns the job's own numbers with the text for this refusal. */
    public static Progress progress(Optional<Progress> own, Lease lease, String refusal) {
        return new Progress(
                own.map(Progress::done).orElse(0L),
                own.map(Progress::total).orElse(OptionalLong.empty()),
                prefix(lease) + refusal);
    }

    /** Returns the refusal that a progress tells of this lease; empty for any other progress. */
    public static Optional<String> refusal(Progress progress, Lease lease) {
        String prefix = prefix(lease);
        return progress.text().startsWith(prefix)
                ? Optional.of(progress.text().substring(prefix.length()))
                : Optional.empty();
    }

    private static String prefix(Lease lease) {
        return "the run with lease " + lease + " is done, but cannot push: ";
    }
}
