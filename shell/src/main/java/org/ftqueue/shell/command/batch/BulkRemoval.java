package org.ftqueue.shell.command.batch;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;

/** Removes the batches of one follow-up queue, a page of the listing at a time. Used once. */
final class BulkRemoval {
    private final Invocation shell;
    private final Label queue;
    private final boolean onlyBlocked;
    private final AtomicLong removed = new AtomicLong();

    BulkRemoval(Invocation shell, Label queue, boolean onlyBlocked) {
        this.onlyBlocked = onlyBlocked;
        this.shell = shell;
        this.queue = queue;
    }

    /** Removes those that the caller may list, and returns their number. Stops after the page in which a removal fails. */
    long run() {
        PartialWork work = new PartialWork(shell);
        Operations operations = work.operations();
        return work.run(this::position, () -> {
            Optional<Query.ListBatches> next = Optional.of(new Query.ListBatches(Optional.empty()));
            while (next.isPresent()) {
                BatchInfo.Page page = JobOps.LIST_BATCHES.decodeReply(
                        operations.readNow(next.get()).applied().reply());
                operations.readWaiting(client -> remove(client, page.batches()));
                next = page.next();
            }
            return removed.get();
        });
    }

    /** Other removals of the page may still be in flight. */
    private Failure position(Failure failure) {
        return removed.get() == 0 && failure.isDefinite()
                ? failure
                : PartialWork.repeatable(
                        failure, "at least " + PartialWork.counted(removed.get(), "batch") + " removed");
    }

    private CompletableFuture<Void> remove(FtqClient client, List<BatchInfo> batches) {
        shell.clients().usesSession(client);
        return CompletableFuture.allOf(batches.stream()
                .filter(batch -> batch.queue().equals(queue))
                .filter(batch -> !onlyBlocked || batch.state() == BatchInfo.State.BLOCKED)
                .map(batch -> remove(client, batch.name()))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** A finished batch can be evicted after it was listed. */
    private CompletableFuture<Long> remove(FtqClient client, Label name) {
        return client.batches().remove(name).handle((done, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause != null
                    && !(cause instanceof RejectedException refusal && refusal.reason() == Reason.NO_SUCH_BATCH)) {
                throw new CompletionException(cause);
            }
            return removed.addAndGet(cause == null ? 1 : 0);
        });
    }
}
