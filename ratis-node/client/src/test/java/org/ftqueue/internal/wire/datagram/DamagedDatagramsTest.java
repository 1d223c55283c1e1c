package org.ftqueue.internal.wire.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import org.ftqueue.Tier;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.WireWriter;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Whatever bytes arrive, the codec drops them and says which kind they were; it takes no memory for lies. */
class DamagedDatagramsTest {
    private static final int GROUP = Header.groupOf("demo");
    private static final int ROUNDS = 50_000;
    private static final long SEED = Tier.seedOr(20_261_121);
    private static final int CRC_BYTES = 4;

    /** Refusals with their stack traces take some; a count that is believed would take megabytes. */
    private static final long MOST_BYTES_ALLOCATED = 200_000;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final Random random = new Random(SEED);
    private final RandomDatagrams datagrams = new RandomDatagrams(random, GROUP);

    /** The first refusal of each kind loads classes, which takes as much memory as a small lie that is believed. */
    @BeforeAll
    static void loadClasses() {
        forEachLie(DamagedDatagramsTest::decodeOrFail);
    }

    @Test
    void whatIsCutShortIsDropped() {
        int cuts = 0;
        for (String name : Golden.datagrams()) {
            byte[] bytes = Golden.bytes(name);
            for (int length = 0; length < bytes.length; length++) {
                Drop why = assertDropped(Arrays.copyOf(bytes, length), name + " cut to " + length);
                assertThat(why).isEqualTo(length < PacketCodec.OVERHEAD_BYTES ? Drop.TOO_SHORT : Drop.WRONG_CRC);
                cuts++;
            }
        }
        assertThat(cuts).isGreaterThan(1_500);
    }

    /** The last field of some packets takes what is left: these are then other packets, and no worse. */
    @Test
    void whatIsCutShortAndHasARightCrcIsDroppedOrUnderstood() {
        for (String name : Golden.datagrams()) {
            byte[] bytes = Golden.bytes(name);
            for (int length = PacketCodec.OVERHEAD_BYTES - CRC_BYTES; length < bytes.length - CRC_BYTES; length++) {
                Decoded decoded = decode(withCrc(Arrays.copyOf(bytes, length)), name + " cut to " + length);
                if (!(decoded instanceof Datagram)) {
                    assertThat(decoded).as(name).isEqualTo(Drop.MALFORMED);
                }
            }
        }
    }

    @Test
    void whatIsFollowedByMoreIsDropped() {
        for (PacketType type :
                List.of(PacketType.ORDER, PacketType.NACK, PacketType.STATUS, PacketType.PROBE, PacketType.HELLO)) {
            byte[] bytes = encode(datagrams.next(type));
            byte[] longer = withCrc(Arrays.copyOf(bytes, bytes.length - CRC_BYTES + 1));
            assertThat(decode(longer, type + " and one byte")).isEqualTo(Drop.MALFORMED);
        }
    }

    @Test
    void aReportThatCountsAKindTwiceIsDropped() {
        byte[] bytes = Golden.bytes("datagrams/status-report");
        byte[] body = Arrays.copyOf(bytes, bytes.length - CRC_BYTES);
        byte[] kinds = {(byte) Drop.WRONG_CRC.code(), 0, 0, 0, 0, 0, 0, 0, 3, (byte) Drop.WRONG_EPOCH.code()};
        int at = HexFormat.of().formatHex(body).indexOf(HexFormat.of().formatHex(kinds)) / 2;
        assertThat(at).isPositive();
        body[at + kinds.length - 1] = (byte) Drop.WRONG_CRC.code();
        assertThat(decode(withCrc(body), "the same kind twice")).isEqualTo(Drop.MALFORMED);
    }

    @Test
    void randomBytesAreDropped() {
        for (int round = 0; round < ROUNDS; round++) {
            byte[] bytes = new byte[random.nextInt(200)];
            random.nextBytes(bytes);
            if (bytes.length > 8 && random.nextBoolean()) {
                byte[] start = encode(datagrams.next());
                System.arraycopy(start, 0, bytes, 0, 1 + random.nextInt(8));
            }
            assertDropped(bytes, which(round));
        }
    }

    /** CRC32C finds every error of up to three bits in so few bytes, and every one that is confined to 32 bits. */
    @Test
    void flippedBitsAreDropped() {
        for (int round = 0; round < ROUNDS; round++) {
            byte[] bytes = encode(datagrams.next());
            int first = random.nextInt(bytes.length);
            bytes[first] ^= (byte) (1 << random.nextInt(8));
            if (random.nextBoolean()) {
                int second = Math.min(bytes.length - 1, first + 1 + random.nextInt(3));
                bytes[second] ^= second == first ? 0 : (byte) (1 << random.nextInt(8));
            }
            assertDropped(bytes, which(round));
        }
    }

