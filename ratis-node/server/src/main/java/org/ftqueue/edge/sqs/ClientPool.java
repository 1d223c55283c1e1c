package org.ftqueue.edge.sqs;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SqsCommands.SqsDelete;
import org.ftqueue.api.SqsCommands.SqsReceive;
import org.ftqueue.client.Answer;
import org.ftqueue.client.FtqClient;
import org.ftqueue.edge.sqs.action.SqsBackend;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.queue.Growth;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.waits.ItemAwaits;
import org.jspecify.annotations.Nullable;

/**
 * The clients of one port. All connections of a caller share five, each with a pipelined session; a further one is opened only when
 * one has as many requests as a client may have waits. Thread-safe: its state is confined to the port's thread.
 */
final class ClientPool {
    static final int MAX_CLIENTS = 1_000;

    /** A client is closed when it has been unused for between one and two of these. */
    static final long IDLE_MILLIS = 30_000;

    private static final Outcome TOO_MANY = Outcome.rejected(
            Reason.BUSY, "this port has " + MAX_CLIENTS + " sessions already; try again, or use another node");

    private final SqsCallers callers;
    private final EventThread thread;
    private final Map<Slot, SharedClient> clients = new HashMap<>();

    /** Each ends one long poll. */
    private final Set<Runnable> waits = new HashSet<>();

    private boolean stopping;

    /** A session executes in order. Sends can wait for free space, receives and late deletes for the disk; other deletes must not wait. */
    private enum Kind {
        ADDS,
        RECEIVES,
        LATE_DELETES,
        STATUS,
        OTHER;

        static Kind of(QueueCommand command) {
            if (command instanceof SqsReceive) {
                return RECEIVES;
            } else if (command instanceof SqsDelete || command instanceof QueueCommand.OnIds) {
                return LATE_DELETES;
            }
            return QueueOps.growth(command).kind() == Growth.Kind.ADDS ? ADDS : OTHER;
        }
    }

    private record Lane(Identity caller, Kind kind) {}

    private record Slot(Lane lane, int number) {}

    /** Creates an empty pool on the port's thread. */
    ClientPool(SqsCallers callers, EventThread thread) {
        this.callers = callers;
        this.thread = thread;
    }

    /** Returns the cluster with the rights of this caller. Its futures complete on the port's thread. */
    SqsBackend backend(Identity caller) {
        return backend(caller, new CompletableFuture<>());
    }

    /** Returns the same for one request. Once that is abandoned, its send is dropped if it still waits behind others. */
    SqsBackend backend(Identity caller, CompletableFuture<Void> abandoned) {
        return new SqsBackend() {
            @Override
            public CompletableFuture<Outcome> submit(QueueCommand command) {
                return call(new Lane(caller, Kind.of(command)), client -> {
                    CompletableFuture<Answer> answer = client.submit(command);
                    if (Kind.of(command) == Kind.ADDS) {
                        var unused = abandoned.thenRun(() -> new AnswerCleanup(client).dropIfWaiting(answer));
                    }
                    return answer;
                });
            }

            @Override
            public CompletableFuture<Outcome> query(QueueCommand.Query query) {
                return call(new Lane(caller, Kind.OTHER), client -> client.read(query));
            }

            @Override
            public CompletableFuture<Outcome> submitWaiting(
                    QueueCommand command, QueueRef queue, long waitMillis, CompletableFuture<Void> cancelled) {
                CompletableFuture<Void> ended = cancelled.copy();
                Runnable end = () -> ended.complete(null);
                return call(new Lane(caller, Kind.RECEIVES), client -> {
                            waits.add(end);
                            return client.submitWaiting(
                                    command, List.of(queue), Duration.ofMillis(stopping ? 0 : waitMillis), ended);
                        })
                        .whenComplete((outcome, failure) -> onThread(() -> waits.remove(end)));
            }
        };
    }

    /** Reads a job or a batch when it has ended, when the wait is over, or when the port stops. Port's thread only. */
    CompletableFuture<Outcome> readAtEnd(
            Identity caller, QueueCommand.Query query, Duration wait, CompletableFuture<Void> abandoned) {
        return call(new Lane(caller, Kind.STATUS), client -> {
            if (stopping || wait.isZero()) {
                return client.read(query);
            }
            CompletableFuture<Answer> ended = query instanceof QueueCommand.Query.Status job
                    ? client.statusWaiting(job.queue(), job.id(), wait)
                    : client.batches().showWaiting(((QueueCommand.Query.ShowBatch) query).name(), wait, batch -> {});
            Runnable end = () -> ended.cancel(false);
            waits.add(end);
            var unused = abandoned.thenRun(end);
            return ended.whenComplete((answer, failure) -> onThread(() -> waits.remove(end)))
                    .exceptionallyCompose(cancelled -> client.read(query));
        });
    }

    private CompletableFuture<Outcome> call(Lane lane, Function<FtqClient, CompletableFuture<Answer>> request) {
        if (!thread.isCurrent()) {
            return CompletableFuture.completedFuture(request).thenComposeAsync(same -> call(lane, same), thread);
        }
        SharedClient shared = clientOf(lane);
        if (shared == null) {
            return CompletableFuture.completedFuture(TOO_MANY);
        }
        return shared.call(request);
    }

    private void onThread(Runnable task) {
        if (thread.isCurrent()) {
            task.run();
        } else {
            thread.execute(task);
        }
    }

    /** Null if there are too many. */
    private @Nullable SharedClient clientOf(Lane lane) {
        for (int number = 0; ; number++) {
            Slot slot = new Slot(lane, number);
            SharedClient shared = clients.get(slot);
            if (shared == null && clients.size() < MAX_CLIENTS) {
                shared = new SharedClient(callers.connect(lane.caller(), thread), thread);
                clients.put(slot, shared);
                closeWhenIdle(slot, shared);
            }
            if (shared == null || shared.requests() < ItemAwaits.MAX_AWAITS) {
                return shared;
            }
        }
    }

    private void closeWhenIdle(Slot slot, SharedClient shared) {

        thread.schedule(IDLE_MILLIS, () -> {
            if (!shared.stayedIdle()) {
                closeWhenIdle(slot, shared);
            } else {
                clients.remove(slot);
                var unused = shared.close();
            }
        });
    }

    /** Ends all long polls, and later ones after their first attempt. Port's thread only. */
    void endWaits() {
        stopping = true;
        List.copyOf(waits).forEach(Runnable::run);
    }

    /** Closes all sessions and clients; completes when the cluster has answered or the deadline has passed. Port's thread only. */
    CompletableFuture<Void> close() {
        return CompletableFuture.allOf(
                clients.values().stream().map(SharedClient::close).toArray(CompletableFuture<?>[]::new));
    }
}
