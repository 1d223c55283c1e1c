package org.ftqueue.shell.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueuePage;
import org.ftqueue.api.QueueTraffic;
import org.junit.jupiter.api.Test;

class StuckQueueCountTest {
    private static final QueueDetails STUCK = still(Diagnosis.STUCK_MILLIS);
    private static final QueueDetails WAITING = still(Diagnosis.STUCK_MILLIS - 1);

    private final List<Integer> asked = new ArrayList<>();

    private static QueueDetails still(long millis) {
        return queue(Optional.of(new Diagnosis("noWorker", false, millis, "", "")));
    }

    private static QueueDetails queue(Optional<Diagnosis> diagnosis) {
        QueuePage.QueueSummary summary = new QueuePage.QueueSummary(1, Label.of("jobs"), 1, 1, 1, 0);
        return new QueueDetails(
                summary, 0, 0, 0, 0, QueueOptions.DEFAULT, QueueTraffic.UNKNOWN.withDiagnosis(diagnosis));
    }

    /** Each page has one queue. The node answers only for the first pages. */
    private Optional<String> line(int answered, QueueDetails... queues) {
        return StuckQueueCount.line(afterId -> {
            asked.add(afterId);
            return Optional.of(
                            new QueueDetails.Page(List.of(queues[afterId]), afterId + 1, afterId + 1 < queues.length))
                    .filter(page -> afterId < answered);
        });
    }

    @Test
    void itCountsTheStuckQueuesOfAllPages() {
        assertThat(line(3, STUCK, WAITING, STUCK)).contains("2 queues are stuck; 'ftq doctor' says why");
        assertThat(line(2, WAITING, STUCK)).contains("1 queue is stuck; 'ftq doctor' says why");
        assertThat(line(1, WAITING)).isEmpty();
    }

    @Test
    void aMissingAnswerLeavesALowerBound() {
        assertThat(line(1, STUCK, STUCK)).contains("at least 1 queue is stuck; 'ftq doctor' says why");
        assertThat(line(0, STUCK)).isEmpty();
    }
}
