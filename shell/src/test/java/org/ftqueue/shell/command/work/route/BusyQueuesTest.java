package org.ftqueue.shell.command.work.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.QueueRef;
import org.junit.jupiter.api.Test;

class BusyQueuesTest {
    private static final QueueRef QUEUE = QueueRef.of(1);
    private static final Optional<Duration> MINUTE = Optional.of(Duration.ofMinutes(1));

    private final BusyQueues queues = new BusyQueues();

    private long pausesInARoundOf(int jobs) {
        return IntStream.range(0, jobs)
                .filter(job ->
                        queues.refused(QUEUE, new ItemId(1, job, 0), MINUTE).equals(MINUTE))
                .count();
    }

    @Test
    void eachJobPausesItsQueueOnceUntilItIsAnswered() {
        assertThat(pausesInARoundOf(BusyQueues.MOST_REMEMBERED)).isEqualTo(BusyQueues.MOST_REMEMBERED);
        assertThat(pausesInARoundOf(BusyQueues.MOST_REMEMBERED)).isZero();

        queues.answered(QUEUE, new ItemId(1, 3, 0));
        assertThat(pausesInARoundOf(BusyQueues.MOST_REMEMBERED)).isOne();
    }

    /** Without these pauses, an ordinary quota makes dead letters of a backlog. */
    @Test
    void aLimitThatRefusesElevenJobsPausesAtEachRefusal() {
        int jobs = 11;
        assertThat(pausesInARoundOf(jobs)).isEqualTo(jobs);
        assertThat(pausesInARoundOf(jobs)).isEqualTo(jobs);
    }
}
