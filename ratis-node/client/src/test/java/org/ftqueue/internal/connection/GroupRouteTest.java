package org.ftqueue.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ftqueue.FreePorts;
import org.ftqueue.Slow;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.UserName;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientFixture;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FakeGroup;
import org.ftqueue.client.FakeGroup.Said;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.Phase;
import org.ftqueue.internal.wire.datagram.RequestList;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a client over datagrams does with every kind of answer, and with none. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class GroupRouteTest extends ClientFixture {
    private static final Duration PATIENCE = Duration.ofSeconds(40);
    private static final Duration IMPATIENCE = Duration.ofMillis(3_000);

    @Test
    void theMembersAreLearnedFromOneAndEachGetsEveryFrame() throws Exception {
        FakeGroup group = group((number, frame) -> Said.REPLIED);

        Answer answer = assertApplied(push(client(group), 1));
        assertThat(answer.request()).hasValueSatisfying(id -> {
            assertThat(id.session().opened().index()).isEqualTo(1);
            assertThat(id.number()).isEqualTo(1);
        });
        assertThat(group.received()).extracting(Packet.Data::id).hasSizeGreaterThanOrEqualTo(4);
    }

    @Test
    void manyRequestsAtOnceShareDatagramsAndKeepTheirOrder() throws Exception {
        List<Long> numbers = new ArrayList<>();
        FakeGroup group = group((number, frame) -> {
            RequestList.decode(frame.payload()).forEach(envelope -> numbers.add(envelope.number()));
            return Said.REPLIED;
        });
        FtqClient client = client(group);

        pushMany(client, 1_000).forEach(ClientFixture::assertApplied);

        numbers.removeIf(number -> number == 0);
        assertThat(numbers).hasSize(1_000).doesNotHaveDuplicates();
        assertThat(group.received().stream().map(Packet.Data::id).distinct().count())
                .isLessThan(500);
    }

    /** One test, so that all wait for their deadlines at the same time. */
    @Test
    void atTheDeadlineTheClientSaysWhyThereIsNoAnswer() throws Exception {
        FakeGroup silent = group((number, frame) -> isOpen(frame) ? Said.REPLIED : Said.NOTHING);
        FakeGroup busy = group((number, frame) -> isOpen(frame) ? Said.REPLIED : Said.BUSY);
        FakeGroup joining = group((number, frame) -> Said.REPLIED);
        joining.becomes(Phase.JOINING);
        FakeGroup one = group((number, frame) -> Said.NOTHING);
        FakeGroup other = group((number, frame) -> Said.NOTHING);
        other.restart();
        NodeAddress nobody = NodeAddress.parse("udp://127.0.0.1:" + FreePorts.take());

        CompletableFuture<Answer> toSilent = impatientPush(silent.address());
        CompletableFuture<Answer> toBusy = impatientPush(busy.address());
        // An attempt that is in flight at the deadline has an unknown outcome. Attempts are 500 ms apart, so it spares
        // one of the two.
        CompletableFuture<Answer> toBusyLonger =
                push(connect(ClientOptions.of(List.of(busy.address())).withDeadline(IMPATIENCE.plusMillis(250))), 1);
        CompletableFuture<Answer> toJoining = impatientPush(joining.address());
        CompletableFuture<Answer> toTwoGroups = impatientPush(one.address(), other.address());
        CompletableFuture<Answer> toNobody = impatientPush(nobody);

        assertThat(assertUnknown(toSilent).request()).isPresent();
        assertThat(silent.received()).extracting(Packet.Data::attempt).contains(0, 1, 2);
        assertThat(List.of(answer(toBusy).outcome(), answer(toBusyLonger).outcome()))
                .allMatch(outcome -> outcome.toString().endsWith("BUSY: busy"))
                .hasAtLeastOneElementOfType(Outcome.Rejected.class);
        assertThat(assertRejected(toJoining).reason()).isEqualTo(Reason.NO_LEADER);
        assertThat(assertRejected(toJoining).hint()).isEqualTo("the group waits for member 2 of 0..2");
        assertThat(joining.received()).isEmpty();
        assertThat(assertRejected(toTwoGroups).hint())
                .startsWith("the addresses belong to two groups, ")
                .endsWith(": name members of one only");
        assertThat(assertRejected(toNobody).reason()).isEqualTo(Reason.NO_LEADER);
        assertThat(assertRejected(toNobody).hint()).contains("no member answered in time", nobody.toString());
    }

    @Test
    void theClientGoesOnAsSoonAsTheGroupIsComplete() throws Exception {
        FakeGroup group = group((number, frame) -> Said.REPLIED);
        group.becomes(Phase.JOINING);
        CompletableFuture<Answer> push = push(client(group), 1);
        group.becomes(Phase.RUNNING);

        assertApplied(push);
    }

    @Test
    void aBusyGroupIsAskedUntilItTakesTheRequests() throws Exception {
        FakeGroup group = group((number, frame) -> isOpen(frame) || frame.attempt() > 1 ? Said.REPLIED : Said.BUSY);
        FtqClient client = client(group);

        pushMany(client, 100).forEach(ClientFixture::assertApplied);
    }

    @Test
    void aRestartedGroupMakesUnknownWhatWasSentAndABeginningOfWhatComes() throws Exception {
        AtomicBoolean mute = new AtomicBoolean(true);
        FakeGroup group = group((number, frame) -> isOpen(frame) || !mute.get() ? Said.REPLIED : Said.NOTHING);
        FtqClient client = client(group);
        client.session().get(Waits.SECONDS, TimeUnit.SECONDS);
        CompletableFuture<Answer> sent = push(client, 1);
        while (group.received().size() < 5) {
            Thread.onSpinWait();
        }
        mute.set(false);
        group.restart();

        assertThat(answer(sent).outcome()).isInstanceOfSatisfying(Outcome.Unknown.class, unknown -> {
            assertThat(unknown.cause()).contains("restarted");
        });
        assertThat(answer(sent).request())
                .as("a session of this life may bear the same name")
                .isEmpty();
        assertThat(assertApplied(push(client, 2)).request().orElseThrow().number())
                .isEqualTo(1);
    }

    @Test
    void anItemThatFitsNoFrameIsTooLargeAndCostsNoNumber() throws Exception {
        FakeGroup group = group((number, frame) -> Said.REPLIED);
        FtqClient client = client(group);

        Outcome.Rejected tooLarge =
                assertRejected(client.submit(new QueueCommand.Push(QUEUE, List.of(new byte[59_000]))));
        Answer next = answer(push(client, 1));

        assertThat(tooLarge.reason()).isEqualTo(Reason.TOO_LARGE);
        assertThat(tooLarge.hint()).contains("at most 59000");
        assertThat(next.request().orElseThrow().number()).isEqualTo(1);
    }

    @Test
    void aStaleReadIsAnsweredByOneMember() throws Exception {
        FakeGroup group = group((number, frame) -> Said.NOTHING);
        QueueCommand.Query query = new QueueCommand.Query.Size(QUEUE);

        Answer answer = answer(client(group).staleRead(query));

        assertThat(((Outcome.Applied) answer.outcome()).reply()).isEqualTo(QueueOps.encode(query));
        assertThat(group.received()).isEmpty();
    }

    @Test
    void chatIsRefusedWithoutAskingTheGroup() throws Exception {
        FakeGroup group = group((number, frame) -> Said.NOTHING);

        Outcome.Rejected rejected = assertRejected(client(group)
                .read(new ChatCommand.Query.Account(UserName.parse("anna").key())));

        assertThat(rejected.hint()).contains("orders queues only");
        assertThat(group.received()).isEmpty();
    }

    private FakeGroup group(FakeGroup.Script script) throws IOException {
        return opening(new FakeGroup(3, script));
    }

    private FtqClient client(FakeGroup group) {
        return connect(ClientOptions.of(List.of(group.address())).withDeadline(PATIENCE));
    }

    private CompletableFuture<Answer> impatientPush(NodeAddress... members) {
        return push(connect(ClientOptions.of(List.of(members)).withDeadline(IMPATIENCE)), 1);
    }

    private static boolean isOpen(Packet.Data frame) {
        return RequestList.decode(frame.payload()).stream().allMatch(envelope -> envelope.number() == 0);
    }
}
