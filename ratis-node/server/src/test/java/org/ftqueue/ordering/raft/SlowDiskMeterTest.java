package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.ftqueue.ordering.raft.disk.FsyncTimes;
import org.ftqueue.report.NodeDisk;
import org.junit.jupiter.api.Test;

/** From the times of single fsyncs, one a second, to the verdict. */
class SlowDiskMeterTest {
    private final FsyncTimes times = new FsyncTimes();
    private final SlowDiskMeter meter = new SlowDiskMeter();

    private NodeDisk after(int count, long fsyncMillis) {
        NodeDisk disk = NodeDisk.UNKNOWN;
        for (int i = 0; i < count; i++) {
            times.add(TimeUnit.MILLISECONDS.toNanos(fsyncMillis));
            disk = meter.look(1_000, times.typicalNanos());
        }
        return disk;
    }

    @Test
    void aSingleHangChangesNothing() {
        NodeDisk before = after(3, 2);
        assertThat(after(1, 60_000)).isEqualTo(before);
        assertThat(after(1, 2)).isEqualTo(before);
    }

    @Test
    void twoSlowFsyncsChangeTheEstimateButNotTheVerdict() {
        after(3, 2);
        assertThat(after(2, 500)).isEqualTo(new NodeDisk(500_000_000, false));
    }

    @Test
    void aSlowDiskStaysSlowUntilItIsClearlyFast() {
        assertThat(after(100, 199).slow()).isFalse();
        assertThat(after(6, 200).slow()).isTrue();
        assertThat(after(100, 150).slow()).isTrue();
        assertThat(after(3, 2).slow()).isTrue();
        assertThat(after(3, 2).slow()).isFalse();
    }
}
