package org.ftqueue.edge;

import org.ftqueue.api.Outcome;
import org.ftqueue.report.RejectionHints;

/**
 * Explains rejections that come from the one namespace of schedules and batches. Rights hide another team's names from the listings, so
 * the replicas' hint alone points at something that the caller cannot find. That hint is stored, and must not change. Thread-safe.
 */
final class SharedNames {
    private SharedNames() {}

    /** Returns the rejection for a cluster with access control: with a longer hint if it is about such a name, otherwise unchanged. */
    static Outcome explained(Outcome.Rejected refusal) {
        return RejectionHints.contestedName(refusal)
                .map(kind -> new Outcome.Rejected(
                        refusal.position(),
                        refusal.reason(),
                        refusal.hint()
                                + "; all teams share these names, so a %s that 'ftq %s list' does not show you belongs to another team; give your names a prefix"
                                        .formatted(kind, kind)))
                .orElse(refusal);
    }
}
