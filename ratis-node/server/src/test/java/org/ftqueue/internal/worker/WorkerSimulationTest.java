package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.ftqueue.Tier;
import org.junit.jupiter.api.Test;

/** The Java worker in the {@link WorkerSimulation}. */
class WorkerSimulationTest {
    @Test
    void eachSeedPasses() {
        // Seed 6: the listener heard events after the worker's end.
        // Seed 3638360666: a time without a leader used up the client's sessions.
        // Seeds 4117536151 and 4117536643: a take and an acknowledgement outlasted the deadline behind a large request.
        SimulatedSeeds.check(
                JavaWorkers::new,
                Tier.sized(40, 2_000),
                LongStream.of(6, 3_638_360_666L, 4_117_536_151L, 4_117_536_643L));
    }

    @Test
    void workGoesOnBesideEachBadJob() {
        BadJobTrial.checkAll(JavaWorkers::new);
    }

    @Test
    void aJobThatKillsItsWorkerDiesAlone() {
        SuspectTrial.checkAll(JavaWorkers::new);
    }

    @Test
    void leasesOutlastLargeRequestsThatWait() {
        BulkTrial.checkAll(JavaWorkers::new);
    }

    @Test
    void aSeedRepeatsExactly() {
        assertThat(new WorkerSimulation(1).run(JavaWorkers::new).trace())
                .isEqualTo(new WorkerSimulation(1).run(JavaWorkers::new).trace());
    }
}
