package org.ftqueue.shell.command.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.ftqueue.api.Label;
import org.ftqueue.report.LargestQueues;
import org.ftqueue.report.NodeSpace;
import org.ftqueue.report.QueueSpace;
import org.ftqueue.wire.SpaceCodec;
import org.junit.jupiter.api.Test;

class SpaceCheckTest {
    private static NodeSpace answer(long heapMebibytes, long diskMebibytes) {
        QueueSpace jobs = new QueueSpace(Label.of("jobs"), 60 << 20, 2 << 20);
        QueueSpace mail = new QueueSpace(Label.of("mail"), 1, 50 << 20);
        return SpaceCodec.decode(SpaceCodec.encode(new NodeSpace(
                new NodeSpace.Use(heapMebibytes << 20, 100 << 20, 1),
                new NodeSpace.Use(diskMebibytes << 20, 100 << 20, 1),
                new LargestQueues(List.of(jobs, mail), List.of(mail, jobs)))));
    }

    @Test
    void itWarnsOfTheFullestNodesAndNamesTheLargestQueues() {
        assertThat(new SpaceCheck(() -> Map.of("n1", answer(80, 70), "n2", answer(70, 100))).examine())
                .allMatch(row -> row.verdict() == Verdict.WARNING)
                .map(row -> row.subject() + ": " + row.finding())
                .containsExactly(
                        "heap of n1: nearly full: 80 of 100 MiB are used; the largest queues: 'jobs' 60 MiB",
                        "disk of n2: full: 100 of 100 MiB are used; the largest queues: 'mail' 50 MiB, 'jobs' 2 MiB");
    }

    @Test
    void lessThanFourFifthsIsFine() {
        assertThat(new SpaceCheck(() -> Map.of("n1", answer(79, 79))).examine())
                .map(Finding::verdict)
                .containsExactly(Verdict.OK, Verdict.OK);
    }

    @Test
    void aSupportDumpNamesNoQueue() {
        assertThat(new Report(new SpaceCheck(() -> Map.of("n1", answer(79, 79))).examine())
                        .withoutLabels()
                        .findings())
                .map(Finding::finding)
                .containsOnly("79 of 100 MiB are used");
    }
}
