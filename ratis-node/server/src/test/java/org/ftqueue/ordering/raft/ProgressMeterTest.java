package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.ftqueue.api.NodeId;
import org.ftqueue.observe.Progress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The waits of a node, in simulated time. */
class ProgressMeterTest {
    private static final long STEP = ProgressWatch.LOOK_MILLIS;

    /** A node that always has entries to write. */
    private static final class Node {
        final ProgressMeter meter = new ProgressMeter(new NodeId("n1"));
        long looks;
        long flushed;
        long leftMillis;

        Progress look(long nextWriteMillis) {
            looks++;
            leftMillis -= STEP;
            if (leftMillis <= 0) {
                flushed++;
                leftMillis = nextWriteMillis;
            }
            return meter.look(STEP, looks, new ProgressMeter.Sample(looks, flushed + 1, flushed, flushed, -1, flushed));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 2_000, 4_000, 20_000})
    void aDiskIsNotFasterThanAnotherWhoseWritesTakeUpToTwiceAsLong(int writeMillis) {
        Random random = new Random(writeMillis);
        Node leader = new Node();
        Node follower = new Node();
        for (int look = 0; look < 10_000; look++) {
            Progress own = leader.look(writeMillis + random.nextInt(writeMillis));
            follower.look(writeMillis + random.nextInt(writeMillis));

            assertThat(own.stalled() && StalledLeader.isFaster(follower.meter.slowestMillis(), own.diskWaitMillis()))
                    .as("look %d", look)
                    .isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2_000})
    void aSlowDiskIsFasterThanOneThatHasHungForSevenSeconds(int writeMillis) {
        Node follower = new Node();
        for (int look = 0; look < 100; look++) {
            follower.look(writeMillis);
        }

        assertThat(StalledLeader.isFaster(follower.meter.slowestMillis(), 7_000))
                .isTrue();
    }

    @Test
    void aDiskThatHasRecoveredCountsAsFastAgain() {
        Node node = new Node();
        node.look(60_000);
        while (node.flushed == 1) {
            node.look(1);
        }
        assertThat(node.meter.slowestMillis()).isEqualTo(60_000 - STEP);

        for (long millis = 0; millis < ProgressMeter.RECOVERY_MILLIS; millis += STEP) {
            assertThat(node.look(1)).isEqualTo(Progress.OK);
        }
        assertThat(node.meter.slowestMillis()).isZero();
    }

    @Test
    void aPauseOfTheProcessIsNoStall() {
        ProgressMeter meter = new Node().meter;
        meter.look(STEP, 0, ProgressMeter.Sample.NONE);

        assertThat(meter.look(60_000, 0, ProgressMeter.Sample.NONE).failure()).isEmpty();
    }

    @Test
    void aNodeIsCaughtUpWithALeaderAllKnownEntriesAndADiskThatWorks() {
        ProgressMeter meter = new Node().meter;
        meter.look(STEP, 1, new ProgressMeter.Sample(1, 8, 8, 8, -1, 8));
        assertThat(meter.isCaughtUp()).as("no leader").isFalse();
        meter.look(STEP, 2, new ProgressMeter.Sample(2, 8, 8, 8, 9, 8));
        assertThat(meter.isCaughtUp()).as("behind").isFalse();
        for (long millis = 0; millis <= ProgressMeter.SLOW_MILLIS; millis += STEP) {
            meter.look(STEP, 3, new ProgressMeter.Sample(3 + millis, 9, 9, 9, 9, 9));
            assertThat(meter.isCaughtUp()).as("its disk hangs").isEqualTo(millis < ProgressMeter.SLOW_MILLIS);
        }
    }

    @Test
    void aNodeThatWaitsForOthersMakesNoProgressButIsNotStalled() {
        ProgressMeter meter = new Node().meter;
        Progress progress = Progress.OK;
        for (long millis = 0; millis <= ProgressMeter.REPLICATION_MILLIS; millis += STEP) {
            assertThat(progress).isEqualTo(Progress.OK);
            progress = meter.look(STEP, millis, new ProgressMeter.Sample(millis, 8, 8, 7, 8, 7));
        }

        assertThat(progress.stalled()).isFalse();
        assertThat(progress.failure().orElseThrow()).contains("waited for an entry to be replicated for 5 s");
    }
}
