package org.ftqueue.edge.line;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.RejectedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever a peer types, it is a command or refused in one line. */
@Slow
class DamagedLinesTest {
    private static final int ROUNDS = Integer.getInteger("ftq.damaged.messages", 100_000);
    private static final long SEED = Tier.seedOr(20_261_121);

    /** A line for each kind of {@link LineCommand}, with every field that it can have. */
    static List<String> lines() {
        return List.of(
                "0|.*[a-z]{1,3}",
                "1|Zo\u00eb|p|w\\n",
                "2|\u738b\u5c0f\u660e|secret",
                "3|",
                "4|force",
                "5|Ann|caf\u00e9 \\u{1f600} \\n|b",
                "6|",
                "",
                "key|ftqkey_1a2b3c4d_00",
                "quit");
    }

    @Test
    void everyCommandHasALine() {
        assertThat(lines().stream()
                        .map(line -> LineCommand.parse(octets(line)).getClass())
                        .collect(Collectors.<Class<?>>toSet()))
                .containsExactlyInAnyOrder(LineCommand.class.getPermittedSubclasses());
    }

    @ParameterizedTest
    @MethodSource("lines")
    void aLineCutAnywhereIsRefusedOrUnderstood(String line) {
        byte[] whole = octets(line);
        for (int length = 0; length < whole.length; length++) {
            assertRefusedOrUnderstood(Arrays.copyOf(whole, length));
        }
    }

    @Test
    void randomBytesAreRefusedOrUnderstood() {
        Random random = new Random(SEED);
        for (int round = 0; round < ROUNDS; round++) {
            byte[] bytes = new byte[random.nextInt(60)];
            random.nextBytes(bytes);
            if (bytes.length > 1 && random.nextBoolean()) {
                bytes[0] = (byte) ('0' + random.nextInt(7));
                bytes[1] = '|';
            }
            assertRefusedOrUnderstood(bytes);
        }
    }

    @Test
    void mutatedLinesAreRefusedOrUnderstood() {
        Random random = new Random(SEED);
        byte[] extremes = {0, '|', '\\', '{', '}', '\r', 0x7F, (byte) 0x80, (byte) 0xC0, (byte) 0xED, (byte) 0xFF};
        for (int round = 0; round < ROUNDS; round++) {
            byte[] bytes = octets(lines().get(random.nextInt(lines().size())));
            for (int changes = 1 + random.nextInt(3); changes > 0 && bytes.length > 0; changes--) {
                bytes[random.nextInt(bytes.length)] = extremes[random.nextInt(extremes.length)];
            }
            assertRefusedOrUnderstood(bytes);
        }
    }

    private static byte[] octets(String line) {
        return line.getBytes(StandardCharsets.UTF_8);
    }

    /** Cut out of a stream first, in which the byte of a line feed makes two lines of one. */
    private static void assertRefusedOrUnderstood(byte[] line) {
        LineCutter cutter = new LineCutter(LineConnection.MAX_LINE_BYTES);
        System.arraycopy(line, 0, cutter.room(line.length + 1), cutter.writeAt(), line.length);
        cutter.room(line.length + 1)[cutter.writeAt() + line.length] = '\n';
        cutter.added(line.length + 1);
        for (Optional<LineCutter.Line> next = cutter.next(); next.isPresent(); next = cutter.next()) {
            try {
                LineCommand.parse(next.get().bytes().orElseThrow());
            } catch (RejectedException refused) {
                String answer = LineAnswer.error(refused.reason(), refused.getMessage());
                if (!answer.matches("error\\|[A-Z_]+\\|.+\n")) {
                    throw new AssertionError(HexFormat.of().formatHex(line) + " is answered by " + answer, refused);
                }
            } catch (RuntimeException wrong) {
                throw new AssertionError("fails on " + HexFormat.of().formatHex(line) + ", seed " + SEED, wrong);
            }
        }
        assertThat(cutter.pendingBytes()).isZero();
    }
}
