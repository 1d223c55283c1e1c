package org.ftqueue.internal.wire.datagram;

import java.util.zip.CRC32C;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/**
 * A datagram as bytes: {@code magic u16, version u8, type u8, group u32, epoch u64, sender u16, next delivered u64},
 * body, CRC32C of everything before. Specified byte by byte in {@code docs/labs/datagrams.md}.
 */
public final class PacketCodec {
    /** "FQ". */
    public static final int MAGIC = 0x4651;

    /** The version of this build, and the only one that it reads. */
    public static final int VERSION = 1;

    /** Where every version has its number. */
    public static final int VERSION_AT = 2;

    /** No datagram is longer; what a group really uses is set for it. */
    public static final int MAX_DATAGRAM_BYTES = 60_000;

    /** The longest datagram of a group is not set below this; who says so is no group. */
    public static final int MIN_DATAGRAM_BYTES = 512;

    /** Header and CRC32C. */
    public static final int OVERHEAD_BYTES = 30;

    /** Of a DATA, around its payload. */
    public static final int DATA_OVERHEAD_BYTES = OVERHEAD_BYTES + 46;

    /** Of a DATA_PART, around its part of the payload. */
    public static final int DATA_PART_OVERHEAD_BYTES = DATA_OVERHEAD_BYTES + 6;

    /** The longest payload of a frame, in every group. */
    public static final int MAX_PAYLOAD_BYTES = MAX_DATAGRAM_BYTES - DATA_OVERHEAD_BYTES;

    /** Of an ORDER, around its frames. */
    public static final int ORDER_OVERHEAD_BYTES = OVERHEAD_BYTES + 18;

    /** Of a NACK, around its ranges and frames. */
    public static final int NACK_OVERHEAD_BYTES = OVERHEAD_BYTES + 4;

    /** Of a REPLY, around its part. */
    public static final int REPLY_OVERHEAD_BYTES = OVERHEAD_BYTES + 28;

    /** Of a LOCAL_READ, around its query. */
    public static final int LOCAL_READ_OVERHEAD_BYTES = OVERHEAD_BYTES + 9;

    /** Of a LOCAL_ANSWER, around its part. */
    public static final int LOCAL_ANSWER_OVERHEAD_BYTES = OVERHEAD_BYTES + 12;

    /** Of a STATE_PART, around its bytes. */
    public static final int STATE_PART_OVERHEAD_BYTES = OVERHEAD_BYTES + 16;

    /** A frame's name in an ORDER or NACK. */
    public static final int FRAME_ID_BYTES = 16;

    /** A range in a NACK. */
    public static final int RANGE_BYTES = 12;

    /** A longer hint is cut. */
    public static final int MAX_HINT_BYTES = 512;

    private static final int CRC_BYTES = 4;

    private PacketCodec() {}

    /**
     * Appends the datagram to {@code out}.
     *
     * @throws WireException if it, or a name in it, is too long; {@code out} is then as it was
     */
    public static void encode(WireWriter out, Header header, Packet packet) {
        int mark = out.length();
        PacketType type = PacketType.of(packet);
        out.u16(MAGIC).u8(VERSION).u8(type.code()).u32(header.group());
        out.u64(header.epoch()).u16(header.sender()).u64(header.nextDelivered());
        try {
            PacketBodies.encode(out, type, packet);
            checkLength(out.length() - mark + CRC_BYTES);
        } catch (WireException tooLong) {
            out.truncate(mark);
            throw tooLong;
        }
        out.u32(out.crcFrom(mark));
    }

    private static void checkLength(int length) {
        if (length > MAX_DATAGRAM_BYTES) {
            throw new WireException(
                    "a datagram of " + length + " bytes is longer than the limit of " + MAX_DATAGRAM_BYTES);
        }
    }

    /**
     * Decodes one datagram. Never throws, whatever the bytes are, and takes no more memory than a few times
     * {@code count}. Any thread.
     *
     * @param group the only one that is accepted, {@link Header#ANY_GROUP} for all
     * @return a {@link Datagram}, or the {@link Drop} that says why it is none; its epoch is not looked at
     */
    public static Decoded decode(byte[] bytes, int offset, int count, int group) {
        if (count < OVERHEAD_BYTES) {
            return Drop.TOO_SHORT;
        }
        if (count > MAX_DATAGRAM_BYTES) {
            return Drop.TOO_LONG;
        }
        WireReader in = new WireReader(bytes, offset, count - CRC_BYTES);
        if (in.u16("magic") != MAGIC) {
            return Drop.WRONG_MAGIC;
        }
        if (in.u8("version") != VERSION) {
            return Drop.WRONG_VERSION;
        }
        int typeCode = in.u8("type");
        int itsGroup = in.i32("group");
        if (itsGroup != group && itsGroup != Header.ANY_GROUP && group != Header.ANY_GROUP) {
            return Drop.WRONG_GROUP;
        }
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, count - CRC_BYTES);
        if ((int) crc.getValue() != new WireReader(bytes, offset + count - CRC_BYTES, CRC_BYTES).i32("crc")) {
            return Drop.WRONG_CRC;
        }
        PacketType type = PacketType.ofCode(typeCode);
        if (type == null) {
            return Drop.MALFORMED;
        }
        if (itsGroup == Header.ANY_GROUP && type.sender() != PacketType.Sender.STRANGER) {
            return Drop.WRONG_GROUP;
        }
        try {
            return datagram(in, type, itsGroup);
        } catch (WireException | IllegalArgumentException outOfBounds) {
            return Drop.MALFORMED;
        }
    }

    private static Decoded datagram(WireReader in, PacketType type, int group) {
        Header header = new Header(group, in.i64("epoch"), in.u16("sender"), in.count64("next delivered"));
        if (!type.sender().includes(header.sender())) {
            return Drop.MALFORMED;
        }
        Packet packet = PacketBodies.decode(in, type);
        in.expectEnd("packet");
        Packet carried = packet instanceof Packet.DataPart part ? part.slice() : packet;
        if (carried instanceof Packet.Data data && fromNobody(header, data)) {
            return Drop.MALFORMED;
        }
        return new Datagram(header, packet);
    }

    /** What the group itself orders comes from members only. */
    private static boolean fromNobody(Header header, Packet.Data data) {
        return header.sender() == Header.CLIENT && data.id().client() == FrameId.GROUP;
    }
}
