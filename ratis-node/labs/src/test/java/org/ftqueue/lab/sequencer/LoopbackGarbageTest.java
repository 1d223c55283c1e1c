package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.ftqueue.Tier;
import org.ftqueue.api.Envelope;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.Drop;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.MemberReport;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.PacketCodec;
import org.ftqueue.internal.wire.datagram.RefusalReason;
import org.ftqueue.internal.wire.datagram.RequestList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A running member gets 20,000 datagrams that nobody should send, while it orders. */
@Timeout(Waits.TEST_SECONDS)
class LoopbackGarbageTest {
    private static final int DATAGRAMS = 20_000;

    /** So few at once that the socket has room for them, whatever else arrives. */
    private static final int AT_ONCE = 20;

    /** A tenth of what the datagrams are together; the items that are pushed meanwhile need far less. */
    private static final long HEAP_MAY_GROW_BYTES = 8 << 20;

    private static final long SEED = Tier.seedOr(20_261_121);
    private static final int GROUP = Header.groupOf("test");
    private static final long FAR = Long.MAX_VALUE - 5;

    private final Randomness chance = Randomness.seeded(SEED);

    @Test
    void theyAreCountedAndTheGroupGoesOn() throws IOException {
        try (LoopbackGroup group = LoopbackGroup.running(3);
                RawClient client = new RawClient(group.addresses())) {
            client.greet();
            LoopbackSession session = new LoopbackSession(group.member(1));
            int pushes = 0;
            long heapBytes = heapBytes();
            for (int sent = 0; sent < DATAGRAMS; sent += AT_ONCE) {
                for (int i = 0; i < AT_ONCE; i++) {
                    client.send(0, garbage(client.epoch()));
                }
                session.push("item " + pushes++);
                client.send(0, new Packet.StatusQuery(sent));
                while (client.receive(Packet.StatusReport.class).correlation() != sent) {
                    // An earlier one.
                }
            }
            session.awaitApplied();
            group.awaitAgreement();
            assertThat(LoopbackSession.sizeAt(group.member(2))).isEqualTo(pushes);
            MemberReport report = group.member(0).report();
            Map<Drop, Long> dropped = report.dropped();
            assertThat(dropped.values().stream().mapToLong(Long::longValue).sum())
                    .as("seed %s: %s", SEED, dropped)
                    .isGreaterThanOrEqualTo(DATAGRAMS);
            assertThat(dropped)
                    .containsKeys(
                            Drop.TOO_SHORT,
                            Drop.TOO_LONG,
                            Drop.WRONG_MAGIC,
                            Drop.WRONG_VERSION,
                            Drop.WRONG_GROUP,
                            Drop.WRONG_CRC,
                            Drop.MALFORMED,
                            Drop.WRONG_EPOCH,
                            Drop.WRONG_SENDER,
                            Drop.IMPLAUSIBLE,
                            Drop.UNEXPECTED);
            // Nothing of it is kept.
            assertThat(report.protocol().waiting()).isZero();
            assertThat(report.protocol().missing()).isZero();
            assertThat(report.process().replyBytes()).isZero();
            assertThat(group.member(0).end).isNotDone();
            assertThat(heapBytes()).isLessThan(heapBytes + HEAP_MAY_GROW_BYTES);
        }
    }

    private static long heapBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private byte[] garbage(long epoch) {
        Header client = new Header(GROUP, epoch, Header.CLIENT, 0);
        Header member = new Header(GROUP, epoch, 1, 1);
        byte[] open = RequestList.encode(List.of(Envelope.open()));
        byte[] good = RawClient.encode(client, RawClient.data(99, 1, open));
        return switch (chance.below(16)) {
            case 0 -> chance.bytes(chance.below(PacketCodec.OVERHEAD_BYTES));
            case 1 -> chance.bytes(PacketCodec.MAX_DATAGRAM_BYTES + 1 + chance.below(5_000));
            case 2 -> chance.bytes(PacketCodec.OVERHEAD_BYTES + chance.below(1_400));
            case 3 -> Arrays.copyOf(good, chance.below(good.length));
            case 4 -> changed(good, chance.below(good.length));
            case 5 -> changed(good, 2);
            case 6 -> RawClient.encode(new Header(GROUP + 1, epoch, Header.CLIENT, 0), RawClient.data(99, 1, open));
            case 7 -> RawClient.encode(new Header(GROUP, epoch ^ chance.bits64() | 1, 1, 1), new Packet.Probe(1));
            case 8 -> RawClient.encode(new Header(GROUP, epoch, 0, 1), new Packet.Probe(1));
            case 9 -> RawClient.encode(new Header(GROUP, epoch, 3 + chance.below(60), 1), new Packet.Probe(1));
            case 10 -> RawClient.encode(new Header(GROUP, epoch, 1, FAR), new Packet.Probe(1));
            case 11 -> RawClient.encode(member, new Packet.Order(FAR, 1, List.of(new FrameId(9, 1))));
            case 12 -> RawClient.encode(member, new Packet.Status(FAR, FAR, Integer.MAX_VALUE));
            case 13 -> RawClient.encode(member, new Packet.Nack(List.of(new Packet.Range(FAR, 4)), List.of()));
            case 14 -> RawClient.encode(client, RawClient.data(99, 1, chance.bytes(chance.below(100))));
            default -> RawClient.encode(member, new Packet.Refusal(new FrameId(9, 1), 1, RefusalReason.BUSY, "?"));
        };
    }

    private static byte[] changed(byte[] bytes, int at) {
        byte[] changed = bytes.clone();
        changed[at] ^= 0x55;
        return changed;
    }
}
