package org.ftqueue.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientFixture;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FakeNode;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.NodeFrame;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client must not make an overload worse, or make it last. */
class OverloadedClusterTest extends ClientFixture {
    private static final NodeAddress NODE = new NodeAddress("127.0.0.1", 1);
    private static final Outcome APPLIED = new Outcome.Applied(FakeNode.SESSION, new byte[8]);
    private static final Outcome BUSY = Outcome.rejected(Reason.BUSY, "later");

    private final VirtualClock clock = new VirtualClock();
    private final VirtualThread thread = new VirtualThread(clock);
    private Outcome outcome = APPLIED;
    private int answerMillis = 1;
    private int attempts;
    private boolean askedOthers;

    @Test
    void aSlowAnswerAfterBusyOpensNoConnectionToOtherNodes() {
        Dispatcher dispatcher = dispatcher();
        outcome = BUSY;
        answerMillis = 500;
        var unused = dispatcher.submit(Machine.QUEUE, new byte[1]);
        thread.pass(Duration.ofMillis(600));
        assertThat(askedOthers).isTrue();

        askedOthers = false;
        thread.pass(Duration.ofSeconds(5));
        assertThat(askedOthers).isFalse();
    }

    @Test
    void thePauseGrowsWhileTheClusterIsBusyAndIsShortAgainAfterwards() {
        Dispatcher dispatcher = dispatcher();
        for (int overload = 0; overload < 2; overload++) {
            outcome = BUSY;
            attempts = 0;
            CompletableFuture<Answer> pushed = dispatcher.submit(Machine.QUEUE, new byte[1]);
            thread.pass(Duration.ofMillis(100));
            assertThat(attempts).isEqualTo(4);
            thread.pass(Duration.ofSeconds(10));
            assertThat(attempts).isLessThan(30);

            outcome = APPLIED;
            thread.pass(Duration.ofMillis(600));
            assertApplied(pushed);
        }
    }

    @ParameterizedTest
    @CsvSource({"1000, 28", "500, 58"})
    void aBurstThatFitsItsTimeoutIsExecutedWhole(int millis, int windows) {
        Dispatcher dispatcher = dispatcher();
        answerMillis = millis;
        List<CompletableFuture<Answer>> answers = submit(dispatcher, windows * ClientOptions.MAX_OUTSTANDING);

        thread.pass(Duration.ofSeconds(31));

        assertThat(answers.stream().map(answer -> answer.join().outcome()).distinct())
                .containsExactly(APPLIED);
    }

    @Test
    void aBurstThatBeginsSlowlyIsExecutedWhole() {
        Dispatcher dispatcher = dispatcher();
        answerMillis = 4_000;
        List<CompletableFuture<Answer>> answers = submit(dispatcher, 5_000);
        thread.pass(Duration.ofSeconds(21));
        answerMillis = 1;
        thread.pass(Duration.ofSeconds(10));
        answers.forEach(answer -> assertApplied(answer));
    }

    @Test
    void atFourTimesTheCapacityTheRateStaysAndNoOutcomeIsUnknown() {
        Dispatcher dispatcher = dispatcher();
        answerMillis = 1_000;
        int capacity = ClientOptions.MAX_OUTSTANDING;
        int seconds = 90;
        List<Outcome> outcomes = new ArrayList<>();
        for (int quarter = 0; quarter < 4 * seconds; quarter++) {
            for (int i = 0; i < capacity; i++) {
                var unused = dispatcher
                        .submit(Machine.QUEUE, new byte[1])
                        .thenAccept(answer -> outcomes.add(answer.outcome()));
            }
            thread.pass(Duration.ofMillis(250));
        }

        assertThat(outcomes.stream()
                        .filter(each -> !(each instanceof Outcome.Rejected))
                        .count())
                .isGreaterThan((seconds - 3L) * capacity);
        assertThat(outcomes.stream().filter(Outcome.Unknown.class::isInstance).count())
                .isZero();
        assertThat(outcomes.stream().filter(Outcome.Rejected.class::isInstance).distinct())
                .singleElement()
                .hasFieldOrPropertyWithValue("reason", Reason.BUSY);
    }

    @Test
    void aBacklogFromALongPauseIsExecutedWhole() {
        Dispatcher dispatcher = dispatcher();
        outcome = BUSY;
        List<CompletableFuture<Answer>> answers = submit(dispatcher, 5_000);
        thread.pass(Duration.ofSeconds(27));
        outcome = APPLIED;
        thread.pass(Duration.ofSeconds(4));
        answers.forEach(answer -> assertApplied(answer));
    }

    @Test
    void afterBusyFewCommandsAreOutstandingAndThenMoreAgain() {
        Dispatcher dispatcher = dispatcher();
        List<CompletableFuture<Answer>> answers = submit(dispatcher, 10_000);
        thread.pass(Duration.ofMillis(3));
        outcome = BUSY;
        thread.pass(Duration.ofMillis(1));
        outcome = APPLIED;
        answerMillis = 100;
        thread.pass(Duration.ofMillis(150));
        assertThat(dispatcher.session().outstanding()).hasSizeBetween(8, 40);
        thread.pass(Duration.ofSeconds(2));
        assertThat(dispatcher.session().outstanding()).hasSize(ClientOptions.MAX_OUTSTANDING);
        thread.pass(Duration.ofSeconds(10));
        answers.forEach(answer -> assertApplied(answer));
    }

    private static List<CompletableFuture<Answer>> submit(Dispatcher dispatcher, int count) {
        return Stream.generate(() -> dispatcher.submit(Machine.QUEUE, new byte[1]))
                .limit(count)
                .toList();
    }

    @Test
    void aClientReturnsToALeaderThatTurnedItAwayForAWhile() throws IOException {
        FakeNode leader = opening(new FakeNode(Optional.empty(), (count, request) -> Optional.of(APPLIED)));
        FakeNode follower =
                opening(new FakeNode(Optional.of(leader.address()), (count, request) -> Optional.of(APPLIED)));
        follower.beNode(new NodeId("n2"));
        FtqClient client = connect(ClientOptions.of(List.of(leader.address(), follower.address()))
                .withAttemptTimeout(Duration.ofSeconds(1)));
        pushUntil(client, () -> !leader.received().isEmpty());

        AtomicInteger hellos = new AtomicInteger();
        leader.override(frame -> {
            hellos.addAndGet(frame instanceof ClientFrame.Hello ? 1 : 0);
            return Optional.of(new NodeFrame.Goodbye(Reason.BUSY, "later"));
        });
        pushUntil(client, () -> hellos.get() > 0);
        int before = leader.received().size();
        leader.override(frame -> Optional.empty());

        pushUntil(client, () -> leader.received().size() > before);
    }

    private static void pushUntil(FtqClient client, BooleanSupplier done) {
        Awaitility.await().until(() -> {
            assertApplied(push(client, 1));
            return done.getAsBoolean();
        });
    }

    private Dispatcher dispatcher() {
        return new Dispatcher(ClientOptions.of(List.of(NODE)), clock, thread, (options, on, events) -> new Route() {
            @Override
            public void send(ClientFrame frame) {
                attempts++;
                thread.schedule(answerMillis, () -> {
                    events.answered(((ClientFrame.Submit) frame).correlation(), outcome);
                    events.burstEnded();
                });
            }

            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public NodeAddress address() {
                return NODE;
            }

            @Override
            public void seekNewerLeader(boolean silent) {
                askedOthers |= silent;
            }

            @Override
            public void open() {}

            @Override
            public void flush() {}

            @Override
            public void leave(String why) {}

            @Override
            public void close() {}
        });
    }
}
