package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.Machine;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.datagram.Datagram;
import org.ftqueue.internal.wire.datagram.Decoded;
import org.ftqueue.internal.wire.datagram.Drop;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.JoinRefusal;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.PacketCodec;
import org.ftqueue.internal.wire.datagram.PacketType;
import org.ftqueue.internal.wire.datagram.RandomDatagrams;
import org.ftqueue.internal.wire.datagram.RefusalReason;
import org.ftqueue.internal.wire.datagram.ReplyAddress;
import org.ftqueue.lab.sequencer.config.GroupConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Slow
class PacketCodecTest {
    private static final int GROUP = Header.groupOf("demo");
    private static final Header CLIENT = new Header(GROUP, 1, Header.CLIENT, 0);
    private static final Header MEMBER = new Header(GROUP, 1, 2, 3);
    private static final FrameId FRAME = new FrameId(7, 2);
    private static final byte[] EMPTY = new byte[0];
    private static final long SEED = Tier.seedOr(20_261_121);

    @ParameterizedTest
    @EnumSource
    void whatWasWrittenIsRead(PacketType type) {
        RandomDatagrams random = new RandomDatagrams(new Random(SEED), GROUP);
        WireWriter out = new WireWriter();
        for (int round = 0; round < 300; round++) {
            out.truncate(0);
            int offset = round % 3;
            out.raw(new byte[offset]);
            Datagram datagram = random.next(type);
            PacketCodec.encode(out, datagram.header(), datagram.packet());
            Decoded read = PacketCodec.decode(out.array(), offset, out.length() - offset, GROUP);
            // Field by field takes long, and is needed only where a packet holds an array.
            if (!read.equals(datagram)) {
                assertThat(read)
                        .as("seed %s round %s", SEED, round)
                        .usingRecursiveComparison()
                        .withStrictTypeChecking()
                        .isEqualTo(datagram);
            }
        }
    }

    @Test
    void everyPacketHasItsTypeAndEveryCodeOne() {
        Stream<Class<?>> packets = Stream.of(Packet.class.getPermittedSubclasses())
                .flatMap(packet -> packet.isSealed() ? Stream.of(packet.getPermittedSubclasses()) : Stream.of(packet));
        assertThat(Stream.of(PacketType.values()).map(PacketType::packet))
                .containsExactlyInAnyOrderElementsOf(
                        packets.<Class<? extends Packet>>map(packet -> packet.asSubclass(Packet.class))
                                .toList());
        for (PacketType type : PacketType.values()) {
            assertThat(PacketType.ofCode(type.code())).isEqualTo(type);
        }
        assertThat(PacketType.ofCode(0)).isNull();
        assertThat(PacketType.ofCode(PacketType.values().length + 1)).isNull();
    }

    @Test
    void aDatagramIsAsLongAsItsOverheadAndWhatItCarries() {
        byte[] payload = new byte[100];
        assertThat(encode(CLIENT, new Packet.ClientHello())).hasSize(PacketCodec.OVERHEAD_BYTES);
        assertThat(encode(CLIENT, new Packet.Data(FRAME, 0, 0, ReplyAddress.NONE, payload)))
                .hasSize(PacketCodec.DATA_OVERHEAD_BYTES + 100);
        assertThat(encode(MEMBER, new Packet.Reply(FRAME, 1, 0, 1, payload)))
                .hasSize(PacketCodec.REPLY_OVERHEAD_BYTES + 100);
        assertThat(encode(MEMBER, new Packet.LocalAnswer(1, 0, 1, payload)))
                .hasSize(PacketCodec.LOCAL_ANSWER_OVERHEAD_BYTES + 100);
        assertThat(encode(CLIENT, new Packet.LocalRead(1, Machine.QUEUE, false, payload)))
                .hasSize(PacketCodec.LOCAL_READ_OVERHEAD_BYTES + 100);
        assertThat(encode(MEMBER, new Packet.Order(1, 1, List.of(FRAME, FRAME))))
                .hasSize(PacketCodec.ORDER_OVERHEAD_BYTES + 2 * PacketCodec.FRAME_ID_BYTES);
        assertThat(encode(MEMBER, new Packet.Nack(List.of(new Packet.Range(1, 1)), List.of(FRAME))))
                .hasSize(PacketCodec.NACK_OVERHEAD_BYTES + PacketCodec.RANGE_BYTES + PacketCodec.FRAME_ID_BYTES);
    }

