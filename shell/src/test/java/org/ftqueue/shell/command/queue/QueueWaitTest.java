package org.ftqueue.shell.command.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.shell.command.queue.QueueWait.Round;
import org.junit.jupiter.api.Test;

class QueueWaitTest {
    @Test
    void aJobThatMovesBetweenTheReadingsIsNotMissed() {
        assertThat(emptyAfter(1).isIdleSince(emptyAfter(1))).isTrue();
        assertThat(emptyAfter(2).isIdleSince(emptyAfter(1))).isFalse();
    }

    private static Round emptyAfter(long pushes) {
        QueueSummary summary = new QueueSummary(1, Label.of("jobs"), 0, 0, pushes, pushes);
        return new Round(
                List.of(new QueueDetails(summary, 0, 0, 0, 0, QueueOptions.DEFAULT, QueueTraffic.UNKNOWN)),
                Optional.empty());
    }
}
