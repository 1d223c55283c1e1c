package org.ftqueue.edge.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Rights;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.SqsCommands.SqsReceive;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.edge.FakeConnection;
import org.ftqueue.edge.GuardedNode;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.PushOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.waits.ItemAwaits;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Callers and their sessions on a node that has a real state machine, but no network, in virtual time. */
class ClientPoolTest {
    private static final Identity ADMIN = Identity.client(GuardedNode.named(Rights.ALL));
    private static final QueueRef EMPTY = QueueRef.of(2);
    private static final QueueCommand PUSH = new QueueCommand.Push(EMPTY, List.of(Item.of(1)));

    private final VirtualClock clock = new VirtualClock();
    private final VirtualThread time = new VirtualThread(clock);
    private final List<Envelope.Kind> ordered = new ArrayList<>();

    /** Runs a task later, as a real one does. */
    private final EventThread thread = new EventThread() {
        @Override
        public boolean isCurrent() {
            return true;
        }

        @Override
        public EventThread.Timer schedule(long delayMillis, Runnable task) {
            return time.schedule(delayMillis, task);
        }

        @Override
        public void execute(Runnable task) {
            time.schedule(0, task);
        }
    };

    private GuardedNode node;
    private NodeCallers callers;
    private ClientPool pool;

    @BeforeEach
    void start(@TempDir Path directory) {
        node = new GuardedNode(directory);
        node.afterTheLog = (envelope, outcome) -> {
            ordered.add(envelope.kind());
            return outcome;
        };
        RequestRouter router = node.router(clock, thread);
        callers = new NodeCallers(node, "127.0.0.1:1", router, new KeyCheck(node, router), clock);
        pool = new ClientPool(callers, thread);
    }

    private Outcome soon(CompletableFuture<Outcome> outcome) {
        time.pass(Duration.ofMillis(200));
        return outcome.getNow(null);
    }

    private CompletableFuture<Outcome> poll(QueueRef queue, CompletableFuture<Void> cancelled) {
        return pool.backend(ADMIN).submitWaiting(new QueueCommand.Pop(queue, 1, false), queue, 20_000, cancelled);
    }

