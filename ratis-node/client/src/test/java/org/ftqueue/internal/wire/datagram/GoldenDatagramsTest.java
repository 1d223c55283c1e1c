package org.ftqueue.internal.wire.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.StatusCodec;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Another implementation of {@code docs/labs/datagrams.md} wrote these bytes; this one reads and writes the same. */
class GoldenDatagramsTest {
    private static final int GROUP = Header.groupOf("demo");
    private static final long EPOCH = 0x1122334455667788L;
    private static final long CLIENT = 0x0102030405060708L;
    private static final long FIRST = 0xA0A0A0A0A0A0A0A0L;
    private static final long SECOND = 0xB1B1B1B1B1B1B1B1L;
    private static final long THIRD = 0xC2C2C2C2C2C2C2C2L;
    private static final List<String> ADDRESSES = List.of("127.0.0.1:9000", "127.0.0.1:9001", "127.0.0.1:9002");
    private static final SessionId SESSION = new SessionId(new Position(2, 0));

    private static final QueueCommand.Pop POP = new QueueCommand.Pop(QueueRef.of(9), 1, false);
    private static final byte[] SIZE = QueueOps.encode(new QueueCommand.Query.Size(QueueRef.of(1)));

    private static final Map<String, Datagram> DATAGRAMS = new TreeMap<>();

    static {
        joining();
        conversation();
        repair();
        watching();
        changing();
    }

    private static void joining() {
        long configuration = 0x0F1E2D3C4B5A6978L;
        put(
                "hello",
                new Header(GROUP, 0, 0, 0),
                new Packet.Hello("demo", 3, configuration, FIRST, List.of(FIRST, SECOND, 0L)));
        put(
                "refused",
                member(1, 57),
                new Packet.Refused(THIRD, JoinRefusal.RESTARTED, "member 2 was running here before"));
        put("client-hello", stranger(), new Packet.ClientHello());
        put("welcome", member(0, 1), new Packet.Welcome("demo", Phase.RUNNING, 1400, ADDRESSES, ""));
        put(
                "welcome-joining",
                new Header(GROUP, 0, 0, 1),
                new Packet.Welcome("demo", Phase.JOINING, 1400, ADDRESSES, "the group waits for member 2 of 0..2"));
    }

    private static void conversation() {
        put("data-open", client(), data(1, 0, 0, ReplyAddress.NONE, Envelope.open()));
        put(
                "data-part",
                client(),
                new Packet.DataPart(
                        0x0A0B0C0D, 2, 3, new Packet.Data(frame(2), 1, 0, ReplyAddress.NONE, ascii("abc"))));
        put("order", member(2, 2), new Packet.Order(2, 1_000_000_000, List.of(frame(1))));
        put("reply-opened", member(2, 3), reply(1, 2, applied(2, 0, new byte[0])));
        Envelope create = command(1, 0, new QueueCommand.Create(Label.of("jobs")));
        put("data-commands", client(), data(2, 1, 0, ReplyAddress.NONE, create, command(2, 1, POP)));
        Outcome noSuchQueue = Outcome.rejected(new Position(3, 1), Reason.NO_SUCH_QUEUE, "there is no queue with id 9");
        put(
                "reply-commands",
                member(0, 4),
                reply(2, 3, applied(3, 0, new byte[] {0, 0, 0, 0, 0, 0, 0, 1}), noSuchQueue));
        put("reply-part", member(0, 4), new Packet.Reply(frame(2), 3, 1, 3, ascii("abc")));
        put("refusal", member(1, 3), new Packet.Refusal(frame(2), 4, RefusalReason.BUSY, "8192 frames are waiting"));
    }

    private static void repair() {
        ReplyAddress address = new ReplyAddress(0, 0x0000FFFF_C0000207L, 40_000);
        put("data-forwarded", member(1, 3), data(2, 1, 2, address, Envelope.read(Machine.QUEUE, SIZE)));
        put(
                "nack",
                member(1, 5),
                new Packet.Nack(List.of(new Packet.Range(7, 3), new Packet.Range(12, 1)), List.of(frame(3))));
        put("status", member(1, 5), new Packet.Status(7, 13, 1));
        put("probe", member(1, 9), new Packet.Probe(9));
    }

