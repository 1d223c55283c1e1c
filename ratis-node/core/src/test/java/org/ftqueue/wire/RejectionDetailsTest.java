package org.ftqueue.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RejectionDetail.LockedOut;
import org.ftqueue.api.RejectionDetail.MissingRight;
import org.ftqueue.api.RejectionDetail.Obstacle;
import org.ftqueue.api.RejectionDetail.QueueFull;
import org.ftqueue.api.RejectionDetail.RefusedStep;
import org.ftqueue.internal.cluster.CopyProgress;
import org.ftqueue.internal.wire.DetailCodec;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.datagram.ReplyList;
import org.ftqueue.report.RejectionHints;
import org.junit.jupiter.api.Test;

class RejectionDetailsTest {
    private static List<String[]> rows() throws IOException {
        return Files.readAllLines(Path.of("../client/src/test/resources/rejection-details.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" \\| ?", -1))
                .toList();
    }

    @Test
    void theHintsAreThoseThatReplicasHaveStored() throws IOException {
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
    void eachHintGivesItsDetailsAndAClientReadsThem() throws IOException {
        for (String[] row : rows()) {
            Reason reason = Reason.valueOf(row[0]);
            Outcome stored = Outcome.rejected(reason, row[1]);
            for (boolean asked : List.of(false, true)) {
                Outcome outcome = asked ? RejectionHints.withDetails(stored) : stored;
                boolean detailed = asked && !row[2].isEmpty();
                WireWriter expected =
                        new WireWriter().u8(0x82).u64(1).u8(detailed ? 4 : 2).position(Position.NONE);
                if (detailed) {
                    expected.bytes16(HexFormat.of().parseHex(row[2].replace(" ", "")));
                }
                expected.u16(reason.code()).raw(row[1].getBytes(StandardCharsets.UTF_8));

                WireWriter out = new WireWriter();
                FrameCodec.answer(out, 1, outcome);

                byte[] body = Arrays.copyOfRange(out.array(), 8, out.length());
                assertThat(body).as(row[1]).isEqualTo(expected.toByteArray());
                assertThat(FrameCodec.decodeNode(new WireReader(body))).isEqualTo(new NodeFrame.Answer(1, outcome));
                assertThat(ReplyList.decode(ReplyList.encode(List.of(outcome)))).containsExactly(outcome);
            }
        }
    }

    @Test
    void wordsThatMakeALabelTooLongGiveNoDetail() {
        String label = "\u00e9".repeat(200);
        for (Outcome outcome : List.of(
                Outcome.rejected(Reason.NO_SUCH_QUEUE, "there is no queue with label '" + label + "'"),
                Outcome.rejected(Reason.ACCESS_DENIED, "'ann' needs the right 'push' on queue '" + label + "'"))) {
            assertThat(RejectionHints.withDetails(outcome)).isEqualTo(outcome);
        }
    }

    @Test
    void theDetailsBeforeAnUnknownKindAreRead() {
        byte[] known = Golden.bytes("details");
        byte[] newer = new WireWriter().raw(known).u8(99).u64(-1).toByteArray();

        assertThat(DetailCodec.decode(newer))
                .isEqualTo(DetailCodec.decode(known))
                .containsExactly(new MissingRight("ann", "push", QueueRef.of(Label.of("q"))), new RefusedStep(1, 2));
        assertThat(DetailCodec.decode(new byte[] {99, 1})).isEmpty();
        byte[] fullInAnotherUnit =
                new WireWriter().u8(16).text16("q").u8(2).u64(1).u64(2).u64(3).toByteArray();
        assertThat(DetailCodec.decode(fullInAnotherUnit)).isEmpty();
    }

    @Test
    void aStepIsNotTheCauseOfARejection() {
        QueueFull full = new QueueFull("q", false, 1, 2, 3);
        Outcome.Rejected alone = detailed(Reason.LIMIT_EXCEEDED, RejectionHints.of(full));
        Outcome.Rejected step = detailed(Reason.LIMIT_EXCEEDED, "operation 2 of 3: " + alone.hint());

        assertThat(new RejectedException(step).detail()).contains(full);
        assertThat(step.withoutStep()).isEqualTo(alone);
        assertThat(detailed(Reason.LEASE_LOST, "operation 2 of 3: it is over").detail())
                .isEmpty();
    }

    private static Outcome.Rejected detailed(Reason reason, String hint) {
        return RejectionHints.withDetails((Outcome.Rejected) Outcome.rejected(reason, hint));
    }
}