    @Test
    void requestsOfACallerShareASessionThatClosesWhenIdle() {
        soon(pool.backend(ADMIN).submit(PUSH));
        soon(pool.backend(ADMIN).submit(PUSH));
        time.pass(Duration.ofMillis(2 * ClientPool.IDLE_MILLIS));

        assertThat(ordered)
                .containsExactly(
                        Envelope.open().kind(),
                        Envelope.Kind.COMMAND,
                        Envelope.Kind.COMMAND,
                        Envelope.close(new SessionId(new Position(1, 0))).kind());
        assertThat(soon(pool.backend(ADMIN).submit(PUSH))).isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void aCommandIsHeldThroughLostAnswersAndAnElectionAndExecutedOnce() {
        node.afterTheLog =
                (envelope, outcome) -> envelope.kind() == Envelope.Kind.COMMAND ? new Outcome.Unknown("lost") : outcome;
        CompletableFuture<Outcome> pushed = pool.backend(ADMIN).submit(PUSH);
        assertThat(soon(pushed)).isNull();
        node.beforeTheLog = envelope -> Optional.of(Outcome.rejected(Reason.NO_LEADER, "election"));
        time.pass(Duration.ofSeconds(8));
        node.beforeTheLog = envelope -> Optional.empty();
        node.afterTheLog = (envelope, outcome) -> outcome;

        assertThat(soon(pushed)).isInstanceOf(Outcome.Applied.class);
        Outcome size = soon(pool.backend(ADMIN).query(new QueueCommand.Query.Size(EMPTY)));
        assertThat(ManagementOps.SIZE.decodeReply(((Outcome.Applied) size).reply()))
                .isEqualTo(1);
    }

    @Test
    void aReceiveThatWaitsForTheDiskDelaysNoSend() {
        SqsReceive receive = new SqsReceive(Label.of("jobs"), "", 1, 30, "worker");
        node.beforeTheLog = envelope -> Arrays.equals(envelope.command(), QueueOps.encode(receive))
                ? Optional.of(Backlog.NOT_LOADED)
                : Optional.empty();

        assertThat(soon(pool.backend(ADMIN).submit(receive))).isNull();
        assertThat(soon(pool.backend(ADMIN).submit(PUSH))).isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void aLateDeleteThatWaitsForTheDiskDelaysNoOtherDeleteAndNoReceive() {
        Label jobs = Label.of("jobs");
        Lease lease = new Lease(1, 0, 1);
        QueueCommand late =
                new SqsCommands.SqsDelete(jobs, List.of(new SqsCommands.Handle(0, lease, Optional.empty())));
        QueueCommand inTime = new SqsCommands.SqsSettle(
                jobs, "", List.of(new SqsCommands.Change(0, lease, SqsCommands.Change.DELETE)));
        node.beforeTheLog = envelope ->
                SqsOps.DELETE.begins(envelope.command()) ? Optional.of(Backlog.NOT_LOADED) : Optional.empty();

        CompletableFuture<Outcome> waiting = pool.backend(ADMIN).submit(late);

        assertThat(soon(waiting)).isNull();
        assertThat(soon(pool.backend(ADMIN).submit(inTime))).isNotNull();
        assertThat(soon(pool.backend(ADMIN).submit(new SqsReceive(jobs, "", 1, 30, "worker"))))
                .isNotNull();
        time.pass(Duration.ofMinutes(1));
        assertThat(waiting.getNow(null)).hasFieldOrPropertyWithValue("reason", Reason.BUSY);
    }

    @Test
    void aSendThatWaitsForSpaceDelaysNoOtherCommand() {
        node.beforeTheLog = envelope -> PushOps.PUSH.begins(envelope.command())
                ? Optional.of(Outcome.rejected(Reason.BUSY, "spilling"))
                : Optional.empty();

        assertThat(soon(pool.backend(ADMIN).submit(PUSH))).isNull();
        assertThat(soon(pool.backend(ADMIN).submit(new QueueCommand.Purge(EMPTY))))
                .isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void aSessionWithAnUnknownOutcomeIsClosedWhenTheClusterIsBack() {
        soon(pool.backend(ADMIN).submit(PUSH));
        node.beforeTheLog = envelope -> Optional.of(new Outcome.Unknown("lost"));
        CompletableFuture<Outcome> pushed = pool.backend(ADMIN).submit(PUSH);
        time.pass(Duration.ofMillis(3 * ClientPool.IDLE_MILLIS));
        node.beforeTheLog = envelope -> Optional.empty();
        time.pass(Duration.ofSeconds(2));

        assertThat(pushed.getNow(null)).isInstanceOf(Outcome.Unknown.class);
        assertThat(ordered).endsWith(Envelope.Kind.CLOSE);
    }

    @Test
    void aYoungerRequestOfSuchASessionStillGetsItsAnswer() {
        soon(pool.backend(ADMIN).submit(PUSH));
        node.afterTheLog = (envelope, outcome) -> new Outcome.Unknown("lost");
        soon(pool.backend(ADMIN).submit(PUSH));
        time.pass(Duration.ofSeconds(7));
        CompletableFuture<Outcome> younger = pool.backend(ADMIN).submit(PUSH);
        time.pass(Duration.ofSeconds(7));
        node.afterTheLog = (envelope, outcome) -> outcome;

        assertThat(soon(younger)).isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void aLargeAnswerIsAcknowledgedWithoutAFurtherRequest() {
        soon(pool.backend(ADMIN).submit(new QueueCommand.Push(EMPTY, List.of(new byte[1 << 20]))));
        List<Long> acknowledged = new ArrayList<>();
        node.afterTheLog = (envelope, outcome) -> {
            acknowledged.add(envelope.acknowledgedThrough());
            return outcome;
        };
        soon(poll(EMPTY, new CompletableFuture<>()));

        assertThat(acknowledged).containsExactly(0L, 0L, 1L);
    }

    @Test
    void morePollsThanOneClientMayHaveAreStillWoken() {
        List<CompletableFuture<Outcome>> others = Stream.generate(() -> poll(QueueRef.of(3), new CompletableFuture<>()))
                .limit(ItemAwaits.MAX_AWAITS)
                .toList();
        CompletableFuture<Outcome> last = poll(EMPTY, new CompletableFuture<>());
        assertThat(soon(last)).isNull();
        soon(pool.backend(ADMIN).submit(PUSH));

        assertThat(soon(last)).isInstanceOf(Outcome.Applied.class);
        assertThat(others).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void aPollEndsEmptyWhenItIsCancelledOrThePortStops() {
        CompletableFuture<Void> cancelled = new CompletableFuture<>();
        CompletableFuture<Void> notCancelled = new CompletableFuture<>();
        CompletableFuture<Outcome> first = poll(EMPTY, cancelled);
        CompletableFuture<Outcome> second = poll(EMPTY, notCancelled);
        assertThat(soon(first)).isNull();
        cancelled.complete(null);
        assertThat(soon(first)).hasFieldOrPropertyWithValue("reason", Reason.QUEUE_EMPTY);
        assertThat(second).isNotDone();

        pool.endWaits();
        assertThat(soon(second)).hasFieldOrPropertyWithValue("reason", Reason.QUEUE_EMPTY);
        assertThat(notCancelled).isNotDone();
    }

    @Test
    void eachCallerHasItsOwnRightsAndTheirNumberIsBounded() {
        for (int i = 0; i < ClientPool.MAX_CLIENTS; i++) {
            CompletableFuture<Outcome> pushed =
                    pool.backend(Identity.client("c" + i)).submit(PUSH);
            time.pass(Duration.ZERO);
            assertThat(pushed.getNow(null)).hasFieldOrPropertyWithValue("reason", Reason.ACCESS_DENIED);
        }
        assertThat(soon(pool.backend(ADMIN).submit(PUSH))).hasFieldOrPropertyWithValue("reason", Reason.BUSY);
    }

    @Test
    void aKeyWithoutTlsIsRefused() {
        String key = GuardedNode.key(Rights.ALL).text();
        CompletableFuture<Identity> caller = callers.identify(new FakeConnection(time), Optional.of(key));

        assertThatThrownBy(caller::join).hasMessageContaining("over TLS only").hasMessageNotContaining(key);
    }

    @Test
    void aSendThatWaitsBehindOthersIsDroppedWhenItsCallerLeaves() {
        soon(pool.backend(ADMIN).submit(PUSH));
        node.beforeTheLog = envelope -> Optional.of(Outcome.rejected(Reason.BUSY, "overloaded"));
        for (int i = 0; i < ClientOptions.MAX_OUTSTANDING; i++) {
            var unused = pool.backend(ADMIN).submit(PUSH);
        }
        CompletableFuture<Void> abandoned = new CompletableFuture<>();
        CompletableFuture<Outcome> last = pool.backend(ADMIN, abandoned).submit(PUSH);
        assertThat(soon(last)).isNull();

        abandoned.complete(null);

        assertThat(soon(last)).hasFieldOrPropertyWithValue("reason", Reason.BUSY);
        node.beforeTheLog = envelope -> Optional.empty();
        time.pass(Duration.ofSeconds(1));
        assertThat(ordered).filteredOn(Envelope.Kind.COMMAND::equals).hasSize(1 + ClientOptions.MAX_OUTSTANDING);
    }
}
