package org.ftqueue.internal.calls;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.client.Answer;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.connection.Answers;
import org.ftqueue.internal.connection.ClientLog;
import org.ftqueue.internal.connection.WatchedFuture;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.worker.WorkRequests;

/** Turns the answers to commands into values and exceptions, and deals with those that no caller waits for. Thread-safe. */
public final class TypedCalls {
    private TypedCalls() {}

    /** Executes a command, and returns its decoded reply. */
    public static <R> CompletableFuture<R> call(FtqClient client, QueueCommand command, Function<byte[], R> decode) {
        WatchedFuture<R> result = WatchedFuture.ofValue(client.dispatcher().unread());
        var unused = client.submit(command).thenAccept(answer -> complete(client, command, answer, decode, result));
        return result;
    }

    /** As {@link #call}, for a command that waits for items. The wait ends if the caller cancels or completes the future. */
    public static <R> CompletableFuture<R> waiting(
            FtqClient client, QueueCommand command, List<QueueRef> queues, Duration wait, Function<byte[], R> decode) {
        WatchedFuture<R> result = WatchedFuture.ofValue(client.dispatcher().unread());
        var unused = client.submitWaiting(command, queues, wait, result.ended())
                .thenAccept(answer -> complete(client, command, answer, decode, result));
        return result;
    }

    /** Returns a future with the same outcome, whose failure is logged unless it is read. */
    public static <R> CompletableFuture<R> watched(FtqClient client, CompletableFuture<R> outcome) {
        WatchedFuture<R> result = WatchedFuture.ofValue(client.dispatcher().unread());
        var unused = outcome.whenComplete((value, failure) -> {
            if (failure == null) {
                result.complete(value);
            } else {
                result.fail(
                        failure instanceof CompletionException
                                ? Objects.requireNonNullElse(failure.getCause(), failure)
                                : failure);
            }
        });
        return result;
    }

    private static <R> void complete(
            FtqClient client,
            QueueCommand command,
            Answer answer,
            Function<byte[], R> decode,
            WatchedFuture<R> result) {
        try {
            byte[] reply = Answers.applied(answer).reply();
            if (!result.complete(decode.apply(reply))) {
                arrivedLate(client, command, reply);
            }
        } catch (RuntimeException failure) {
            if (!result.isDone() || !Answers.isRefused(answer.outcome(), Reason.QUEUE_EMPTY)) {
                result.fail(failure);
            }
        }
    }

    private static void arrivedLate(FtqClient client, QueueCommand command, byte[] reply) {
        if (command instanceof QueueCommand.Pop pop) {
            ClientLog.warn("a cancelled pop of queue " + pop.queue() + " was executed; items lost: "
                    + DeliveryOps.POP.decodeReply(reply).size() + ". A take gives such items back");
        } else if (command instanceof QueueCommand.Take) {
            for (LeasedItem item : DeliveryOps.TAKE.decodeReply(reply)) {
                var unused = client.submit(WorkRequests.untouched(item.lease()));
            }
        } else if (command instanceof QueueCommand.TakeItems) {
            for (TakenItem item : DeliveryOps.TAKE_ITEMS.decodeReply(reply)) {
                var unused = client.submit(WorkRequests.untouched(item.lease()));
            }
        }
    }
}
