package org.ftqueue.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.Documented;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.GoldenChatTest;
import org.ftqueue.internal.wire.GoldenFramesTest;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/protocol.md} and {@code docs/internals/commands.md} say what the code does. */
class ProtocolDocumentTest {
    private static final Path DOCUMENT = Path.of("../docs/reference/protocol.md");
    private static final Path INTERNAL_COMMANDS = Path.of("../docs/internals/commands.md");
    private static final List<String> PACKAGES = List.of(
            "api.",
            "api.QueueCommand$",
            "api.JobCommand$",
            "api.QueueCommand$Query$",
            "api.QueuedItem$",
            "api.ChatCommand$",
            "internal.cluster.",
            "internal.queue.",
            "internal.wire.",
            "internal.env.",
            "report.",
            "waits.",
            "wire.",
            "statemachine.",
            "statemachine.queue.",
            "statemachine.queue.view.",
            "statemachine.chat.",
            "env.",
            "edge.",
            "edge.binary.",
            "ordering.leader.",
            "ordering.leader.turns.",
            "ordering.space.",
            "wire.demand.",
            "ordering.raft.");

    private static List<String> lines;

    @BeforeAll
    static void read() throws Exception {
        lines = Stream.concat(Files.readAllLines(DOCUMENT).stream(), Files.readAllLines(INTERNAL_COMMANDS).stream())
                .toList();
    }

    @Test
    void everyBlockOfBytesIsItsGoldenFile() {
        assertThat(Documented.checkBytes(lines)).contains("submit-push");
    }

    @Test
    void everyFrameIsInTheTable() {
        GoldenFramesTest.clientFrames().forEach((golden, frame) -> assertFrame(golden, frame.getClass(), "client"));
        GoldenFramesTest.nodeFrames().forEach((golden, frame) -> assertFrame(golden, frame.getClass(), "node"));
        assertFrame("forward-push", ClientFrame.Forward.class, "node");
    }

    private static void assertFrame(String golden, Class<?> frame, String sender) {
        assertRow(String.format("| 0x%02x | %s | %s |", Golden.bytes(golden)[8], constantName(frame), sender));
    }

    @Test
    void everyOpcodeIsInItsTable() {
        QueueOps.all().forEach(op -> assertOpcode((byte) op.opcode(), op.name()));
        Stream.concat(GoldenChatTest.commandNames(), GoldenChatTest.queryNames())
                .map(Golden::bytes)
                .forEach(bytes ->
                        assertOpcode(bytes[0], ChatCodec.operationName(bytes).substring("chat-".length())));
    }

    private static void assertOpcode(byte opcode, String operation) {
        assertRow(String.format("| 0x%02x | %s |", opcode, operation.replace('-', ' ')));
    }

    @Test
    void everyLevelIsInTheTable() {
        for (Level level : Level.KNOWN) {
            assertRow("| " + level.number() + " | " + level.since() + " |");
        }
    }

    @Test
    void everyReasonIsInTheTable() {
        for (Reason reason : EnumSet.complementOf(EnumSet.of(Reason.UNKNOWN))) {
            assertRow("| " + reason + " | " + reason.code() + " | " + (reason.passing() ? "yes" : "no") + " |");
        }
    }

    @Test
    void everyKindIsInTheTable() {
        for (Envelope.Kind kind : Envelope.Kind.values()) {
            assertRow("| " + kind + " | " + kind.code() + " |");
        }
    }

    @Test
    void everyLimitInTheTableIsTheConstantBesideIt() throws Exception {
        int limits = Documented.checkLimits(lines, PACKAGES);
        assertThat(limits).isEqualTo(72);
    }

    /** Lengths that stand in the text, not only in the table. */
    @Test
    void theTextNamesTheSameLimitsAsTheTable() {
        String text = String.join("\n", lines);
        assertThat(text)
                .contains("5 to " + String.format("%,d", FrameCodec.MAX_FRAME_BYTES))
                .contains("at most " + String.format("%,d", Envelope.MAX_COMMAND_BYTES) + " bytes");
    }

    private static void assertRow(String row) {
        assertThat(lines).as(row).anyMatch(line -> line.startsWith(row));
    }

    /** {@code STALE_READ} for {@code StaleRead}. */
    private static String constantName(Class<?> type) {
        return type.getSimpleName().replaceAll("(?<=[a-z])(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
    }
}
