package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.it.Scenario.sized;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.ftqueue.NeedsRoot;
import org.ftqueue.it.fault.FaultKind;
import org.junit.jupiter.api.Test;

/**
 * One fault after the other under clients of queues and chat: six random kinds, briefly; or each kind three times in full size. With
 * {@code -Dftq.faults=hold-thread,torn-write} it runs each of the named kinds once. Kinds that need root are left out without it.
 */
@Alone
class FaultsIT {

    @Test
    void everyGuaranteeHoldsThroughEveryFault() throws Exception {
        FaultsLauncher.Ended ended =
                new FaultsLauncher("every-fault-" + System.nanoTime()).with(sized(15, 60), arguments());
        System.out.println(ended.output());
        assertThat(ended.code()).as(ended.output()).isZero();
    }

    /** An ordinary user cannot inject these, and the run above then leaves them out. */
    @Test
    @NeedsRoot
    void everyGuaranteeHoldsThroughEveryFaultOfDisks() throws Exception {
        List<String> kinds = Arrays.stream(FaultKind.values())
                .filter(FaultKind::needsDisks)
                .map(FaultKind::toString)
                .toList();
        List<String> arguments = new ArrayList<>(List.of("run", "--kinds", String.join(",", kinds)));
        arguments.addAll(
                sized(List.of("--users", "6", "--brief"), List.of("--faults", Integer.toString(3 * kinds.size()))));
        FaultsLauncher.Ended ended = new FaultsLauncher("disk-faults-" + System.nanoTime())
                .with(sized(10, 40), arguments.toArray(String[]::new));
        System.out.println(ended.output());
        assertThat(ended.code()).as(ended.output()).isZero();
        assertThat(ended.output()).doesNotContain("left out");
    }

    private static String[] arguments() {
        String kinds = System.getProperty("ftq.faults", "");
        if (!kinds.isEmpty()) {
            return new String[] {"run", "--users", "6", "--brief", "--kinds", kinds};
        }
        return sized(new String[] {"run", "--users", "6", "--brief", "--faults", "6"}, new String[] {
            "run", "--faults", Integer.toString(3 * FaultKind.values().length)
        });
    }
}
