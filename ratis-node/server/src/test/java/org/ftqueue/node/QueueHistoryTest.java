package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.report.JobFigures;
import org.ftqueue.report.QueueOverview;
import org.ftqueue.report.RecentOutcomes;
import org.junit.jupiter.api.Test;

class QueueHistoryTest {
    private static final QueueTraffic TRAFFIC = new QueueTraffic(0, OptionalDouble.of(1.26), OptionalDouble.empty());

    private final QueueHistory history = new QueueHistory();

    private static long seconds(long count) {
        return TimeUnit.SECONDS.toNanos(count);
    }

    private static QueueOverview overview(long size, int... ids) {
        QueueOutcomes outcomes = new QueueOutcomes(10 * size, size, 0, 0, 0, 0, 0);
        List<QueueOverview.Ranked> queues = IntStream.of(ids)
                .mapToObj(id -> new QueueDetails(
                        new QueueSummary(id, Label.of(id), size, 0, 0, 0),
                        1,
                        2,
                        3,
                        0,
                        QueueOptions.DEFAULT,
                        TRAFFIC,
                        QueueSettings.DEFAULT,
                        outcomes,
                        0,
                        0,
                        0,
                        0))
                .map(queue -> new QueueOverview.Ranked(queue, RecentOutcomes.NONE, false))
                .toList();
        return new QueueOverview(
                queues,
                new QueueOverview.Others(1, 100, 200, 300, 0, 0, 0, RecentOutcomes.NONE),
                0,
                0,
                TRAFFIC,
                new JobFigures(outcomes, 0, 0, 0, 0));
    }

    @Test
    void aQueueHasItsFiguresAndTheSumIncludesTheOthers() {
        history.add(seconds(0), overview(5, 1, 2));
        history.add(seconds(10), overview(7, 1, 2));

        assertThat(history.json(seconds(12), 1))
                .isEqualTo("{\"agoMillis\":[12000,2000],\"size\":[5,7],\"leased\":[1,1],\"delayed\":[2,2],"
                        + "\"dead\":[3,3],\"pushesPerSecond\":[1.3,1.3],\"popsPerSecond\":[null,null],"
                        + "\"acknowledgedPerSecond\":[null,2.0],\"failedPerSecond\":[null,0.2]}");
        assertThat(history.json(seconds(12), QueueHistory.ALL_QUEUES))
                .contains("\"size\":[110,114],\"leased\":[202,202],\"delayed\":[304,304],\"dead\":[null,null]");
        assertThat(history.json(seconds(12), 3)).contains("\"agoMillis\":[],\"size\":[]");
    }

    @Test
    void aQueueThatIsNotInTheOverviewAndANodeThatIsNotReadyLeaveOneGapEach() {
        history.add(seconds(0), overview(5, 1));
        history.add(seconds(10), overview(6, 2));
        history.add(seconds(20), overview(7, 1));
        IntStream.range(30, 1_000).forEach(second -> history.interrupt(seconds(second)));
        history.add(seconds(1_000), overview(8, 1));

        assertThat(history.json(seconds(1_000), 1))
                .contains("\"size\":[5,null,7,null,8]", "\"failedPerSecond\":[null,null,null,null,null]");
    }

    @Test
    void onlyTheLastHourIsKept() {
        IntStream.range(0, 1_000).forEach(sample -> history.add(seconds(10L * sample), overview(sample, 1)));
        history.add(seconds(10_000), overview(0, 2));

        assertThat(history.json(seconds(10_000), 1)).contains("\"size\":[641,642,", ",999,null],\"leased\"");
        assertThat(history.json(seconds(13_585), 1)).contains("\"size\":[999,null]");
    }

    @Test
    void aTeamGetsThePastOfItsOwnQueuesAndNoSumThatLacksOne() {
        history.add(seconds(0), overview(5, 1, 2));
        history.add(seconds(10), overview(7, 1, 2, 3));
        Set<Integer> own = Set.of(2, 3);

        assertThat(history.json(seconds(12), 2, own)).isEqualTo(history.json(seconds(12), 2));
        assertThat(history.json(seconds(12), 1, own)).isEqualTo(history.json(seconds(12), 99));
        assertThat(history.json(seconds(12), QueueHistory.ALL_QUEUES, own))
                .contains("\"size\":[null,14],\"leased\":[null,2]");
    }

    /** The manual promises 1.5 MiB. */
    @Test
    void queuesThatComeAndGoTakeBoundedMemoryAndDisplaceOnlyThoseThatAreGone() {
        history.add(0, overview(5, 1));
        long ofOne = history.heldBytes();
        IntStream.range(2, 300).forEach(id -> history.add(seconds(id), overview(5, id, 1)));

        assertThat(ofOne).isBetween(23_000L, 27_000L);
        assertThat(history.heldBytes()).isBetween(1L << 20, (long) (1.5 * (1 << 20)));
        assertThat(history.json(seconds(300), 1)).contains("\"size\":[5,5,");
        assertThat(history.json(seconds(300), 2)).contains("\"size\":[]");
        assertThat(history.json(seconds(300), 299)).contains("null,5],\"leased\"");
    }
}
