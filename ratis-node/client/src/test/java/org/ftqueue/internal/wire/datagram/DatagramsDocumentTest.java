package org.ftqueue.internal.wire.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** {@code docs/labs/datagrams.md} says what the code does. */
class DatagramsDocumentTest {
    private static final int USUAL_DATAGRAM_BYTES = 1400;

    private static List<String> lines;

    @BeforeAll
    static void read() throws Exception {
        lines = Files.readAllLines(Path.of("../docs/labs/datagrams.md"));
    }

    @Test
    void everyPacketIsInTheTable() {
        for (PacketType type : PacketType.values()) {
            String sender = switch (type.sender()) {
                case MEMBER -> "member";
                case CLIENT, STRANGER -> "client";
                case ANYBODY -> "client or member";
            };
            assertRow("| " + type.code() + " | " + type + " | " + sender + " |");
        }
    }

    @Test
    void theHeaderNamesThePacketsThatNeedNoGroup() {
        String row = lines.stream()
                .filter(line -> line.startsWith("| 4 | u32 | group"))
                .findFirst()
                .orElseThrow();
        List<String> words = List.of(row.split("[^A-Z_]+"));
        for (PacketType type : PacketType.values()) {
            assertThat(words.contains(type.toString()))
                    .as(type.toString())
                    .isEqualTo(type.sender() == PacketType.Sender.STRANGER);
        }
    }

    @Test
    void everyCodeIsInItsTable() {
        for (Drop kind : Drop.values()) {
            assertRow("| " + kind + " | " + kind.code() + " |");
        }
        for (RefusalReason reason : RefusalReason.values()) {
            assertRow("| " + reason + " | " + reason.code() + " |");
        }
        for (Phase phase : Phase.values()) {
            assertRow("| " + phase + " | " + phase.code() + " |");
        }
    }

    @Test
    void theLimitsAreThoseOfTheCodec() {
        int requests = USUAL_DATAGRAM_BYTES - PacketCodec.DATA_OVERHEAD_BYTES;
        int frames = (USUAL_DATAGRAM_BYTES - PacketCodec.ORDER_OVERHEAD_BYTES) / PacketCodec.FRAME_ID_BYTES;
        assertThat(String.join(" ", lines))
                .contains("shorter than " + PacketCodec.OVERHEAD_BYTES + " bytes")
                .contains("longer than " + String.format("%,d", PacketCodec.MAX_DATAGRAM_BYTES) + " bytes")
                .contains(
                        PacketCodec.MIN_DATAGRAM_BYTES + " to " + String.format("%,d", PacketCodec.MAX_DATAGRAM_BYTES))
                .contains("a member, 0 to " + (Header.MAX_MEMBERS - 1))
                .contains("at most " + PacketCodec.MAX_HINT_BYTES + " bytes")
                .contains("room for " + String.format("%,d", requests) + " bytes of requests")
                .contains("an ORDER for " + frames + " frames");
    }

    private static void assertRow(String row) {
        assertThat(lines).as(row).anyMatch(line -> line.startsWith(row));
    }
}