    @Test
    void aFullOrderOfTheShippedSettingsFitsTheShippedDatagram() {
        int frames = SequencerSettings.of(3, 0).maxOrderFrames();
        assertThat(PacketCodec.ORDER_OVERHEAD_BYTES + frames * PacketCodec.FRAME_ID_BYTES)
                .isLessThanOrEqualTo(1400);
    }

    @Test
    void whatAConfigurationMaySayFitsADatagram() {
        assertThat(GroupConfig.MAX_MEMBERS).isEqualTo(Header.MAX_MEMBERS);
        assertThat(GroupConfig.MIN_DATAGRAM_BYTES).isEqualTo(PacketCodec.MIN_DATAGRAM_BYTES);
        assertThat(GroupConfig.MAX_DATAGRAM_BYTES).isEqualTo(PacketCodec.MAX_DATAGRAM_BYTES);
    }

    @Test
    void whatIsTooLongIsNotWritten() {
        WireWriter out = new WireWriter().u8(1);
        byte[] fits = new byte[PacketCodec.MAX_DATAGRAM_BYTES - PacketCodec.DATA_OVERHEAD_BYTES];
        PacketCodec.encode(out, CLIENT, new Packet.Data(FRAME, 0, 0, ReplyAddress.NONE, fits));
        assertThat(out.length()).isEqualTo(1 + PacketCodec.MAX_DATAGRAM_BYTES);

        byte[] tooLong = new byte[fits.length + 1];
        assertThatThrownBy(
                        () -> PacketCodec.encode(out, CLIENT, new Packet.Data(FRAME, 0, 0, ReplyAddress.NONE, tooLong)))
                .isInstanceOf(WireException.class)
                .hasMessageContaining("60001");
        Packet nameTooLong = new Packet.Hello("x".repeat(256), 1, 0, 0, List.of(0L));
        assertThatThrownBy(() -> PacketCodec.encode(out, MEMBER, nameTooLong)).isInstanceOf(WireException.class);
        assertThat(out.length()).isEqualTo(1 + PacketCodec.MAX_DATAGRAM_BYTES);
    }

    @Test
    void aLongHintIsCutAndALineBreakInItIsABlank() {
        String hint = "line\nlin " + "é".repeat(PacketCodec.MAX_HINT_BYTES);
        byte[] bytes = encode(MEMBER, new Packet.Refusal(FRAME, 0, RefusalReason.BUSY, hint));
        Packet.Refusal read = (Packet.Refusal) ((Datagram) decode(bytes)).packet();
        assertThat(read.hint()).isEqualTo("line lin " + "é".repeat((PacketCodec.MAX_HINT_BYTES - 9) / 2));
    }

    @Test
    void aNameWithControlCharactersIsRefused() {
        assertThat(decode(encode(MEMBER, new Packet.Hello("a\u001b[2Jb", 1, 0, 0, List.of(0L)))))
                .isEqualTo(Drop.MALFORMED);
    }

    // ---- what is dropped, the cheapest reason first

    @Test
    void whatIsTooShortOrTooLongIsDropped() {
        byte[] bytes = Golden.bytes("datagrams/client-hello");
        assertThat(decode(bytes)).isInstanceOf(Datagram.class);
        assertThat(decode(EMPTY)).isEqualTo(Drop.TOO_SHORT);
        assertThat(decode(Arrays.copyOf(bytes, bytes.length - 1))).isEqualTo(Drop.TOO_SHORT);
        assertThat(decode(new byte[PacketCodec.MAX_DATAGRAM_BYTES + 1])).isEqualTo(Drop.TOO_LONG);
        assertThat(decode(new byte[PacketCodec.MAX_DATAGRAM_BYTES])).isEqualTo(Drop.WRONG_MAGIC);
    }

