package org.ftqueue.edge.binary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SlowDiskKeepAliveTest {
    private long fsyncMillis;
    private long applied;
    private int spoken;
    private final SlowDiskKeepAlive keepAlive = new SlowDiskKeepAlive(() -> fsyncMillis, () -> applied, () -> spoken++);

    /** Returns how often the node speaks in 20 s, in which it applies an entry every so many ticks. */
    private int speaks(int ticksForAnEntry) {
        spoken = 0;
        for (int tick = 0; tick < 40; tick++) {
            applied += tick % ticksForAnEntry == 0 ? 1 : 0;
            keepAlive.tick();
        }
        return spoken;
    }

    @Test
    void aNodeWithAFastDiskSendsNothing() {
        fsyncMillis = 20;
        assertThat(speaks(1)).isZero();
    }

    @Test
    void aSlowNodeSpeaksAlsoBetweenItsEntries() {
        fsyncMillis = 2_000;
        assertThat(speaks(8)).isEqualTo(40);
    }

    @Test
    void aSlowNodeThatAppliesNothingFallsSilentWithinASecond() {
        fsyncMillis = 300;
        assertThat(speaks(Integer.MAX_VALUE)).isEqualTo(2);
    }
}
