package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import org.ftqueue.it.tier.SecondTier;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/**
 * One fault after the other under clients of queues and chat: the main kinds once, briefly; {@code .ci/slices} has the others. With
 * {@code -Dftq.faults=hold-thread,torn-write} it runs each of the named kinds once. Kinds that need root are left out without it.
 */
@Alone
class FaultsIT {
    private static final String KINDS = System.getProperty("ftq.faults", "");

    @Test
    void everyGuaranteeHoldsThroughEveryFault() throws Exception {
        FaultsLauncher.Ended ended = new FaultsLauncher("every-fault-" + System.nanoTime()).with(20, arguments());
        System.out.println(ended.output());
        // Such a run shows neither a bug nor that the guarantees hold, so the test counts as skipped.
        Assumptions.assumeFalse(ended.lackedCpuTime(), "undecided for lack of CPU time; repeat it on an idle machine");
        assertThat(ended.code()).as(ended.output()).isZero();
        if (KINDS.isEmpty()) {
            // These claims are made only if the load did such things; a run of one fault may be too short for that.
            assertThat(ended.output())
                    .contains(
                            "No deleted item",
                            "Each retried dead letter",
                            "No paused queue",
                            "No id was given twice",
                            "Each tenant got its turn",
                            "While a majority was healthy",
                            "Each /readyz");
        }
        if (System.getProperty("user.name").equals("root")) {
            assertThat(ended.output()).doesNotContain("left out");
        }
    }

    private static String[] arguments() {
        String kinds = KINDS.isEmpty() ? String.join(",", SecondTier.FAULTS) : KINDS;
        return new String[] {"run", "--users", "6", "--brief", "--kinds", kinds};
    }
}
