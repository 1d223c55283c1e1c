package org.ftqueue.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.ftqueue.api.CopyProgress;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail.LockedOut;
import org.ftqueue.api.RejectionDetail.Obstacle;
import org.ftqueue.api.RejectionDetail.QueueFull;
import org.ftqueue.api.RejectionHints;
import org.junit.jupiter.api.Test;

class RejectionDetailsTest {
    private static List<String[]> rows() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/rejection-details.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" \\| ?", -1))
                .toList();
    }

    @Test
    void theHintsAreThoseThatReleasedClientsRead() throws IOException {
        Label queue = Label.of("q");
        assertThat(rows().stream().map(row -> row[1]))
                .startsWith(
                        RejectionHints.of(Obstacle.PAUSED, queue, ""),
                        RejectionHints.of(Obstacle.RATE, queue, "100/s"),
                        RejectionHints.of(Obstacle.MAX_LEASED, queue, "20"),
                        RejectionHints.of(Obstacle.SEARCHING, queue, ""),
                        RejectionHints.of(Obstacle.GROUPS, queue, ""),
                        RejectionHints.of(Obstacle.STALLED, queue, "7-0"),
                        RejectionHints.of(new QueueFull("q", false, 1, 2, 3)),
                        RejectionHints.of(new QueueFull("q", true, 1, 2, 3)),
                        RejectionHints.of(new CopyProgress(1, 2)),
                        RejectionHints.of(new LockedOut("o'n")));
    }

    @Test
    void onlyAClientThatAskedGetsTheBytesOfADetail() throws IOException {
        for (String[] row : rows()) {
            Reason reason = Reason.valueOf(row[0]);
            Outcome outcome = Outcome.rejected(reason, row[1]);
            for (boolean asked : List.of(false, true)) {
                boolean detailed = asked && !row[2].isEmpty();
                WireWriter expected =
                        new WireWriter().u8(0x82).u64(1).u8(detailed ? 4 : 2).position(Position.NONE);
                if (detailed) {
                    expected.bytes16(HexFormat.of().parseHex(row[2].replace(" ", "")));
                }
                expected.u16(reason.code()).raw(row[1].getBytes(StandardCharsets.UTF_8));

                WireWriter out = new WireWriter();
                FrameCodec.answer(out, 1, outcome, asked);

                byte[] body = Arrays.copyOfRange(out.array(), 8, out.length());
                assertThat(body).as(row[1]).isEqualTo(expected.toByteArray());
                assertThat(FrameCodec.decodeNode(new WireReader(body))).isEqualTo(new NodeFrame.Answer(1, outcome));
            }
        }
    }
}