    private static void watching() {
        MemberReport report = new MemberReport(
                "demo",
                "0.1.0",
                Phase.RUNNING,
                3,
                SECOND,
                new MemberReport.ProtocolFigures(12, 14, 15, 10, 2, 4, 3, 5, 6, 7, 8),
                new MemberReport.ProcessFigures(4711, 60_000, 1000, 2000, 425_984, 30, 90, 512, 2, 1, 9),
                Map.of(Drop.WRONG_EPOCH, 1L, Drop.WRONG_CRC, 3L),
                List.of(new MemberReport.Silent(2, 1500)),
                "member 2 is silent");
        put("status-query", stranger(), new Packet.StatusQuery(77));
        put("status-report", member(1, 12), new Packet.StatusReport(77, report));
        put("local-read", client(), new Packet.LocalRead(78, Machine.QUEUE, false, SIZE));
        Outcome noSuchQueue =
                Outcome.rejected(new Position(11, 0), Reason.NO_SUCH_QUEUE, "there is no queue with id 1");
        put("local-answer", member(1, 12), localAnswer(78, noSuchQueue));
        put("local-answer-unknown", member(1, 12), localAnswer(79, new Outcome.Unknown("stopping")));
        Digest digest = StatusCodec.decodeDigest(Golden.bytes("reply-digest"));
        put("digest-query", stranger(), new Packet.DigestQuery(82, 9));
        put("digest-report", member(1, 12), new Packet.DigestReport(82, Optional.of(digest)));
        put("digest-report-none", member(1, 7), new Packet.DigestReport(82, Optional.empty()));
    }

    private static void changing() {
        ReplyAddress address = new ReplyAddress(0, 0x0000FFFF_7F000001L, 9_003);
        put("join-query", stranger(), new Packet.JoinQuery(80, 3, address));
        put("join-offer", member(1, 57), new Packet.JoinOffer(80, "demo", 1400, false));
        put("state-query", member(3, 0), new Packet.StateQuery(THIRD, address, 9, 0b101));
        put("state-part", member(1, 57), new Packet.StatePart(THIRD, 9, new byte[] {2, 0, 0, 0, 0}));
        put("leave-query", stranger(), new Packet.LeaveQuery(81));
    }

    static Stream<String> names() {
        return DATAGRAMS.keySet().stream();
    }

    @Test
    void everyGoldenFileIsOneOfThese() {
        assertThat(names()).containsExactlyElementsOf(Golden.datagrams());
    }

    @ParameterizedTest
    @MethodSource("names")
    void aDatagramIsItsGoldenBytes(String name) {
        Datagram datagram = DATAGRAMS.get(name);
        byte[] golden = Golden.bytes(name);
        WireWriter out = new WireWriter();
        PacketCodec.encode(out, datagram.header(), datagram.packet());
        assertThat(out.toByteArray()).containsExactly(golden);
        assertThat(PacketCodec.decode(golden, 0, golden.length, GROUP))
                .usingRecursiveComparison()
                .withStrictTypeChecking()
                .isEqualTo(datagram);
    }

    @Test
    void whatIsInsideIsReadAgain() {
        Packet.Data data =
                (Packet.Data) DATAGRAMS.get("datagrams/data-commands").packet();
        assertThat(RequestList.decode(data.payload()))
                .usingRecursiveComparison()
                .isEqualTo(List.of(command(1, 0, new QueueCommand.Create(Label.of("jobs"))), command(2, 1, POP)));
        Packet.Reply reply =
                (Packet.Reply) DATAGRAMS.get("datagrams/reply-commands").packet();
        assertThat(ReplyList.decode(reply.bytes()))
                .hasSize(2)
                .last()
                .isEqualTo(new Outcome.Rejected(
                        Optional.of(new Position(3, 1)), Reason.NO_SUCH_QUEUE, "there is no queue with id 9"));
        Packet.LocalAnswer answer = (Packet.LocalAnswer)
                DATAGRAMS.get("datagrams/local-answer-unknown").packet();
        assertThat(ReplyList.decode(answer.bytes())).containsExactly(new Outcome.Unknown("stopping"));
    }

    private static void put(String name, Header header, Packet packet) {
        DATAGRAMS.put("datagrams/" + name, new Datagram(header, packet));
    }

    private static Header member(int id, long nextDelivered) {
        return new Header(GROUP, EPOCH, id, nextDelivered);
    }

    private static Header client() {
        return new Header(GROUP, EPOCH, Header.CLIENT, 0);
    }

    private static Header stranger() {
        return new Header(Header.ANY_GROUP, 0, Header.CLIENT, 0);
    }

    private static FrameId frame(long sequence) {
        return new FrameId(CLIENT, sequence);
    }

    private static Packet.Data data(long sequence, long through, int attempt, ReplyAddress to, Envelope... requests) {
        return new Packet.Data(frame(sequence), through, attempt, to, RequestList.encode(List.of(requests)));
    }

    private static Packet.Reply reply(long sequence, long number, Outcome... outcomes) {
        return new Packet.Reply(frame(sequence), number, 0, 1, ReplyList.encode(List.of(outcomes)));
    }

    private static Packet.LocalAnswer localAnswer(long correlation, Outcome outcome) {
        return new Packet.LocalAnswer(correlation, 0, 1, ReplyList.encode(List.of(outcome)));
    }

    private static Outcome applied(long number, int ordinal, byte[] reply) {
        return new Outcome.Applied(new Position(number, ordinal), reply);
    }

    private static Envelope command(long number, long through, QueueCommand command) {
        return Envelope.command(Machine.QUEUE, new RequestId(SESSION, number), through, QueueOps.encode(command));
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
