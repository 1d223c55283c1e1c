package org.ftqueue.client;

import java.util.List;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectionDetail.QueueFull;
import org.ftqueue.wire.OneLine;

/**
 * Tells results that exceed the limit of their queue from results that wait for free space. The limit is that of the refusal's detail,
 * since a worker may lack the right to ask for it. Thread-safe.
 */
final class OversizedResults {

    private OversizedResults() {}

    /** Returns whether the pushes of this acknowledgement would be refused even if their queue were empty; false if that is unknown. */
    static boolean neverFit(QueueCommand acknowledgement, Outcome.Rejected refusal) {
        if (!(refusal.detail().orElse(null) instanceof QueueFull full)
                || !(acknowledgement instanceof Transaction transaction)) {
            return false;
        }

        long all = 0;
        for (QueueCommand operation : transaction.operations()) {
            if (operation instanceof Push push
                    && push.queue() instanceof QueueRef.ByLabel queue
                    && OneLine.of(full.label()).equals(OneLine.of(queue.label().toString()))) {
                all += full.inBytes() ? bytes(push) : push.items().size();
            }
        }
        return Math.max(all, full.added()) > full.limit();
    }

    private static long bytes(Push push) {
        List<byte[]> items = push.items();
        return items.stream().mapToLong(item -> item.length).sum()
                + (long) items.size() * push.options().attributes().storedBytes();
    }
}
