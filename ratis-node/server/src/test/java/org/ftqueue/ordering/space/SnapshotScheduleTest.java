package org.ftqueue.ordering.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.internal.env.VirtualClock;
import org.junit.jupiter.api.Test;

class SnapshotScheduleTest {
    private static final RaftConfig EVERY_90_ENTRIES_3_MEBIBYTES_OR_HOUR =
            new RaftConfig(300, 600, 1, 90, 3, 3_600, 64, false);
    private static final int MEBIBYTE = 1 << 20;
    private static final LogBudget LARGE_HEAP = new LogBudget(1L << 40);

    private final VirtualClock clock = new VirtualClock();
    private final DiskSpace disk = new DiskSpace(1L << 40, 64L << 20, () -> 1L << 39);

    private long heldBytes;
    private long chunkBytes;

    private SnapshotSchedule schedule(double ahead) {
        return new SnapshotSchedule(
                EVERY_90_ENTRIES_3_MEBIBYTES_OR_HOUR,
                disk,
                LARGE_HEAP,
                ahead,
                () -> heldBytes,
                () -> chunkBytes,
                clock);
    }

    @Test
    void aSmallHeapMakesOneDueAfterFewerEntries() {
        SnapshotSchedule schedule =
                new SnapshotSchedule(RaftConfig.DEFAULT, disk, new LogBudget(128L << 20), 0, () -> 0, () -> 0, clock);
        apply(schedule, 16_383, 1);
        assertThat(schedule.due(false)).isFalse();
        apply(schedule, 1, 1);
        written(schedule);
    }

    @Test
    void entriesBytesAndAgeEachMakeOneDue() {
        SnapshotSchedule schedule = schedule(0);
        apply(schedule, 89, 1);
        assertThat(schedule.due(false)).isFalse();
        apply(schedule, 1, 1);
        written(schedule);

        apply(schedule, 2, MEBIBYTE);
        assertThat(schedule.due(false)).isFalse();
        apply(schedule, 1, MEBIBYTE);
        written(schedule);

        apply(schedule, 1, 1);
        clock.advance(Duration.ofMinutes(59));
        assertThat(schedule.due(false)).isFalse();
        clock.advance(Duration.ofMinutes(1));
        written(schedule);
    }

    @Test
    void besideALargeBacklogInChunksARestartHasLittleLogToReplayAndShortQueuesStayAsTheyWere() {
        SnapshotSchedule schedule =
                new SnapshotSchedule(RaftConfig.DEFAULT, disk, LARGE_HEAP, 0, () -> heldBytes, () -> chunkBytes, clock);
        chunkBytes = 63 * MEBIBYTE;
        apply(schedule, 1_023, MEBIBYTE);
        assertThat(schedule.due(false)).isFalse();
        apply(schedule, 1, MEBIBYTE);
        written(schedule);

        chunkBytes = 10_000L * MEBIBYTE;
        apply(schedule, 63, MEBIBYTE);
        assertThat(schedule.due(false)).isFalse();
        apply(schedule, 1, MEBIBYTE);
        written(schedule);

        for (int[] lengthAndLog : new int[][] {{20, 160}, {40, 256}, {200, 400}}) {
            heldBytes = lengthAndLog[0] * (long) MEBIBYTE;
            schedule.last(heldBytes);
            apply(schedule, lengthAndLog[1] - 1, MEBIBYTE);
            assertThat(schedule.due(false)).isFalse();
            apply(schedule, 1, MEBIBYTE);
            written(schedule);
        }
    }

    @Test
    void aLargeIndexIsNotWrittenAgainAtOnceUnlessSpaceIsShortOrTheLogIsLong() {
        long[] nanos = {0};
        SnapshotSchedule schedule = new SnapshotSchedule(
                RaftConfig.DEFAULT, disk, LARGE_HEAP, 0, () -> 0, () -> 1_000 * MEBIBYTE, () -> nanos[0]);
        schedule.pauseFor(1_000_000);
        schedule.want();
        apply(schedule, 1_023, MEBIBYTE);
        assertThat(schedule.due(false)).isFalse();
        apply(schedule, 1, MEBIBYTE);
        written(schedule);

        apply(schedule, 64, MEBIBYTE);
        nanos[0] = 50_000_000_000L;
        written(schedule);

        apply(schedule, 1, 1);
        schedule.want();
        assertThat(schedule.due(true)).isTrue();
    }

    /** Entries and age count as ever. */
    @Test
    void aLargeStateIsWrittenAfterAsMuchLogAsItWasLong() {
        SnapshotSchedule schedule = schedule(0);
        schedule.last(5 * MEBIBYTE);
        apply(schedule, 4, MEBIBYTE);
        assertThat(schedule.due(false)).isFalse();
        apply(schedule, 1, MEBIBYTE);
        written(schedule);

        schedule.last(1);
        apply(schedule, 3, MEBIBYTE);
        written(schedule);
    }

