package org.ftqueue.internal.worker;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.Query.Size;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectionDetail.Obstacle;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.internal.connection.Requests;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.queue.ManagementOps;

/** Finds the jobs that a worker with {@link WorkOptions#untilEmpty} leaves behind. Confined to the client's thread. */
final class LeftJobs {
    private LeftJobs() {}

    /**
     * Passes one line to {@code warning} for each queue in which jobs may wait. The refusal of a take from several queues names none of
     * them, so their ready jobs are counted; the right {@code take} allows that.
     *
     * @param lastTake the refusal that ends the worker
     * @return completes when each count has been answered or has failed, but within {@link WorkLoop#GRACE_MILLIS}
     */
    static CompletableFuture<Void> report(
            Requests client, List<QueueRef> queues, Outcome.Rejected lastTake, Consumer<String> warning) {
        if (queues.size() == 1) {
            Obstacle obstacle = lastTake.detail(Obstacle.class).orElse(null);
            if (obstacle == Obstacle.PAUSED || obstacle == Obstacle.PAUSED_GROUP || obstacle == Obstacle.HELD_GROUP) {
                warning.accept("the worker ends, although jobs may wait: " + lastTake.hint());
            }
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> counted = CompletableFuture.allOf(
                queues.stream().map(queue -> count(client, queue, warning)).toArray(CompletableFuture<?>[]::new));
        EventThread.Timer patience =
                client.dispatcher().thread().schedule(WorkLoop.GRACE_MILLIS, () -> counted.complete(null));
        return counted.thenRun(patience::cancel);
    }

    private static CompletableFuture<Void> count(Requests client, QueueRef queue, Consumer<String> warning) {
        return client.read(new Size(queue))
                .thenAcceptAsync(
                        answer -> {
                            if (answer.outcome() instanceof Outcome.Applied size
                                    && ManagementOps.SIZE.decodeReply(size.reply()) > 0) {
                                warning.accept(
                                        "the worker ends, although queue " + queue
                                                + " has ready jobs; they are paused, or wait for an earlier job of their group");
                            }
                        },
                        client.dispatcher().thread());
    }
}
