package org.ftqueue.internal.wire.datagram;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Position;
import org.ftqueue.internal.cluster.Digest;

/** Valid datagrams of every type, with small and extreme values in every field. */
public final class RandomDatagrams {
    private final Random random;
    private final int group;

    public RandomDatagrams(Random random, int group) {
        this.random = random;
        this.group = group;
    }

    Datagram next() {
        return next(one(PacketType.values()));
    }

    public Datagram next(PacketType type) {
        boolean client = switch (type.sender()) {
            case MEMBER -> false;
            case CLIENT, STRANGER -> true;
            case ANYBODY -> random.nextBoolean();
        };
        int itsGroup = type.sender() == PacketType.Sender.STRANGER && random.nextBoolean() ? Header.ANY_GROUP : group;
        int sender = client ? Header.CLIENT : random.nextInt(Header.MAX_MEMBERS);
        return new Datagram(new Header(itsGroup, random.nextLong(), sender, count()), packet(type));
    }

    private Packet packet(PacketType type) {
        return switch (type) {
            case DATA -> {
                FrameId id = clientFrame();
                yield new Packet.Data(id, number() % id.sequence(), (int) count() >>> 1, address(), bytes());
            }
            case DATA_PART -> {
                int parts = 2 + random.nextInt(100);
                yield new Packet.DataPart(
                        random.nextInt(), random.nextInt(parts), parts, (Packet.Data) packet(PacketType.DATA));
            }
            case ORDER -> new Packet.Order(number(), count(), list(this::frame));
            case REPLY -> {
                int parts = 1 + random.nextInt(0xFFFF);
                yield new Packet.Reply(frame(), number(), random.nextInt(parts), parts, bytes());
            }
            case NACK -> new Packet.Nack(list(this::range), list(this::frame));
            case STATUS -> {
                long highest = number();
                yield new Packet.Status(1 + (number() - 1) % highest, highest, random.nextInt(Integer.MAX_VALUE));
            }
            case PROBE -> new Packet.Probe(number());
            case REFUSAL ->
                new Packet.Refusal(frame(), random.nextInt(Integer.MAX_VALUE), one(RefusalReason.values()), text());
            case HELLO -> hello();
            case REFUSED -> new Packet.Refused(random.nextLong(), one(JoinRefusal.values()), text());
            case CLIENT_HELLO -> new Packet.ClientHello();
            case WELCOME ->
                new Packet.Welcome(
                        text(),
                        one(Phase.values()),
                        PacketCodec.MIN_DATAGRAM_BYTES + random.nextInt(1_000),
                        list(this::text),
                        text());
            case STATUS_QUERY -> new Packet.StatusQuery(random.nextLong());
            case STATUS_REPORT -> new Packet.StatusReport(random.nextLong(), report());
            case LOCAL_READ ->
                new Packet.LocalRead(random.nextLong(), one(Machine.values()), random.nextBoolean(), bytes());
            case LOCAL_ANSWER -> {
                int parts = 1 + random.nextInt(0xFFFF);
                yield new Packet.LocalAnswer(random.nextLong(), random.nextInt(parts), parts, bytes());
            }
            case JOIN_QUERY -> new Packet.JoinQuery(random.nextLong(), random.nextInt(Header.MAX_MEMBERS), address());
            case JOIN_OFFER ->
                new Packet.JoinOffer(
                        random.nextLong(),
                        text(),
                        PacketCodec.MIN_DATAGRAM_BYTES + random.nextInt(1_000),
                        random.nextBoolean());
            case STATE_QUERY -> new Packet.StateQuery(random.nextLong(), address(), count(), random.nextLong());
            case STATE_PART -> new Packet.StatePart(random.nextLong(), count(), bytes());
            case LEAVE_QUERY -> new Packet.LeaveQuery(random.nextLong());
            case DIGEST_QUERY -> new Packet.DigestQuery(random.nextLong(), count());
            case DIGEST_REPORT ->
                new Packet.DigestReport(
                        random.nextLong(), random.nextBoolean() ? Optional.of(digest()) : Optional.empty());
        };
    }

    private Digest digest() {
        Digest digest = new Digest(new Position(count(), 0), new byte[Digest.BYTES], new byte[Digest.BYTES]);
        random.nextBytes(digest.chain());
        random.nextBytes(digest.content());
        return digest;
    }

    private Packet.Hello hello() {
        int members = 1 + random.nextInt(Header.MAX_MEMBERS);
        List<Long> heard = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            heard.add(random.nextBoolean() ? 0 : random.nextLong());
        }
        return new Packet.Hello(text(), members, random.nextLong(), random.nextLong(), heard);
    }

    private MemberReport report() {
        Map<Drop, Long> dropped = new EnumMap<>(Drop.class);
        for (Drop kind : Drop.values()) {
            if (random.nextBoolean()) {
                dropped.put(kind, count());
            }
        }
        return new MemberReport(
                text(),
                text(),
                one(Phase.values()),
                1 + random.nextInt(Header.MAX_MEMBERS),
                random.nextLong(),
                new MemberReport.ProtocolFigures(
                        count(),
                        count(),
                        count(),
                        count(),
                        random.nextInt(),
                        random.nextInt(),
                        random.nextInt(),
                        count(),
                        count(),
                        count(),
                        count()),
                new MemberReport.ProcessFigures(
                        count(), count(), count(), count(), count(), count(), count(), count(), count(), count(),
                        count()),
                dropped,
                list(() -> new MemberReport.Silent(random.nextInt(Header.MAX_MEMBERS), random.nextLong())),
                text());
    }

    private FrameId frame() {
        return random.nextInt(8) == 0 ? new FrameId(FrameId.GROUP, number()) : clientFrame();
    }

    private FrameId clientFrame() {
        return new FrameId(1 + (random.nextLong() >>> 1), number());
    }

    private Packet.Range range() {
        int count = 1 + random.nextInt(Integer.MAX_VALUE);
        return new Packet.Range(1 + (number() - 1) % (Long.MAX_VALUE - count), count);
    }

    private ReplyAddress address() {
        return random.nextBoolean()
                ? ReplyAddress.NONE
                : new ReplyAddress(random.nextLong(), random.nextLong(), random.nextInt(0x10000));
    }

    /** 1 or more, and often as large as can be. */
    private long number() {
        return switch (random.nextInt(4)) {
            case 0 -> 1;
            case 1 -> Long.MAX_VALUE;
            case 2 -> 1 + random.nextInt(1000);
            default -> 1 + (random.nextLong() >>> 2);
        };
    }

    private long count() {
        return number() - 1;
    }

    private String text() {
        StringBuilder text = new StringBuilder();
        for (int left = random.nextInt(20); left > 0; left--) {
            text.append(random.nextInt(4) == 0 ? "é" : (char) (' ' + random.nextInt(90)));
        }
        return text.toString();
    }

    private byte[] bytes() {
        byte[] bytes = new byte[random.nextInt(4) == 0 ? 0 : random.nextInt(200)];
        random.nextBytes(bytes);
        return bytes;
    }

    private <T> List<T> list(Supplier<T> element) {
        List<T> list = new ArrayList<>();
        for (int left = random.nextInt(4) == 0 ? 0 : random.nextInt(20); left > 0; left--) {
            list.add(element.get());
        }
        return list;
    }

    private <T> T one(T[] all) {
        return all[random.nextInt(all.length)];
    }
}