    @Test
    void strangersAreDroppedByTheirKind() {
        for (int round = 0; round < ROUNDS; round++) {
            byte[] bytes = encode(datagrams.next(PacketType.values()[round % 2]));
            Drop expected;
            switch (random.nextInt(3)) {
                case 0 -> {
                    bytes[2] = (byte) (PacketCodec.VERSION + 1 + random.nextInt(254));
                    expected = Drop.WRONG_VERSION;
                }
                case 1 -> {
                    bytes[4 + random.nextInt(4)] ^= (byte) (1 + random.nextInt(255));
                    expected = Drop.WRONG_GROUP;
                }
                default -> {
                    bytes[bytes.length - 1 - random.nextInt(CRC_BYTES)] ^= (byte) (1 + random.nextInt(255));
                    expected = Drop.WRONG_CRC;
                }
            }
            if (expected != Drop.WRONG_CRC) {
                bytes = withCrc(Arrays.copyOf(bytes, bytes.length - CRC_BYTES));
            }
            assertThat(assertDropped(bytes, which(round))).as(which(round)).isEqualTo(expected);
        }
    }

    /** Bugs of another sender: the CRC32C is right, a field or more is not. What is understood has one spelling. */
    @Test
    void mutatedDatagramsWithARightCrcAreDroppedOrUnderstood() {
        int dropped = 0;
        for (int round = 0; round < ROUNDS; round++) {
            byte[] bytes = encode(datagrams.next());
            byte[] body = Arrays.copyOf(bytes, bytes.length - CRC_BYTES);
            int at = 3 + random.nextInt(body.length - 3);
            byte[] extremes = {0, 1, 0x7F, (byte) 0x80, (byte) 0xFF, (byte) random.nextInt()};
            Arrays.fill(body, at, Math.min(body.length, at + 1 + random.nextInt(8)), extremes[random.nextInt(6)]);
            byte[] damaged = withCrc(body);
            if (decode(damaged, which(round)) instanceof Datagram understood) {
                byte[] spelling = encode(understood);
                Decoded again = PacketCodec.decode(spelling, 0, spelling.length, GROUP);
                assertThat(encode((Datagram) again)).as(which(round)).isEqualTo(spelling);
            } else {
                dropped++;
            }
        }
        assertThat(dropped).isGreaterThan(ROUNDS / 10);
    }

    /** Every four bytes of every golden datagram become a huge or negative number. */
    @Test
    void aLyingCountTakesNoMemory() {
        forEachLie(DamagedDatagramsTest::decode);
    }

    private static void forEachLie(BiConsumer<byte[], String> listener) {
        for (String name : Golden.datagrams()) {
            byte[] golden = Golden.bytes(name);
            for (int at = 8; at < golden.length - CRC_BYTES; at++) {
                for (byte lie : new byte[] {0x0F, 0x7F, (byte) 0xFF}) {
                    byte[] body = Arrays.copyOf(golden, golden.length - CRC_BYTES);
                    Arrays.fill(body, at, Math.min(at + 4, body.length), (byte) 0xFF);
                    body[at] = lie;
                    listener.accept(withCrc(body), name + ", lie at " + at);
                }
            }
        }
    }

    private String which(int round) {
        return "seed " + SEED + " round " + round;
    }

    private static Drop assertDropped(byte[] bytes, String which) {
        if (decode(bytes, which) instanceof Drop why) {
            return why;
        }
        throw new AssertionError(which + " is understood: " + HexFormat.of().formatHex(bytes));
    }

    private static Decoded decode(byte[] bytes, String which) {
        long self = Thread.currentThread().getId();
        long before = THREADS.getThreadAllocatedBytes(self);
        Decoded decoded = decodeOrFail(bytes, which);
        long allocated = THREADS.getThreadAllocatedBytes(self) - before;
        if (allocated > MOST_BYTES_ALLOCATED) {
            throw new AssertionError(which + " took " + allocated + " bytes of memory");
        }
        return decoded;
    }

    private static Decoded decodeOrFail(byte[] bytes, String which) {
        try {
            return PacketCodec.decode(bytes, 0, bytes.length, GROUP);
        } catch (RuntimeException wrong) {
            throw new AssertionError("fails on " + HexFormat.of().formatHex(bytes) + ": " + which, wrong);
        }
    }

    private static byte[] encode(Datagram datagram) {
        WireWriter out = new WireWriter();
        PacketCodec.encode(out, datagram.header(), datagram.packet());
        return out.toByteArray();
    }

    private static byte[] withCrc(byte[] body) {
        WireWriter out = new WireWriter().raw(body);
        return out.u32(out.crcFrom(0)).toByteArray();
    }
}