    @Test
    void theFirstThingThatIsWrongIsTheReason() {
        byte[] bytes = Golden.bytes("datagrams/order");
        bytes[bytes.length - 1] ^= 1;
        assertThat(decode(bytes)).isEqualTo(Drop.WRONG_CRC);
        bytes[4] ^= 1;
        assertThat(decode(bytes)).isEqualTo(Drop.WRONG_GROUP);
        bytes[2] = 2;
        assertThat(decode(bytes)).isEqualTo(Drop.WRONG_VERSION);
        bytes[0] = 0;
        assertThat(decode(bytes)).isEqualTo(Drop.WRONG_MAGIC);
    }

    @Test
    void theEpochIsTheBusinessOfTheReceiver() {
        byte[] bytes = encode(new Header(GROUP, 99, 0, 0), new Packet.Probe(1));
        assertThat(((Datagram) decode(bytes)).header().epoch()).isEqualTo(99);
    }

    @Test
    void onlyQuestionsOfClientsMayLeaveTheGroupOpen() {
        Header open = new Header(Header.ANY_GROUP, 0, Header.CLIENT, 0);
        assertThat(decode(encode(open, new Packet.ClientHello()))).isInstanceOf(Datagram.class);
        assertThat(decode(encode(open, new Packet.StatusQuery(1)))).isInstanceOf(Datagram.class);
        assertThat(decode(encode(open, new Packet.Data(FRAME, 0, 0, ReplyAddress.NONE, EMPTY))))
                .isEqualTo(Drop.WRONG_GROUP);
        assertThat(decode(encode(new Header(Header.ANY_GROUP, 0, 1, 0), new Packet.Probe(1))))
                .isEqualTo(Drop.WRONG_GROUP);
    }

    @Test
    void whoeverAsksForAnyGroupHearsEveryGroup() {
        Packet other = new Packet.Hello("other", 1, 0, 5, List.of(5L));
        byte[] bytes = encode(new Header(Header.groupOf("other"), 0, 0, 0), other);
        assertThat(decode(bytes)).isEqualTo(Drop.WRONG_GROUP);
        Datagram heard = (Datagram) PacketCodec.decode(bytes, 0, bytes.length, Header.ANY_GROUP);
        assertThat(heard.packet()).isEqualTo(other);
        assertThat(heard.header().group()).isEqualTo(Header.groupOf("other"));
    }

    @Test
    void aClientCannotSpeakForAMemberNorAMemberForAClient() {
        for (Packet ofMembers : List.of(
                new Packet.Order(1, 1, List.of(FRAME)),
                new Packet.Nack(List.of(), List.of()),
                new Packet.Probe(1),
                new Packet.Status(1, 1, 0),
                new Packet.Reply(FRAME, 1, 0, 1, EMPTY),
                new Packet.Refused(1, JoinRefusal.SAME_ID, ""))) {
            assertThat(decode(encode(CLIENT, ofMembers))).as("%s", ofMembers).isEqualTo(Drop.MALFORMED);
            assertThat(decode(encode(MEMBER, ofMembers))).as("%s", ofMembers).isInstanceOf(Datagram.class);
        }
        assertThat(decode(encode(MEMBER, new Packet.ClientHello()))).isEqualTo(Drop.MALFORMED);
        assertThat(decode(encode(MEMBER, new Packet.LocalRead(1, Machine.QUEUE, false, EMPTY))))
                .isEqualTo(Drop.MALFORMED);
    }

    @Test
    void aClientCannotSpeakForTheGroup() {
        Packet founding = new Packet.Data(new FrameId(FrameId.GROUP, 1), 0, 0, ReplyAddress.NONE, EMPTY);
        assertThat(decode(encode(CLIENT, founding))).isEqualTo(Drop.MALFORMED);
        assertThat(decode(encode(MEMBER, founding))).isInstanceOf(Datagram.class);
    }

    @Test
    void aSenderIsAMemberOrAClient() {
        assertThat(decode(body(PacketType.PROBE, Header.MAX_MEMBERS, 1, out -> out.u64(1))))
                .isEqualTo(Drop.MALFORMED);
        assertThat(decode(body(PacketType.PROBE, Header.MAX_MEMBERS - 1, 1, out -> out.u64(1))))
                .isInstanceOf(Datagram.class);
        assertThat(decode(body(PacketType.PROBE, 0, -1, out -> out.u64(1)))).isEqualTo(Drop.MALFORMED);
    }

