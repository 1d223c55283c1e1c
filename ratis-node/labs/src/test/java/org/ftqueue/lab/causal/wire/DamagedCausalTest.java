package org.ftqueue.lab.causal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.lab.causal.wire.GoldenCausalTest.body;
import static org.ftqueue.lab.causal.wire.GoldenCausalTest.decode;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ftqueue.Tier;
import org.ftqueue.api.Position;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever bytes arrive, a decoder says what is wrong in a {@link WireException}, and takes no memory for lies. */
class DamagedCausalTest {
    private static final int ROUNDS = 2_000;
    private static final long SEED = Tier.seedOr(20_261_121);
    /** A refusal with its stack trace and message takes some; a length that is believed would take megabytes. */
    private static final long MOST_BYTES_ALLOCATED = 200_000;

    static Stream<String> names() {
        return Golden.causal().stream();
    }

    /** The last field of these takes what is left; the frame around them is what knows where they end. */
    private static boolean endsWithText(String name) {
        return List.of("causal/refused", "causal/goodbye").contains(name);
    }

    @ParameterizedTest
    @MethodSource("names")
    void whatIsCutShortOrFollowedByMoreIsRefused(String name) {
        byte[] body = body(name);
        for (int length = endsWithText(name) ? 0 : body.length - 1; length >= 0; length--) {
            byte[] cut = Arrays.copyOf(body, length);
            assertThatThrownBy(() -> decode(name, cut))
                    .as("cut to %s", length)
                    .isInstanceOf(WireException.class)
                    .hasMessageMatching(".+");
        }
        if (!endsWithText(name)) {
            byte[] longer = Arrays.copyOf(body, body.length + 1);
            assertThatThrownBy(() -> decode(name, longer)).isInstanceOf(WireException.class);
        }
    }

    @ParameterizedTest
    @MethodSource("names")
    void whateverIsChangedIsUnderstoodOrRefused(String name) {
        Random random = new Random(SEED);
        byte[] body = body(name);
        for (int round = 0; round < ROUNDS; round++) {
            byte[] bytes = body.clone();
            for (int changes = random.nextInt(4); changes >= 0; changes--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            tolerate(name, bytes, "round " + round);
        }
    }

    @ParameterizedTest
    @MethodSource("names")
    void aLyingLengthTakesNoMemory(String name) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long self = Thread.currentThread().getId();
        byte[] body = body(name);
        for (int at = 0; at < body.length; at++) {
            for (byte lie : new byte[] {0x0F, 0x7F, (byte) 0xFF}) {
                byte[] bytes = body.clone();
                Arrays.fill(bytes, at, Math.min(at + 4, bytes.length), (byte) 0xFF);
                bytes[at] = lie;
                tolerate(name, bytes, "warming up");
                long before = threads.getThreadAllocatedBytes(self);
                tolerate(name, bytes, "lie at " + at);
                assertThat(threads.getThreadAllocatedBytes(self) - before)
                        .as("byte %s", at)
                        .isLessThan(MOST_BYTES_ALLOCATED);
            }
        }
    }

    private static void tolerate(String name, byte[] bytes, String which) {
        try {
            decode(name, bytes);
        } catch (WireException refused) {
            assertThat(refused.getMessage()).isNotBlank().doesNotContain("\n");
        } catch (RuntimeException wrong) {
            throw new AssertionError(name + " with seed " + SEED + ", " + which, wrong);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -1, (1L << 53) + 1, Long.MAX_VALUE})
    void anImpossibleTimeIsRefused(long time) {
        assertThatThrownBy(() -> WriteCodec.decode(write(time, 1, 1)))
                .isInstanceOf(WireException.class)
                .hasMessage("a Lamport time is 1 to 9007199254740992, not " + time);
    }

    @Test
    void aWriteThatCannotBeIsRefused() {
        refused(write(1, 0, 1), "data centres count from 1");
        refused(write(1, 1, 0), "writes count from 1");
        Consumer<WireWriter> later = out -> out.u16(1).text8("k").u64(2).u8(2).u64(1);
        refused(write(1, 1, 1, later), "a write is later than all it depends on");
    }

    private static void refused(WireReader write, String why) {
        assertThatThrownBy(() -> WriteCodec.decode(write))
                .isInstanceOf(WireException.class)
                .hasMessageContaining(why);
    }

    private static WireReader write(long time, int dataCentre, long number) {
        return write(time, dataCentre, number, out -> out.u16(0));
    }

    private static WireReader write(long time, int dataCentre, long number, Consumer<WireWriter> dependencies) {
        WireWriter out =
                new WireWriter().text8("k").text32("v").u64(time).u8(dataCentre).u64(number);
        out.u64(Position.NONE.index()).u32(0).u64(1);
        dependencies.accept(out);
        return new WireReader(out.toByteArray());
    }
}
