package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.internal.wire.datagram.Datagram;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.Phase;
import org.ftqueue.internal.wire.datagram.RefusalReason;
import org.ftqueue.internal.wire.datagram.ReplyAddress;
import org.ftqueue.internal.wire.datagram.ReplyList;
import org.ftqueue.internal.wire.datagram.RequestList;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.OrderedEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a member answers to a client, on real sockets. */
@Timeout(Waits.TEST_SECONDS)
class LoopbackClientTest {
    private static final long CLIENT = 4711;
    private static final byte[] OPEN = RequestList.encode(List.of(Envelope.open()));

    private LoopbackGroup group;
    private RawClient client;

    private void connect(LoopbackGroup members) throws IOException {
        group = members;
        client = new RawClient(group.addresses());
    }

    @AfterEach
    void close() {
        client.close();
        group.close();
    }

    @Test
    void aFrameIsAnsweredOnceByTheMemberThatNumberedItAndAgainWhenAskedAgain() throws IOException {
        connect(LoopbackGroup.running(3));
        client.greet();
        client.sendToAll(RawClient.data(CLIENT, 1, OPEN));
        Datagram first = client.receive();
        Packet.Reply reply = (Packet.Reply) first.packet();
        assertThat(reply.frame()).isEqualTo(new FrameId(CLIENT, 1));
        assertThat(first.header().sender()).isEqualTo((int) (reply.number() % 3));
        assertThat(ReplyList.decode(reply.bytes())).hasSize(1).first().isInstanceOf(Outcome.Applied.class);
        group.awaitAgreement();
        // Everybody hears it again, and one answers, with the same.
        client.sendToAll(RawClient.data(CLIENT, 1, OPEN));
        Datagram second = client.receive();
        assertThat(second.header().sender()).isEqualTo(first.header().sender());
        assertThat(((Packet.Reply) second.packet()).bytes()).isEqualTo(reply.bytes());
        assertThat(group.member(0).report().process().sessions()).isEqualTo(1);
        assertThat(group.member(first.header().sender()).report().process().replyBytes())
                .isEqualTo(reply.bytes().length);
        // Once it is acknowledged, it is not kept.
        client.sendToAll(new Packet.Data(new FrameId(CLIENT, 2), 1, 0, ReplyAddress.NONE, OPEN));
        Packet.Reply other;
        do {
            // If the first frame was late at a member, there is one more answer to it.
            other = client.receive(Packet.Reply.class);
        } while (other.frame().sequence() == 1);
        assertThat(other.frame().sequence()).isEqualTo(2);
        group.awaitAgreement();
        assertThat(group.members().stream()
                        .mapToLong(member -> member.report().process().replyBytes())
                        .sum())
                .isEqualTo(other.bytes().length);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void oneMemberIsEnoughToHearIt(int member) throws IOException {
        connect(LoopbackGroup.running(3));
        client.greet();
        client.send(member, RawClient.data(CLIENT, 1, OPEN));
        assertThat(client.receive(Packet.Reply.class).frame()).isEqualTo(new FrameId(CLIENT, 1));
    }

    @Test
    void aLongAnswerComesInParts() throws IOException {
        connect(LoopbackGroup.running(1));
        new LoopbackSession(group.member(0)).push("x".repeat(900)).join();
        client.greet();
        Envelope top = LoopbackSession.topQuery();
        client.send(0, RawClient.data(CLIENT, 1, RequestList.encode(List.of(top, top, top))));
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        int parts = 1;
        for (int part = 0; part < parts; part++) {
            Packet.Reply reply = client.receive(Packet.Reply.class);
            assertThat(reply.part()).isEqualTo(part);
            whole.writeBytes(reply.bytes());
            parts = reply.parts();
        }
        assertThat(parts).isGreaterThan(1);
        assertThat(ReplyList.decode(whole.toByteArray()))
                .hasSize(3)
                .allSatisfy(outcome ->
                        assertThat(((Outcome.Applied) outcome).reply()).hasSizeGreaterThanOrEqualTo(900));
    }

    @Test
    void aMemberAnswersFromWhatItHasDelivered() throws IOException {
        connect(LoopbackGroup.running(1));
        new LoopbackSession(group.member(0)).push("item").join();
        client.greet();
        client.send(
                0,
                new Packet.LocalRead(
                        77, Machine.QUEUE, false, LoopbackSession.sizeQuery().command()));
        Packet.LocalAnswer answer = client.receive(Packet.LocalAnswer.class);
        assertThat(answer.correlation()).isEqualTo(77);
        Outcome.Applied size =
                (Outcome.Applied) ReplyList.decode(answer.bytes()).get(0);
        assertThat(QueueReplies.decodeNumber(size.reply())).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyAClientThatAsksGetsDetails(boolean asks) throws IOException {
        connect(LoopbackGroup.running(1));
        client.greet();
        QueueRef missing = QueueRef.of(Label.of("missing"));
        byte[] size = QueueOps.encode(new QueueCommand.Query.Size(missing));
        RequestList.Builder frame = new RequestList.Builder(1_000);
        frame.add(Envelope.read(Machine.QUEUE, size));

        client.send(0, RawClient.data(CLIENT, 1, asks ? frame.finishWantingDetails() : frame.finish()));
        byte[] ordered = client.receive(Packet.Reply.class).bytes();
        client.send(0, new Packet.LocalRead(77, Machine.QUEUE, asks, size));
        byte[] local = client.receive(Packet.LocalAnswer.class).bytes();

        for (byte[] reply : List.of(ordered, local)) {
            assertThat(((Outcome.Rejected) ReplyList.decode(reply).get(0)).details())
                    .isEqualTo(asks ? List.of(new RejectionDetail.MissingQueue(missing)) : List.of());
        }
    }

    @Test
    void aMemberThatHasMissedOneDeliveryReportsOtherDigests() throws IOException {
        connect(LoopbackGroup.running(3));
        LoopbackSession session = new LoopbackSession(group.member(0));
        session.push("a").join();
        assertThat(digests()).hasSize(1);
        assertThat(digestOf(1, 1_000)).as("of a number that is not delivered").isEmpty();

        // Member 2 gets the first push a second time, in place of the next one.
        AtomicReference<OrderedEntry> first = new AtomicReference<>();
        group.member(2).distortion = entry -> {
            first.compareAndSet(null, entry);
            return new OrderedEntry(
                    entry.index(),
                    entry.stampNanos(),
                    first.get().envelopes(),
                    first.get().crc());
        };
        session.push("b").join();
        session.push("c").join();
        group.awaitAgreement();
        group.member(2).distortion = UnaryOperator.identity();
        assertThat(digests()).hasSize(2);
    }

    /** Returns the different digests that the three members report for one number. */
    private List<String> digests() throws IOException {
        long number = ((Outcome.Applied)
                        group.member(0).submit(Envelope.digest()).join())
                .position()
                .index();
        List<String> digests = new ArrayList<>();
        for (int member = 0; member < 3; member++) {
            LoopbackMember asked = group.member(member);
            LoopbackGroup.soon().until(() -> asked.digestAt(number).isPresent());
            Digest digest = digestOf(member, number).orElseThrow();
            digests.add(digest.chainHex() + digest.contentHex());
        }
        return digests.stream().distinct().toList();
    }

    private Optional<Digest> digestOf(int member, long number) throws IOException {
        client.send(member, new Packet.DigestQuery(78, number));
        return client.receive(Packet.DigestReport.class).digest();
    }

    @Test
    void whatNoMachineHereUnderstandsIsRefusedByEveryMember() throws IOException {
        byte[] chat = RequestList.encode(List.of(Envelope.read(Machine.CHAT, new byte[] {1})));
        byte[] founding = RequestList.encode(List.of(Envelope.found(new byte[] {1})));
        connect(LoopbackGroup.running(3));
        client.greet();
        assertRefused(new byte[] {9, 9, 9}, "requests");
        assertRefused(chat, "a sequencer group has queues only; chat and access control need a Raft cluster");
        assertRefused(founding, "a group is founded by its members only");
        client.sendToAll(RawClient.data(CLIENT, 1, OPEN));
        assertThat(client.receive(Packet.Reply.class).frame()).isEqualTo(new FrameId(CLIENT, 1));
    }

    private void assertRefused(byte[] payload, String hint) throws IOException {
        client.sendToAll(RawClient.data(CLIENT, 1, payload));
        for (int member = 0; member < 3; member++) {
            Packet.Refusal refusal = client.receive(Packet.Refusal.class);
            assertThat(refusal.why()).isEqualTo(RefusalReason.MALFORMED);
            assertThat(refusal.hint()).contains(hint);
        }
    }

    @Test
    void aGroupThatWaitsSaysForWhom() throws IOException {
        connect(new LoopbackGroup(2));
        group.member(0).start();
        Packet.Welcome welcome = client.greet();
        assertThat(welcome.phase()).isEqualTo(Phase.JOINING);
        assertThat(welcome.hint()).isEqualTo("waiting for member 1 of 0..1");
        assertThat(welcome.members()).hasSize(2);
        client.send(0, RawClient.data(CLIENT, 1, OPEN));
        Packet.Refusal refusal = client.receive(Packet.Refusal.class);
        assertThat(refusal.why()).isEqualTo(RefusalReason.JOINING);
        assertThat(refusal.hint()).isEqualTo("the group is waiting for member 1 of 0..1");
        group.member(1).start();
        group.awaitRunning();
        assertThat(client.greet().phase()).isEqualTo(Phase.RUNNING);
        assertThat(client.epoch()).isNotZero();
    }

    @Test
    void aFrameOfAnotherLifeOfTheGroupIsRefused() throws IOException {
        connect(LoopbackGroup.running(1));
        client.greet();
        Header before = new Header(Header.groupOf("test"), client.epoch() + (1 << 16), Header.CLIENT, 0);
        client.send(0, before, RawClient.data(CLIENT, 1, OPEN));
        assertThat(client.receive(Packet.Refusal.class).why()).isEqualTo(RefusalReason.OTHER_EPOCH);
    }

    @Test
    void aMemberTellsHowItIs() throws IOException {
        connect(LoopbackGroup.running(3));
        client.send(1, new Packet.StatusQuery(5));
        Packet.StatusReport report = client.receive(Packet.StatusReport.class);
        assertThat(report.correlation()).isEqualTo(5);
        assertThat(report.report().members()).isEqualTo(3);
        assertThat(report.report().process().datagramsReceived()).isPositive();
        assertThat(report.report().process().receiveBufferBytes()).isPositive();
    }
}
