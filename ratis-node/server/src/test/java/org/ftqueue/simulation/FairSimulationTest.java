package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.ftqueue.Dice;
import org.ftqueue.PlantedBug;
import org.ftqueue.Slow;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Label;
import org.ftqueue.api.Rate;
import org.ftqueue.simulation.Conditions.Fault;
import org.ftqueue.simulation.Conditions.Handling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A fair queue through crashes and changes of leader, and a bug each in turns, leases and rates that the same run must find. */
@Slow
class FairSimulationTest {
    enum Mutant {
        A_PUSH_COSTS_ITS_GROUP_THE_TURN(
                "Turns.java",
                "before.readyCount() == 0 && after.readyCount() > 0",
                "before.readyCount() < after.readyCount()"),
        AN_EXPIRED_LEASE_LEAKS_ITS_PLACE(
                "FairGroup.java",
                "Blockage after = blockageAfter(item.number());",
                "Blockage after = blockageAfter(item.number());"
                        + " int leased = this.leased + (sign > 0 && item.leaseHolds() ? 1 : 0);"),
        AN_EMPTY_GROUP_EVADES_ITS_RATE(
                "FairGroup.java", "itemCount() == 0 && pace.equals(Pace.FREE)", "itemCount() == 0");

        private final String file;
        private final String right;
        private final String wrong;

        Mutant(String file, String right, String wrong) {
            this.file = file;
            this.right = right;
            this.wrong = wrong;
        }
    }

    private static Run.Result run() {
        return run(400, new Fairness(true, 2, Rate.perSecond(2), 0), false);
    }

    private static Run.Result run(int items, Fairness limits, boolean late) {
        Conditions.Jobs jobs = new Conditions.Jobs(
                Label.of("jobs"),
                items,
                400,
                10,
                30,
                0,
                0,
                3,
                0,
                0,
                false,
                20,
                List.of(Handling.ACKNOWLEDGE, Handling.ACKNOWLEDGE, Handling.ABANDON),
                false,
                2_000,
                0,
                Handling.ACKNOWLEDGE,
                Conditions.Tracking.NONE);
        Tenants tenants = new Tenants(limits, jobs.groups(), 1, true, false, late);
        Set<Fault> faults = Set.of(Fault.LEADER_CHANGE, Fault.CRASH, Fault.LOST_ANSWERS);
        return new Run(new Dice(1), new Conditions(64, 256, 32, 16_384, 1, 100, 2, faults, 0, List.of(jobs), tenants))
                .complete();
    }

    @Test
    void theRunPasses() {
        Run.Result result = run();
        assertThat(result.violations()).isEmpty();
        assertThat(result.reached()).contains("chunk loaded", "snapshot written", "waiter woken", "SqsReceive");
    }

    @Test
    void aQueueInUseBecomesFair() {
        Run.Result result = run(1_200, new Fairness(true, 2, Rate.NONE, 0), true);

        assertThat(result.violations()).isEmpty();
        assertThat(result.reached()).contains("conversion goes on", "conversion ended");
    }

    @ParameterizedTest
    @EnumSource
    void theModelDisagrees(Mutant mutant, @TempDir Path directory) throws Exception {
        PlantedBug bug = new PlantedBug("statemachine/queue/items/" + mutant.file, mutant.right, mutant.wrong);
        assertThat(bug.call(getClass(), "failedChecks", directory)).asString().contains(Check.ANSWERS.name());
    }

    static Set<Check> failedChecks() {
        return run().violations().keySet();
    }
}