    @Test
    void aBacklogThatGrowsIsWrittenOnceAThirdOfItsLogIsNeededNoMore() {
        SnapshotSchedule schedule = schedule(0);
        apply(schedule, 30, MEBIBYTE);
        heldBytes = 30 * MEBIBYTE;
        assertThat(schedule.due(false)).isFalse();
        heldBytes = 21 * MEBIBYTE;
        assertThat(schedule.due(false)).isFalse();
        heldBytes = 20 * MEBIBYTE;
        written(schedule);

        // It stays as long as it is.
        schedule.last(heldBytes);
        apply(schedule, 20, MEBIBYTE);
        written(schedule);
    }

    @Test
    void heapThatNoSnapshotHasIsNotTakenForGrowth() {
        SnapshotSchedule schedule = schedule(0);
        heldBytes = 20 * MEBIBYTE;
        apply(schedule, 30, MEBIBYTE);
        written(schedule);

        schedule.last(2 * MEBIBYTE);
        apply(schedule, 3, MEBIBYTE);
        written(schedule);
    }

    @Test
    void nodesTakeTurnsWhenABacklogShrinks() {
        SnapshotSchedule first = schedule(0.1);
        SnapshotSchedule second = schedule(0.9);
        apply(first, 8, MEBIBYTE);
        apply(second, 8, MEBIBYTE);
        heldBytes = 5 * MEBIBYTE;

        assertThat(first.due(false)).isTrue();
        assertThat(second.due(false)).isFalse();
    }

    @Test
    void aSmallDiskHasNoRoomForTheLogOfAGrowingBacklog() {
        DiskSpace small = new DiskSpace(160 * MEBIBYTE, 0, () -> 100 * MEBIBYTE);
        SnapshotSchedule schedule = new SnapshotSchedule(
                EVERY_90_ENTRIES_3_MEBIBYTES_OR_HOUR, small, LARGE_HEAP, 0, () -> heldBytes, () -> chunkBytes, clock);
        heldBytes = 10 * MEBIBYTE;
        apply(schedule, 9, MEBIBYTE);
        assertThat(schedule.due(false)).isFalse();
        apply(schedule, 1, MEBIBYTE);
        written(schedule);
    }

    @Test
    void nothingIsDueWhileNothingIsApplied() {
        SnapshotSchedule schedule = schedule(0.9);

        clock.advance(Duration.ofDays(10));

        assertThat(schedule.due(false)).isFalse();
    }

    /** At least a seventh of the way between any two of five nodes, each time. */
    @Test
    void nodesTakeTurns() {
        List<Integer> due = new ArrayList<>();
        for (int node = 1; node <= 5; node++) {
            SnapshotSchedule schedule = schedule(SnapshotSchedule.ahead(new NodeId("n" + node)));
            for (int entry = 1; entry <= 270; entry++) {
                schedule.applied(1);
                if (schedule.due(false)) {
                    due.add(entry);
                    schedule.frozen();
                    schedule.done();
                }
            }
        }
        due.sort(null);
        assertThat(due).hasSize(15);
        for (int i = 1; i < due.size(); i++) {
            assertThat(due.get(i) - due.get(i - 1)).as("in " + due).isGreaterThanOrEqualTo(90 / 7);
        }
    }

    @Test
    void neverTwoAtATimeAndWhatIsAppliedMeanwhileCounts() {
        SnapshotSchedule schedule = schedule(0);
        apply(schedule, 90, 1);
        assertThat(schedule.due(false)).isTrue();
        schedule.frozen();
        apply(schedule, 90, 1);
        assertThat(schedule.due(false)).isFalse();

        schedule.done();

        assertThat(schedule.due(false)).isTrue();
    }

    @Test
    void whatFoundNoRoomIsTriedAgainAfterAWhile() {
        SnapshotSchedule schedule = schedule(0);
        apply(schedule, 90, 1);
        assertThat(schedule.due(false)).isTrue();
        schedule.frozen();

        schedule.postpone();

        assertThat(schedule.due(false)).isFalse();
        clock.advance(Duration.ofSeconds(SnapshotSchedule.RETRY_SECONDS));
        assertThat(schedule.due(false)).isTrue();
    }

    /** A log that grows fast would take what is left before the while is over. */
    @Test
    void whatFoundNoRoomIsTriedAgainAfterSomeMoreLog() {
        SnapshotSchedule schedule = schedule(0);
        apply(schedule, 90, 1);
        assertThat(schedule.due(true)).isTrue();
        schedule.frozen();
        schedule.postpone();

        apply(schedule, 16, MEBIBYTE);

        assertThat(schedule.due(true)).isTrue();
    }

    /** 16 MiB of log, when 64 are kept free and the last half of them belongs to the log. */
    @Test
    void inNeedALittleLogIsEnough() {
        RaftConfig rare = new RaftConfig(300, 600, 1, 1_000_000, 256, 3_600, 64, false);
        SnapshotSchedule schedule = new SnapshotSchedule(rare, disk, LARGE_HEAP, 0, () -> 0, () -> chunkBytes, clock);

        apply(schedule, 16, MEBIBYTE);

        assertThat(schedule.due(false)).isFalse();
        assertThat(schedule.due(true)).isTrue();
    }

    private static void apply(SnapshotSchedule schedule, int entries, int bytes) {
        for (int i = 0; i < entries; i++) {
            schedule.applied(bytes);
        }
    }

    private static void written(SnapshotSchedule schedule) {
        assertThat(schedule.due(false)).isTrue();
        schedule.frozen();
        schedule.done();
    }
}
