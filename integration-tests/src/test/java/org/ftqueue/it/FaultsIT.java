package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.it.Scenario.sized;

import org.ftqueue.it.fault.FaultKind;
import org.junit.jupiter.api.Test;

/** One fault after the other under clients of queues and chat: some of the kinds, drawn anew each time, and briefly; or in full size. */
@Alone
class FaultsIT {

    @Test
    void everyGuaranteeHoldsThroughEveryFault() throws Exception {
        FaultsLauncher.Ended ended = new FaultsLauncher("every-fault-" + System.nanoTime())
                .with(
                        sized(10, 40),
                        sized(new String[] {"run", "--users", "6", "--brief", "--faults", "6"}, new String[] {
                            "run", "--faults", Integer.toString(3 * FaultKind.values().length)
                        }));
        System.out.println(ended.output());
        assertThat(ended.code()).as(ended.output()).isZero();
    }
}