    @Test
    void numbersThatCannotBeAreDropped() {
        assertMalformed(PacketType.PROBE, out -> out.u64(0));
        assertMalformed(PacketType.PROBE, out -> out.u64(-1));
        assertMalformed(PacketType.ORDER, out -> out.u64(0).u64(0).u16(0));
        assertMalformed(PacketType.ORDER, out -> out.u64(1).u64(-1).u16(0));
        assertMalformed(PacketType.ORDER, out -> out.u64(1).u64(1).u16(1).u64(7).u64(0));
        assertMalformed(PacketType.ORDER, out -> out.u64(1).u64(1).u16(0xFFFF));
        assertMalformed(PacketType.NACK, out -> out.u16(0xFFFF).u16(0));
        assertMalformed(PacketType.NACK, out -> out.u16(1).u64(1).u32(0).u16(0));
        assertMalformed(PacketType.NACK, out -> out.u16(1).u64(1).u32(-1).u16(0));
        assertMalformed(
                PacketType.NACK, out -> out.u16(1).u64(Long.MAX_VALUE).u32(1).u16(0));
        assertMalformed(PacketType.STATUS, out -> out.u64(0).u64(1).u32(0));
        assertMalformed(PacketType.STATUS, out -> out.u64(2).u64(1).u32(0));
        assertMalformed(PacketType.STATUS, out -> out.u64(1).u64(1).u32(-1));
        assertMalformed(PacketType.DATA, out -> data(out, 2, 2, 0));
        assertMalformed(PacketType.DATA, out -> data(out, 2, -1, 0));
        assertMalformed(PacketType.DATA, out -> data(out, 2, 0, -1));
        assertMalformed(PacketType.DATA, out -> data(out, 0, 0, 0));
        assertMalformed(PacketType.REPLY, out -> out.u64(7).u64(1).u64(1).u16(1).u16(1));
        assertMalformed(PacketType.REPLY, out -> out.u64(7).u64(1).u64(0).u16(0).u16(1));
        assertMalformed(PacketType.REPLY, out -> out.u64(7).u64(1).u64(1).u16(0).u16(0));
        assertMalformed(PacketType.LOCAL_ANSWER, out -> out.u64(7).u16(3).u16(2));
        assertMalformed(PacketType.REFUSAL, out -> out.u64(7).u64(1).u32(0).u8(0));
        assertMalformed(PacketType.HELLO, out -> out.text8("a").u64(0).u64(0).u8(0));
        assertMalformed(PacketType.HELLO, out -> out.text8("a").u64(0).u64(0).u8(255));
        assertMalformed(
                PacketType.WELCOME, out -> out.text8("a").u8(1).u32(60_001).u8(0));
        assertMalformed(PacketType.WELCOME, out -> out.text8("a").u8(1).u32(511).u8(0));
        assertMalformed(
                PacketType.WELCOME, out -> out.text8("a").u8(1).u32(1400).u8(65).raw(new byte[65]));
    }

    private static void data(WireWriter out, long sequence, long through, int attempt) {
        out.u64(7).u64(sequence).u64(through).u32(attempt).raw(new byte[18]);
    }

    private static void assertMalformed(PacketType type, Consumer<WireWriter> body) {
        assertThat(decode(body(type, 0, 1, body))).isEqualTo(Drop.MALFORMED);
    }

    private static byte[] body(PacketType type, int sender, long nextDelivered, Consumer<WireWriter> body) {
        WireWriter out = new WireWriter();
        out.u16(PacketCodec.MAGIC).u8(PacketCodec.VERSION).u8(type.code()).u32(GROUP);
        out.u64(1).u16(sender).u64(nextDelivered);
        body.accept(out);
        return out.u32(out.crcFrom(0)).toByteArray();
    }

    private static byte[] encode(Header header, Packet packet) {
        WireWriter out = new WireWriter();
        PacketCodec.encode(out, header, packet);
        return out.toByteArray();
    }

    private static Decoded decode(byte[] bytes) {
        return PacketCodec.decode(bytes, 0, bytes.length, GROUP);
    }
}
