package org.ftqueue.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.calls.TypedCalls;
import org.ftqueue.internal.connection.EndWait;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.worker.HandlerCall;

/**
 * The batches of a cluster. Members are pushed with {@link PushOptions#inBatch}. The futures complete as those of the
 * typed operations of {@link FtqClient}; an unknown name is {@link Reason#NO_SUCH_BATCH}. Thread-safe.
 */
public final class Batches {
    private final FtqClient client;

    Batches(FtqClient client) {
        this.client = client;
    }

    /** Opens a batch; returns false if an equal one exists. A different one of that name is {@link Reason#BATCH_CONFLICT}. */
    public CompletableFuture<Boolean> open(BatchDefinition batch) {
        return TypedCalls.call(
                client, new QueueCommand.OpenBatch(batch), reply -> JobOps.OPEN_BATCH.decodeReply(reply) > 0);
    }

    /**
     * Says that the producer has no more members; returns false if the batch was no longer open.
     *
     * @throws IllegalStateException if a handler calls this before its own pushes have added their members; see {@link WorkItem#closeBatch}
     */
    public CompletableFuture<Boolean> close(Label name) {
        checkClose(name);
        return TypedCalls.call(
                client, new QueueCommand.CloseBatch(name), reply -> JobOps.CLOSE_BATCH.decodeReply(reply) > 0);
    }

    private static void checkClose(Label name) {
        if (HandlerCall.currentItem().filter(item -> item.needsOpenBatch(name)).isPresent()) {
            throw new IllegalStateException(
                    "batch '" + name + "' would be closed before its members exist, since a handler's"
                            + " pushes wait for its acknowledgement; call closeBatch of the item");
        }
    }

    /**
     * Closes a batch, also a blocked one, and has its follow-up pushed although members have failed: as soon as none is pending, or at the
     * time limit. Returns false if that changes nothing.
     *
     * @throws IllegalStateException as {@link #close}
     */
    public CompletableFuture<Boolean> closeAlways(Label name) {
        checkClose(name);
        return TypedCalls.call(
                client,
                new QueueCommand.CloseBatchAlways(name),
                reply -> JobOps.CLOSE_BATCH_ALWAYS.decodeReply(reply) > 0);
    }

    /** Removes a batch, with its follow-up unless that was pushed. The members stay. */
    public CompletableFuture<Void> remove(Label name) {
        return client.call(JobOps.REMOVE_BATCH, new QueueCommand.RemoveBatch(name));
    }

    /** Returns the progress of a batch. */
    public CompletableFuture<BatchInfo> show(Label name) {
        return client.query(JobOps.SHOW_BATCH, new Query.ShowBatch(name));
    }

    /**
     * Returns a batch when it is finished or {@linkplain BatchInfo#isBlockedByMembers blocked by its members}, or as it is after
     * {@code wait}. Cancelling the future ends the wait.
     */
    public CompletableFuture<BatchInfo> show(Label name, Duration wait) {
        return EndWait.decoded(showWaiting(name, wait, batch -> {}), JobOps.SHOW_BATCH);
    }

    /**
     * As {@link #show(Label, Duration)}, with the outcome of the last read.
     *
     * @param meanwhile gets each state that does not end the wait: the first, and a rejected follow-up. Called on the client's thread, and
     *                  must not block. It does not get each change of the counts; {@link FtqClient#staleRead} has those without the log
     */
    public CompletableFuture<Answer> showWaiting(Label name, Duration wait, Consumer<BatchInfo> meanwhile) {
        return EndWait.ofBatch(client.dispatcher(), name, wait, meanwhile);
    }

    /** Lists the batches that the caller may read, in the order of their names. */
    public CompletableFuture<List<BatchInfo>> list() {
        return list(new Query.ListBatches(Optional.empty()), new ArrayList<>());
    }

    private CompletableFuture<List<BatchInfo>> list(Query.ListBatches from, List<BatchInfo> found) {
        return client.query(JobOps.LIST_BATCHES, from).thenCompose(page -> {
            found.addAll(page.batches());
            return page.next().map(next -> list(next, found)).orElseGet(() -> CompletableFuture.completedFuture(found));
        });
    }
}
