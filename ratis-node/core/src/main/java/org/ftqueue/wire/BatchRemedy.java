package org.ftqueue.wire;

import org.ftqueue.api.BatchInfo;
import org.ftqueue.internal.wire.SuggestedCommand;

/** Says how the wait of a blocked batch ends, for the diagnosis and for the shell. */
public final class BatchRemedy {
    private BatchRemedy() {}

    /** Returns the remedy for a blocked batch, with the commands. */
    public static String of(BatchInfo batch) {
        String remove = SuggestedCommand.of("batch remove", batch.name()) + " drops it";
        if (!batch.isBlockedByMembers()) {
            return "fix that cause, and the cluster pushes the follow-up; " + remove;
        }
        String cure = batch.failed() > 0
                ? "retry its dead members with 'ftq queue retry LABEL --all', where LABEL is the members' queue"
                : "let its members finish, and close it";
        return cure + "; " + SuggestedCommand.of("batch close --always", batch.name())
                + " pushes the follow-up anyway, and " + remove;
    }
}
