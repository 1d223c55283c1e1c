package org.ftqueue.lab.sequencer;

import java.util.Arrays;
import java.util.List;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyAddress;

/** Short names for the packets of tests. Two frames of the same name are equal: they share their payload. */
final class Packets {
    static final ReplyAddress CLIENT_ADDRESS = new ReplyAddress(0, 0xFFFF_7F00_0001L, 9000);
    static final byte[] PAYLOAD = {1, 2, 3};

    private Packets() {}

    /** {@code a/2}: the second frame of client {@code a}. */
    static FrameId id(String name) {
        int slash = name.indexOf('/');
        return new FrameId(name.charAt(0) - 'a' + 1, Long.parseLong(name.substring(slash + 1)));
    }

    /** The opposite of {@link #id}. */
    static String name(FrameId id) {
        return (char) ('a' + id.client() - 1) + "/" + id.sequence();
    }

    static Packet.Data data(String name) {
        return data(name, 0, 0);
    }

    static Packet.Data data(String name, long acknowledgedThrough, int attempt) {
        return new Packet.Data(id(name), acknowledgedThrough, attempt, CLIENT_ADDRESS, PAYLOAD);
    }

    static Packet.Order order(long number, String... names) {
        return new Packet.Order(number, 0, ids(names));
    }

    static List<FrameId> ids(String... names) {
        return Arrays.stream(names).map(Packets::id).toList();
    }

    static Packet.Nack nack(String... names) {
        return new Packet.Nack(List.of(), ids(names));
    }

    static Packet.Nack nackOrders(long from, int count, String... names) {
        return new Packet.Nack(List.of(new Packet.Range(from, count)), ids(names));
    }

    static Action.Deliver delivery(Packet.Order order, boolean mine, String... names) {
        return new Action.Deliver(order, Arrays.stream(names).map(Packets::data).toList(), mine);
    }
}
