package org.ftqueue.statemachine.meter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.ftqueue.api.Label;
import org.ftqueue.api.RecentJobs;
import org.ftqueue.api.RecentJobs.Percentiles;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.statemachine.ReachableBytes;
import org.ftqueue.statemachine.queue.state.JobEvents;
import org.ftqueue.statemachine.queue.state.JobEvents.Ending;
import org.junit.jupiter.api.Test;

/** The precision and the bounds of the figures. */
class JobMeterTest {
    private static final long DAY_MILLIS = 1_800_000_000_000L;

    private final Random random = new Random(1);
    private final AtomicLong nanos = new AtomicLong(-5);
    private final JobMeter meter = new JobMeter(nanos::get);

    private void job(int queue, String task, String worker) {
        Label label = Label.of("q" + queue);
        byte[] holder = ItemCodec.holder(DAY_MILLIS - random.nextInt(1_000), "", worker);
        meter.record(
                new JobMeter.Entry(0, DAY_MILLIS, true),
                List.of(
                        new JobEvents.Started(queue, label, 0, 0, 1),
                        new JobEvents.Ended(queue, label, 0, Ending.ACKNOWLEDGED, task, holder, 1)));
    }

    private void pass(long millis) {
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private RecentJobs recent(int queue) {
        return meter.recent(queue, 0, true);
    }

    @Test
    void percentilesAreCloseToThoseOfTheSortedDurations() {
        for (int round = 0; round < 200; round++) {
            long[] millis = random.doubles(1 + random.nextInt(500), 0, 1 + round % 30)
                    .mapToLong(power -> (long) Math.pow(2, power) - 1)
                    .toArray();
            RecentDurations durations = new RecentDurations();
            for (int i = 0; i < millis.length; i++) {
                if (i == round) {
                    durations.rotate();
                }
                durations.add(millis[i]);
            }
            Arrays.sort(millis);
            Percentiles found = durations.percentiles();

            assertThat(found.p50Millis()).isCloseTo(percentile(millis, 50), withinPercentage(7));
            assertThat(found.p95Millis()).isCloseTo(percentile(millis, 95), withinPercentage(7));
            assertThat(found.p99Millis()).isCloseTo(percentile(millis, 99), withinPercentage(7));
            assertThat(found.maxMillis()).isEqualTo(percentile(millis, 100));
        }
    }

    private static long percentile(long[] sorted, int percent) {
        return sorted[(int) Math.ceil(sorted.length * percent / 100.0) - 1];
    }

    @Test
    void arrivalsAreAsPreciseAsTheirAgeNeedsInBoundedMemory() {
        Arrivals arrivals = new Arrivals();
        long[] stamps = new long[50_000];
        for (int item = 1; item < stamps.length; item++) {
            stamps[item] = stamps[item - 1] + random.nextInt(2_000_000);
            arrivals.note(item, stamps[item]);
            int asked = Math.max(1, item - random.nextInt(1 << random.nextInt(14)));

            assertThat(stamps[asked] - arrivals.earliestNanos(asked))
                    .isBetween(0L, Math.max(1_000_000, (stamps[item] - stamps[asked]) / 16));
            assertThat(arrivals.heldBytes()).isLessThan(8_000);
        }
    }

    @Test
    void figuresCoverFiveToTenMinutesAndAnIdleQueueKeepsItsHistograms() {
        for (int second = 0; second < 1_000; second++) {
            job(1, second < 600 ? "old" : "new", "w");
            pass(1_000);
        }

        assertThat(recent(1).attempts().count()).isEqualTo(400);
        assertThat(recent(1).attempts().perSecond()).isEqualTo(1);
        assertThat(recent(1).tasks())
                .containsExactly(new RecentJobs.Task("new", recent(1).attempts()));
        pass(600_000);
        assertThat(recent(1)).isEqualTo(RecentJobs.NONE);
        assertThat(meter.histograms().get(0).queue()).contains(Label.of("q1"));
    }

    @Test
    void aLastingFloodOfNamesHidesNeitherAnEarlierNorALaterTask() {
        job(1, "earlier", "w");
        job(1, "earlier", "w");
        for (int i = 0; i < 20_000; i++) {
            job(1, i > 1_000 && random.nextInt(50) == 0 ? "later" : "junk" + i, "w");
            pass(10);
        }

        assertThat(recent(1).tasks())
                .extracting(RecentJobs.Task::name)
                .startsWith("later", "earlier")
                .endsWith("")
                .hasSizeLessThanOrEqualTo(JobMeter.MOST_NAMES_OF_QUEUE + 1);
        assertThat(recent(1).tasks().stream()
                        .mapToLong(task -> task.attempts().count())
                        .sum())
                .isEqualTo(20_002);
    }

    @Test
    void floodsInOtherQueuesLeaveAQueueItsNames() {
        for (int i = 0; i < 50_000; i++) {
            job(2 + i % 60, "junk" + i, "junk" + i);
            if (i > 10_000 && i % 100 == 0) {
                job(1, "real", "w");
            }
            pass(1);
        }

        assertThat(recent(1).tasks().get(0).name()).isEqualTo("real");
        assertThat(recent(1).workers()).hasSize(1);
        assertThat(IntStream.rangeClosed(1, 61)
                        .map(queue -> recent(queue).tasks().size() - 1)
                        .sum())
                .isLessThanOrEqualTo(JobMeter.MOST_TASKS);
        assertThat(IntStream.rangeClosed(1, 61)
                        .map(queue -> recent(queue).workers().size())
                        .sum())
                .isLessThanOrEqualTo(JobMeter.MOST_WORKERS);
    }

    @Test
    void amongAHundredThousandQueuesABusyOneGetsFiguresAndSeries() {
        int busy = 200_000;
        for (int queue = 1; queue <= 100_000; queue++) {
            job(queue, "mail", "w");
            if (queue > 10_000 && queue % 100 == 0) {
                job(busy, "mail", "w");
            }
            pass(4);
        }

        assertThat(recent(busy).tasks()).hasSize(1);
        assertThat(meter.histograms())
                .hasSize(QueueSeries.MOST_NAMED + 1)
                .anySatisfy(series -> assertThat(series.queue()).contains(Label.of("q" + busy)));
        assertThat(meter.histograms().stream()
                        .flatMap(series -> series.runTime().counts().stream())
                        .reduce(0L, Long::sum))
                .as("all jobs, but the single one of each replaced series")
                .isEqualTo(100_900 - QueueSeries.MOST_REPLACED);
        assertThat(meter.heldBytes()).isLessThan(2_500L * JobMeter.MOST_QUEUES);
    }

    @Test
    void onlyTheLatestJobsOnDiskKeepTheirTasksAndAFailedOneDoesSoUntilItIsAcknowledged() {
        SpilledNames names = new SpilledNames();
        IntStream.rangeClosed(0, 4_000).forEach(job -> names.add(new JobEvents.Spilled(1, job, "mail")));

        assertThat(names.taskOf(ended(1, 0, Ending.ACKNOWLEDGED, ""))).isEmpty();
        assertThat(names.taskOf(ended(1, 1, Ending.FAILED, "own"))).isEqualTo("own");
        assertThat(names.taskOf(ended(1, 1, Ending.FAILED, ""))).isEqualTo("mail");
        assertThat(names.taskOf(ended(1, 1, Ending.ACKNOWLEDGED, ""))).isEqualTo("mail");
        assertThat(names.taskOf(ended(1, 1, Ending.ACKNOWLEDGED, ""))).isEmpty();
    }

    /** Its take has named no holder. */
    private static JobEvents.Ended ended(int queue, long job, Ending ending, String task) {
        return new JobEvents.Ended(queue, Label.of("q" + queue), job, ending, task, new byte[0], 1);
    }

    @Test
    void theEventsOfOneEntryCountForTheirOwnQueues() {
        meter.record(
                new JobMeter.Entry(0, DAY_MILLIS, true),
                List.of(
                        new JobEvents.Started(1, Label.of("q1"), 0, 0, 1),
                        new JobEvents.Started(2, Label.of("q2"), 0, 0, 1),
                        ended(1, 0, Ending.ACKNOWLEDGED, "mail"),
                        new JobEvents.Destroyed(3)));

        assertThat(recent(1).attempts().count()).isEqualTo(1);
        assertThat(recent(1).workers()).isEmpty();
        assertThat(recent(2).attempts().count()).isZero();
        assertThat(meter.histograms())
                .extracting(series -> series.waitTime().counts().get(0))
                .containsExactly(1L, 1L, 0L);
    }

    @Test
    void aQueueTakesAFreeSeriesButNotThatOfAnEquallyBusyQueue() {
        int last = QueueSeries.MOST_NAMED + 1;
        IntStream.rangeClosed(1, last).forEach(queue -> job(queue, "mail", "w"));
        pass(300_000);
        assertThat(recent(last).attempts().count()).isEqualTo(1);
        assertThat(meter.histograms()).noneMatch(series -> series.queue().equals(Optional.of(Label.of("q" + last))));

        IntStream.rangeClosed(1, last).forEach(queue -> job(queue, "mail", "w"));
        meter.record(new JobMeter.Entry(0, DAY_MILLIS, true), List.of(new JobEvents.Destroyed(1)));
        pass(300_000);
        assertThat(recent(last).attempts().count()).isEqualTo(1);
        assertThat(meter.histograms()).anyMatch(series -> series.queue().equals(Optional.of(Label.of("q" + last))));
    }

    @Test
    void theCountedHeapIsTheRealOne() {
        QueueJobs queue = new QueueJobs(1, Label.of("q"), new Busiest.Quota(9, 9), new Busiest.Quota(9, 9), 0);
        for (int i = 0; i < 1_000; i++) {
            queue.arrivals.note(i, TimeUnit.SECONDS.toNanos(i));
            queue.started(random.nextInt(1_000), i, 0);
            queue.ended("task" + i % 5, Ending.ACKNOWLEDGED, random.nextInt(1_000), 0);
            queue.settledBy(
                    new QueueJobs.WorkerKey("app" + i % 3, "w" + i % 3), Ending.ACKNOWLEDGED, random.nextInt(1_000), 0);
        }

        assertThat(queue.heldBytes()).isCloseTo(ReachableBytes.of(queue), withinPercentage(10));
    }
}
