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
import org.ftqueue.api.SqsCommands.SqsReceive;
import org.ftqueue.client.Answer;
import org.ftqueue.client.FtqClient;
import org.ftqueue.edge.binary.ItemAwaits;
import org.ftqueue.edge.sqs.action.SqsBackend;
import org.ftqueue.env.EventThread;
import org.jspecify.annotations.Nullable;

/**
 * The clients of one port. All connections of a caller share two, each with a pipelined session; a further one is opened only when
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
    private final Map<Slot, Shared> clients = new HashMap<>();

    /** Each ends one long poll. */
    private final Set<Runnable> waits = new HashSet<>();

    private boolean stopping;

    /** A session executes in order. Receives have their own, since they can wait for the disk or for space for their answers. */
    private record Lane(Identity caller, boolean receives) {}

    private record Slot(Lane lane, int number) {}

    private static final class Shared {
        private final FtqClient client;
        private int requests;
        private boolean used;

        Shared(FtqClient client) {
            this.client = client;
        }

        CompletableFuture<Void> close() {
            return client.closeSession().thenRun(client::close);
        }
    }

    /** Creates an empty pool on the port's thread. */
    ClientPool(SqsCallers callers, EventThread thread) {
        this.callers = callers;
        this.thread = thread;
    }

    /** Returns the cluster with the rights of this caller. Its futures complete on the port's thread. */
    SqsBackend backend(Identity caller) {
        return new SqsBackend() {
            @Override
            public CompletableFuture<Outcome> submit(QueueCommand command) {
                return call(new Lane(caller, command instanceof SqsReceive), client -> client.submit(command));
            }

            @Override
            public CompletableFuture<Outcome> query(QueueCommand.Query query) {
                return call(new Lane(caller, false), client -> client.read(query));
            }

            @Override
            public CompletableFuture<Outcome> submitWaiting(
                    QueueCommand command, QueueRef queue, long waitMillis, CompletableFuture<Void> cancelled) {
                CompletableFuture<Void> ended = cancelled.copy();
                Runnable end = () -> ended.complete(null);
                return call(new Lane(caller, true), client -> {
                            waits.add(end);
                            return client.submitWaiting(
                                    command, List.of(queue), Duration.ofMillis(stopping ? 0 : waitMillis), ended);
                        })
                        .whenComplete((outcome, failure) -> onThread(() -> waits.remove(end)));
            }
        };
    }

    private CompletableFuture<Outcome> call(Lane lane, Function<FtqClient, CompletableFuture<Answer>> request) {
        if (!thread.isCurrent()) {
            return CompletableFuture.completedFuture(request).thenComposeAsync(same -> call(lane, same), thread);
        }
        Shared shared = clientOf(lane);
        if (shared == null) {
            return CompletableFuture.completedFuture(TOO_MANY);
        }
        CompletableFuture<Answer> answered = request.apply(shared.client);
        shared.requests++;
        return answered.thenApplyAsync(
                answer -> {
                    shared.requests--;
                    shared.used = true;
                    return answer.outcome();
                },
                thread);
    }

    private void onThread(Runnable task) {
        if (thread.isCurrent()) {
            task.run();
        } else {
            thread.execute(task);
        }
    }

    /** Null if there are too many. */
    private @Nullable Shared clientOf(Lane lane) {
        for (int number = 0; ; number++) {
            Slot slot = new Slot(lane, number);
            Shared shared = clients.get(slot);
            if (shared == null && clients.size() < MAX_CLIENTS) {
                shared = new Shared(callers.connect(lane.caller(), thread));
                clients.put(slot, shared);
                closeWhenIdle(slot, shared);
            }
            if (shared == null || shared.requests < ItemAwaits.MAX_AWAITS) {
                return shared;
            }
        }
    }

    private void closeWhenIdle(Slot slot, Shared shared) {
        shared.used = false;
        thread.schedule(IDLE_MILLIS, () -> {
            if (shared.used || shared.requests > 0) {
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
                clients.values().stream().map(Shared::close).toArray(CompletableFuture<?>[]::new));
    }
}
