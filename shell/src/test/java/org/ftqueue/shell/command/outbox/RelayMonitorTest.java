package org.ftqueue.shell.command.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RelayMonitorTest {
    @Test
    void aMissingRightFailsTheCheckAsAMissingQueueDoes() {
        assertThat(RelayMonitor.queuesFailure(0, 0)).isEmpty();
        assertThat(RelayMonitor.queuesFailure(0, 2).orElseThrow())
                .contains("lacks a right (2)")
                .doesNotContain("exist");
        assertThat(RelayMonitor.queuesFailure(1, 2).orElseThrow()).contains("do not exist (1)", "lacks a right (2)");
    }
}
