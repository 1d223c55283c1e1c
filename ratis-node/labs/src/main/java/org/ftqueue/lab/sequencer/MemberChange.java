package org.ftqueue.lab.sequencer;

import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.PacketBodies;
import org.ftqueue.internal.wire.datagram.ReplyAddress;

/**
 * A group becomes larger or smaller by one member: what stands in the order instead of requests.
 *
 * @param view        that it makes: one above the latest; another change that was ordered before leaves this one without
 *                    effect, and so does a late copy
 * @param members     how many there are afterwards; who comes or goes is the one with the highest id
 * @param incarnation of the process that comes or goes
 * @param address     where a member that comes is reached, {@link ReplyAddress#NONE} for one that goes
 */
public record MemberChange(long view, int members, long incarnation, ReplyAddress address) {
    /** As a number of requests this would not fit any datagram, so no list of requests begins like this. */
    private static final int MARK = 0xFFFF;

    private static final int MEMBERS_AT = 2 + 8;
    private static final int BYTES = MEMBERS_AT + 1 + 8 + 18;

    public MemberChange {
        if (!isPossible(members)) {
            throw new IllegalArgumentException(members + " members");
        }
    }

    private static boolean isPossible(int members) {
        return members >= 1 && members <= Header.MAX_MEMBERS;
    }

    /** The payload of a frame. */
    public byte[] encode() {
        WireWriter out = new WireWriter(BYTES);
        PacketBodies.address(out.u16(MARK).u64(view).u8(members).u64(incarnation), address);
        return out.toByteArray();
    }

    /** Null if the payload of a frame is something else. */
    public static MemberChange decode(byte[] payload) {
        if (!isOne(payload)) {
            return null;
        }
        WireReader in = new WireReader(payload, 2, BYTES - 2);
        return new MemberChange(in.i64("view"), in.u8("members"), in.i64("incarnation"), PacketBodies.address(in));
    }

    /** Whether the payload of a frame is a change of members. */
    public static boolean isOne(byte[] payload) {
        return payload.length == BYTES
                && payload[0] == (byte) 0xFF
                && payload[1] == (byte) 0xFF
                && isPossible(payload[MEMBERS_AT] & 0xFF);
    }
}
