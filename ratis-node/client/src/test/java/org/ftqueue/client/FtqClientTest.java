package org.ftqueue.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.Slow;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a client does with every kind of answer, and with none. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class FtqClientTest extends ClientFixture {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Outcome UNKNOWN = new Outcome.Unknown("the leader lost its office");
    private static final Outcome BUSY = Outcome.rejected(Reason.BUSY, "busy");

    private static final Outcome NO_SPACE = Outcome.rejected(Reason.NO_SPACE, "3 MiB left");
    private static final RequestId FIRST = new RequestId(new SessionId(FakeNode.SESSION), 1);
    private static final FakeNode.Script APPLIES = (count, request) -> Optional.of(applied(request));
    private static final FakeNode.Script SILENT = (count, request) -> Optional.empty();

    @Test
    void sendsTheSameRequestAgainWhileItsOutcomeIsUnknown() throws Exception {
        FakeNode node = node((count, request) -> Optional.of(count < 4 ? UNKNOWN : applied(request)));

        Answer answer = assertApplied(push(client(node), 1));
        assertThat(answer.request()).contains(FIRST);
        assertThat(node.received()).hasSize(4).allSatisfy(request -> {
            assertThat(request.number()).isEqualTo(1);
            assertThat(request.command()).isEqualTo(node.received().get(0).command());
        });
    }

    @Test
    void bringsRequestsBackIntoTheirOrder() throws Exception {
        List<Long> executed = new ArrayList<>();
        // Turns a third of the arrivals away, and like the session table everything that comes too early. By chance:
        // turning away every third one meets the same request in each round if the rounds are multiples of three.
        Random chance = new Random(7);
        FakeNode node = node((count, request) -> {
            if (chance.nextInt(3) == 0) {
                return Optional.of(BUSY);
            }
            if (request.number() > executed.size() + 1) {
                return Optional.of(Outcome.rejected(position(request), Reason.OUT_OF_ORDER, "too early"));
            }
            if (request.number() == executed.size() + 1) {
                executed.add(request.number());
            }
            return Optional.of(applied(request));
        });
        FtqClient client = client(node);

        pushMany(client, 50).forEach(ClientFixture::assertApplied);
        assertThat(executed).hasSize(50).isSorted();
    }

    @Test
    void acknowledgesWhatItHasInOrder() throws Exception {
        FakeNode node = node(APPLIES);
        FtqClient client = client(node);

        for (int i = 1; i <= 3; i++) {
            answer(push(client, i));
        }

        assertThat(node.received()).extracting(Envelope::acknowledgedThrough).containsExactly(0L, 1L, 2L);
    }

    @Test
    void leavesASilentNodeAndAsksAnotherUnderTheSameName() throws Exception {
        FakeNode silent = node(SILENT);
        FakeNode other = node(APPLIES);
        ClientOptions options = options(List.of(silent.address(), other.address()))
                .withDeadline(PATIENCE)
                .withAttemptTimeout(Duration.ofSeconds(1));
        FtqClient client = connect(options);

        assertApplied(push(client, 1));

        assertThat(silent.received()).isNotEmpty();
        assertThat(other.received()).isNotEmpty().allSatisfy(request -> {
            assertThat(request.session()).isEqualTo(new SessionId(FakeNode.SESSION));
            assertThat(request.number()).isEqualTo(1);
        });
    }

    @Test
    void leavesANodeThatAcceptsTheConnectionAndSaysNothing() throws Exception {
        FakeNode other = node(APPLIES);
        // Nobody accepts, but the kernel does, as for a stopped process.
        ServerSocket stopped = opening(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        NodeAddress mute = new NodeAddress("127.0.0.1", stopped.getLocalPort());
        FtqClient client = connect(options(List.of(mute, other.address())).withDeadline(PATIENCE));

        assertApplied(push(client, 1));
    }

    @Test
    void movesToTheLeaderThatANodeNames() throws Exception {
        FakeNode leader = node(APPLIES);
        FakeNode follower = opening(new FakeNode(Optional.of(leader.address()), APPLIES));
        FtqClient client = client(follower);

        for (int i = 1; leader.received().isEmpty(); i++) {
            assertApplied(push(client, i));
        }
    }

    @Test
    void sendsNothingToAFollowerIfTheLeadersAddressIsConfigured() throws Exception {
        FakeNode leader = node(APPLIES);
        FakeNode follower = opening(new FakeNode(Optional.of(leader.address()), SILENT));

        assertApplied(push(connect(options(List.of(follower.address(), leader.address()))), 1));

        assertThat(follower.received()).isEmpty();
        assertThat(leader.received()).hasSize(1);
    }

    @Test
    void aLeaderThatCouldNotBeReachedIsTriedAgainInTheNextTerm() throws Exception {
        NodeAddress away = FakeNode.freeAddress();
        FakeNode forwarding = opening(new FakeNode(Optional.of(away), APPLIES));
        FtqClient client = client(forwarding);
        assertApplied(push(client, 1));

        FakeNode back = opening(new FakeNode(away, Optional.empty(), Optional.empty(), APPLIES));
        forwarding.push(new NodeFrame.Leader(2, Optional.of(new NodeId("n2")), away.toString()));
        for (int i = 2; back.received().isEmpty(); i++) {
            assertApplied(push(client, i));
        }
    }

    @Test
    void goesBackToALeaderWhoseConnectionBroke() throws Exception {
        FakeNode leader = node(APPLIES);
        FakeNode follower = opening(new FakeNode(Optional.of(leader.address()), APPLIES));
        FtqClient client = connect(options(List.of(leader.address(), follower.address())));
        assertApplied(push(client, 1));

        leader.drop();
        for (int i = 2; leader.received().size() == 1; i++) {
            assertApplied(push(client, i));
        }
    }

    @Test
    void staysWithTheNodesThatItWasToldIfItIsToAskNoOther() throws Exception {
        FakeNode leader = node(APPLIES);
        FakeNode follower = opening(new FakeNode(Optional.of(leader.address()), APPLIES));
        FtqClient client = connect(options(List.of(follower.address())).withOnlyThese());

        assertApplied(push(client, 1));

        assertThat(follower.received()).hasSize(1);
        assertThat(leader.received()).isEmpty();
    }

    /** One test, so that all wait for their deadlines at the same time. */
    @Test
    void atTheDeadlineOnlyWhatWasNeverSentIsCertainNotToHaveHappened() throws Exception {
        FakeNode silent = node(SILENT);
        FakeNode unknownThenBusy = node((count, request) -> Optional.of(count == 1 ? UNKNOWN : BUSY));
        FakeNode unknownThenFull = node((count, request) -> Optional.of(count == 1 ? UNKNOWN : NO_SPACE));
        FakeNode gone = node(SILENT);
        gone.close();

        CompletableFuture<Answer> unanswered = push(impatient(silent), 1);
        CompletableFuture<Answer> busy = push(impatient(unknownThenBusy), 1);
        CompletableFuture<Answer> full = push(impatient(unknownThenFull), 1);
        CompletableFuture<Answer> neverSent = push(impatient(gone), 1);

        assertThat(assertUnknown(unanswered).request()).contains(FIRST);
        assertThat(assertUnknown(busy).request()).isPresent();
        assertUnknown(full);
        assertThat(assertRejected(neverSent).reason()).isEqualTo(Reason.NO_LEADER);
        assertThat(answer(neverSent).request()).isEmpty();
    }

    @Test
    void aClientOfOneClusterSendsNothingToANodeThatHasNoneYet() throws Exception {
        FakeNode unfounded = node(APPLIES);
        unfounded.belongTo(FakeNode.CLUSTER, Optional.empty());
        NodeAddress address = unfounded.address().inCluster(Optional.of(new UUID(1, 2)));

        Outcome.Rejected refusal = assertRejected(push(connect(options(List.of(address))), 1));
        assertThat(refusal.reason()).isEqualTo(Reason.NO_LEADER);
        assertThat(refusal.hint()).contains("does not know yet which cluster it belongs to");
        assertThat(unfounded.received()).isEmpty();
    }

    /** Like the session table and a leader without room, which refuses odd items before they use their number. */
    private static final class FullNode implements FakeNode.Script {
        private final List<Long> executed = new ArrayList<>();

        @Override
        public Optional<Outcome> apply(Integer count, Envelope request) {
            byte[] item = ((QueueCommand.Push) QueueOps.decodeCommand(request.command()))
                    .items()
                    .get(0);
            if (Item.asInt(item).orElseThrow() % 2 == 1) {
                return Optional.of(NO_SPACE);
            }
            if (request.number() != executed.size() + 1) {
                return Optional.of(Outcome.rejected(position(request), Reason.OUT_OF_ORDER, "too early"));
            }
            executed.add(request.number());
            return Optional.of(applied(request));
        }
    }

    @Test
    void whatFindsNoRoomIsRefusedAtOnceAndItsNumberIsGivenToTheNext() throws Exception {
        FullNode full = new FullNode();
        FtqClient client = client(node(full));

        List<CompletableFuture<Answer>> pushes = pushMany(client, 50);

        for (int item = 1; item <= 50; item++) {
            Answer answer = answer(pushes.get(item - 1));
            if (item % 2 == 1) {
                assertThat(answer).isEqualTo(new Answer(Optional.empty(), NO_SPACE));
            } else {
                assertThat(answer.outcome()).isInstanceOf(Outcome.Applied.class);
            }
        }
        assertThat(full.executed).hasSize(25);
    }

    /** The first attempt may have been executed, and only a leader with room could tell. */
    @Test
    void noRoomForASecondAttemptSaysNothingOfTheFirst() throws Exception {
        FtqClient client = client(node((count, request) -> Optional.of(NO_SPACE)));
        RequestId asked = new RequestId(new SessionId(FakeNode.SESSION), 7);

        Answer again = assertUnknown(client.ask(asked, new QueueCommand.Push(QUEUE, List.of(Item.of(1)))));

        assertThat(again.request()).contains(asked);
    }

    @Test
    void aRefusalBeforeTheLogSaysNothingOfALostAttempt() throws Exception {
        FtqClient client = client(node((count, request) -> Optional.of(
                count == 1
                        ? new Outcome.Unknown("the leader is gone")
                        : Outcome.rejected(Reason.ACCESS_DENIED, "the key was revoked"))));
        RequestId asked = new RequestId(new SessionId(FakeNode.SESSION), 7);

        Answer again = assertUnknown(client.ask(asked, new QueueCommand.Push(QUEUE, List.of(Item.of(1)))));

        assertThat(again.request()).contains(asked);
    }

    private FakeNode node(FakeNode.Script script) throws IOException {
        return opening(new FakeNode(Optional.empty(), script));
    }

    /** A client that tries on for as long as a test may take. */
    private FtqClient client(FakeNode node) {
        return connect(options(List.of(node.address())).withDeadline(PATIENCE).withAttemptTimeout(PATIENCE));
    }

    /** A client whose deadline is what the test waits for. */
    private FtqClient impatient(FakeNode node) {
        return connect(options(List.of(node.address())));
    }

    private static ClientOptions options(List<NodeAddress> nodes) {
        return ClientOptions.of(nodes)
                .withDeadline(Duration.ofMillis(1_500))
                .withAttemptTimeout(Duration.ofMillis(300));
    }

    private static Outcome applied(Envelope request) {
        return new Outcome.Applied(position(request), QueueReplies.number(1));
    }

    private static Position position(Envelope request) {
        return new Position(100 + request.number(), 0);
    }
}
