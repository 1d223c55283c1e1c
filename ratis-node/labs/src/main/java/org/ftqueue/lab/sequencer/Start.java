package org.ftqueue.lab.sequencer;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.ReplyAddress;

/**
 * With what the stream to a process that joins begins.
 *
 * @param epoch   of the group at that number
 * @param members where each is reached, by id
 */
record Start(StartingPoint point, long epoch, List<ReplyAddress> members) {
    private static final int CLIENT_BYTES = 16;

    byte[] encode() {
        WireWriter out = new WireWriter(1 << 10);
        out.u64(point.number()).u64(point.stampNanos()).u64(point.view()).u64(epoch);
        out.u8(members.size());
        members.forEach(member -> out.u64(member.high()).u64(member.low()).u16(member.port()));
        out.u32(point.clients().size());
        point.clients().forEach(client -> out.u64(client.id()).u64(client.next()));
        return out.toByteArray();
    }

    /** @throws WireException if these bytes are no start */
    static Start decode(byte[] bytes) {
        WireReader in = new WireReader(bytes);
        long number = in.count64("number");
        long stampNanos = in.count64("stamp");
        long view = in.count64("view");
        long epoch = in.i64("epoch");
        int count = in.u8("members");
        if (count < 1 || count > Header.MAX_MEMBERS) {
            throw new WireException(count + " members");
        }
        List<ReplyAddress> members = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            members.add(new ReplyAddress(in.i64("address"), in.i64("address"), in.u16("port")));
        }
        int clients = in.count32("clients", in.remaining() / CLIENT_BYTES);
        List<StartingPoint.Client> known = new ArrayList<>(clients);
        for (int i = 0; i < clients; i++) {
            known.add(new StartingPoint.Client(in.i64("client"), in.count64("next")));
        }
        in.expectEnd("start");
        return new Start(new StartingPoint(number, stampNanos, view, count, known), epoch, members);
    }
}
