package org.ftqueue.shell.command.outbox;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.internal.wire.queue.OutboxOps;
import org.ftqueue.shell.invocation.Operations;

/** Reads the checkpoints of all relays that the caller may see. */
public final class Checkpoints {
    private Checkpoints() {}

    /** Returns all pages as one. Blocks. */
    public static OutboxReport all(Function<Query.Outboxes, OutboxReport> read) {
        List<OutboxReport.Entry> all = new ArrayList<>();
        OutboxReport page;
        do {
            page = read.apply(new Query.Outboxes(
                    Optional.empty(),
                    all.isEmpty() ? 0 : all.get(all.size() - 1).queueId()));
            all.addAll(page.checkpoints());
        } while (page.more());
        return new OutboxReport(page.owner(), all, false);
    }

    static OutboxReport all(Operations operations) {
        return all(query ->
                OutboxOps.decodeReport(operations.read(query, false).applied().reply()));
    }
}
