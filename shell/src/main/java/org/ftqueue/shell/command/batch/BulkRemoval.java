package org.ftqueue.shell.command.batch;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.wire.queue.JobOps;

/** Removes the batches of one follow-up queue, a page of the listing at a time. Does not block. */
record BulkRemoval(FtqClient client, Label queue) {
    /** Removes those that the caller may list, and returns their number. Stops after the page in which a removal fails. */
    CompletableFuture<Long> start() {
        return from(new Query.ListBatches(Optional.empty()), 0);
    }

    private CompletableFuture<Long> from(Query.ListBatches query, long before) {
        return client.query(JobOps.LIST_BATCHES, query)
                .thenCompose(page -> remove(page.batches())
                        .thenCompose(removed -> page.next()
                                .map(next -> from(next, before + removed))
                                .orElseGet(() -> CompletableFuture.completedFuture(before + removed))));
    }

    private CompletableFuture<Long> remove(List<BatchInfo> batches) {
        CompletableFuture<Long> removed = CompletableFuture.completedFuture(0L);
        for (BatchInfo batch : batches) {
            if (batch.queue().equals(queue)) {
                removed = removed.thenCombine(remove(batch.name()), Long::sum);
            }
        }
        return removed;
    }

    /** A finished batch can be evicted after it was listed. */
    private CompletableFuture<Long> remove(Label name) {
        return client.batches().remove(name).handle((done, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause != null
                    && !(cause instanceof RejectedException refusal && refusal.reason() == Reason.NO_SUCH_BATCH)) {
                throw new CompletionException(cause);
            }
            return cause == null ? 1L : 0L;
        });
    }
}
