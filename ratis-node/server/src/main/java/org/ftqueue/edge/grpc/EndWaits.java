package org.ftqueue.edge.grpc;

import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Reason;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.edge.LargeAnswers;
import org.ftqueue.edge.NodeDirectory;
import org.ftqueue.edge.Origin;
import org.ftqueue.inprocess.InProcessNode;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.waits.WaitFrames;
import org.jspecify.annotations.Nullable;

/**
 * The calls that wait for an item or a batch to end. The node waits with the Java client, in its own process. The calls of one caller on one
 * connection share a client, which limits their reads. Thread-safe.
 */
final class EndWaits {
    /** Longer than an election. A node that has no leader for so long may be cut off, so its callers should ask another. */
    private static final int LEADERLESS_SECONDS = 5;

    /** The address is never connected to. */
    private static final ClientOptions OPTIONS = ClientOptions.of(NodeAddress.parseList("this-node:1"));

    private final NodeDirectory node;
    private final Calls calls;
    private final Clock clock;

    /** Guarded by this, as the next. */
    private final Map<Key, Shared> clients = new HashMap<>();

    private @Nullable Outcome stopping;

    private record Key(Identity caller, String address) {}

    private record Shared(FtqClient client, EventThread thread, Set<CompletableFuture<Answer>> waits) {}

    EndWaits(NodeDirectory node, Calls calls, Clock clock) {
        this.node = node;
        this.calls = calls;
        this.clock = clock;
    }

    /** Answers with an item or batch when it has ended, or after so many milliseconds. On the thread that brings the call. */
    <R> void read(StreamObserver<R> call, Supplier<Query> request, long waitMillis, Function<Outcome, R> response) {
        if (waitMillis == 0) {
            calls.read(call, Machine.QUEUE, false, () -> QueueOps.encode(request.get()), response);
            return;
        }
        Calls.accept(call, request, query -> {
            Duration time = Duration.ofMillis(Requests.notNegative("wait_millis", waitMillis));
            UnaryCall<R> unary = calls.unary(call);
            CompletableFuture<Answer> wait =
                    start(new Key(unary.origin().identity(), unary.origin().address()), query, time);
            unary.needs(wait);
            var unused = wait.whenComplete((answer, failure) -> {
                Outcome outcome = failure == null ? answer.outcome() : new Outcome.Unknown(failure.toString());
                unary.countUntilSent(LargeAnswers.bytesOf(outcome));
                unary.answer(() -> response.apply(outcome));
            });
        });
    }

    @SuppressWarnings("CollectionUndefinedEquality") // A wait is equal only to itself.
    private synchronized CompletableFuture<Answer> start(Key key, Query query, Duration time) {
        if (stopping != null) {
            return CompletableFuture.completedFuture(new Answer(Optional.empty(), stopping));
        }
        Shared shared = clients.computeIfAbsent(key, this::connect);
        CompletableFuture<Answer> wait = query instanceof Query.Status status
                ? shared.client().statusWaiting(status.queue(), status.id(), time)
                : shared.client().batches().showWaiting(((Query.ShowBatch) query).name(), time, batch -> {});
        shared.waits().add(wait);
        var unused = wait.whenComplete((answer, failure) -> shared.waits().remove(wait));
        return wait;
    }

    private Shared connect(Key key) {
        EventThread thread = calls.thread();
        Shared shared =
                new Shared(new Link(key).connect(OPTIONS, clock, thread), thread, ConcurrentHashMap.newKeySet());
        thread.schedule(1_000, () -> checkEachSecond(key, shared, 0));
        return shared;
    }

    private synchronized void checkEachSecond(Key key, Shared shared, int leaderlessBefore) {
        int leaderless = node.leader().leader().isEmpty() ? leaderlessBefore + 1 : 0;
        if (leaderless >= LEADERLESS_SECONDS) {
            end(
                    shared,
                    Outcome.rejected(
                            Reason.NO_LEADER, "node " + node.self() + " knows no leader; wait at another node"));
        }
        if (shared.waits().isEmpty()) {
            clients.remove(key);
            shared.client().abort();
        } else {
            shared.thread().schedule(1_000, () -> checkEachSecond(key, shared, leaderless));
        }
    }

    private static void end(Shared shared, Outcome outcome) {
        shared.waits().forEach(wait -> wait.complete(new Answer(Optional.empty(), outcome)));
    }

    /** Answers all waits with this outcome, and those that begin later. */
    synchronized void endAll(Outcome outcome) {
        stopping = outcome;
        clients.values().forEach(shared -> end(shared, outcome));
    }

    /** Passes the reads of one client to the router, and its other frames to the node's waiters. */
    private final class Link implements InProcessNode {
        private final Origin origin;
        private final WaitFrames awaits;

        Link(Key key) {
            this.origin = new Origin(key.caller(), key.address());
            this.awaits = new WaitFrames(node.local().forCaller(key.caller()));
        }

        @Override
        public void handle(ClientFrame frame, Consumer<NodeFrame> replies) {
            if (!awaits.handle(frame, replies)) {
                ClientFrame.Submit read = (ClientFrame.Submit) frame;
                calls.requests()
                        .route(
                                read.envelope(),
                                origin,
                                outcome -> replies.accept(new NodeFrame.Answer(read.correlation(), outcome)));
            }
        }

        @Override
        public void close() {
            awaits.cancelAll();
        }
    }
}
