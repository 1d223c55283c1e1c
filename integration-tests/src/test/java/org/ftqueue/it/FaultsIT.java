package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/**
 * One fault after the other under clients of queues and chat: the main kinds once, briefly; {@code .ci/release} has all.
 * Kinds that need root are left out without it.
 */
@Alone
class FaultsIT {
    /** Some of each family: processes, disks, chunks, pauses and links. */
    private static final String KINDS =
            "kill-leader,torn-write,flip-chunks,pause-leader,isolate-leader,reset-connections,lost-answers";

    @Test
    void everyGuaranteeHoldsThroughEveryFault() throws Exception {
        FaultsLauncher.Ended ended = new FaultsLauncher("every-fault-" + System.nanoTime())
                .with(20, "run", "--users", "6", "--brief", "--kinds", KINDS);
        System.out.println(ended.output());
        // Such a run shows neither a bug nor that the guarantees hold, so the test counts as skipped.
        Assumptions.assumeFalse(ended.lackedCpuTime(), "undecided for lack of CPU time; repeat it on an idle machine");
        assertThat(ended.code()).as(ended.output()).isZero();
        // These claims are made only if the load did such things.
        assertThat(ended.output())
                .contains(
                        "No deleted item",
                        "Each retried dead letter",
                        "No paused queue",
                        "No id was given twice",
                        "Each tenant got its turn",
                        "While a majority was healthy",
                        "Each /readyz");
        if (System.getProperty("user.name").equals("root")) {
            assertThat(ended.output()).doesNotContain("left out");
        }
    }
}
