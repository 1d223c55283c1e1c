package org.ftqueue.client;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.PendingOutput.Entry;

/** Finds a step that would reach a batch before an earlier command outside the step. The cluster would refuse it in every run. */
final class BatchOrder {
    private BatchOrder() {}

    /** Throws {@link PermanentFailureException} if the saved commands cannot go before those that stay. */
    static void require(List<Entry> saved, List<Entry> staying) {
        for (Entry entry : staying) {
            if (entry.command() instanceof QueueCommand.OpenBatch open
                    && hasMember(saved, open.batch().name())) {
                throw new PermanentFailureException(
                        "a step pushes to batch '" + open.batch().name()
                                + "', which would be opened only with the acknowledgement; open it in a step");
            }
        }
        for (Entry entry : saved) {
            if (entry.command() instanceof QueueCommand.CloseBatch close && hasMember(staying, close.name())) {
                throw new PermanentFailureException("a step closes batch '" + close.name()
                        + "' before the pushes outside the step are stored; close it outside the step");
            }
        }
    }

    private static boolean hasMember(List<Entry> entries, Label batch) {
        return entries.stream()
                .anyMatch(entry -> entry.command() instanceof QueueCommand.Push push
                        && push.options().batch().equals(Optional.of(batch)));
    }
}
