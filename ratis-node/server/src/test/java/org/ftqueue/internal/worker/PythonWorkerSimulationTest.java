package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.LongStream;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.junit.jupiter.api.Test;

/** The Python worker in the {@link WorkerSimulation}. It is left to CI, since {@code mvn verify} needs no Python. */
@Slow
class PythonWorkerSimulationTest {
    @Test
    void eachSeedPasses() throws IOException {
        try (PythonProcess python = new PythonProcess()) {
            // Seed 5: the log said that a dead letter may be delivered again.
            SimulatedSeeds.check(python, Tier.sized(12, 200), LongStream.of(5));
        }
    }

    @Test
    void workGoesOnBesideEachBadJob() throws IOException {
        try (PythonProcess python = new PythonProcess()) {
            BadJobTrial.checkAll(python);
        }
    }

    @Test
    void aJobThatKillsItsWorkerDiesAlone() throws IOException {
        try (PythonProcess python = new PythonProcess()) {
            SuspectTrial.checkAll(python);
        }
    }

    @Test
    void leasesOutlastLargeRequestsThatWait() throws IOException {
        try (PythonProcess python = new PythonProcess()) {
            BulkTrial.checkAll(python);
        }
    }

    @Test
    void aSeedRepeatsExactly() throws IOException {
        // A process logs some warnings only once.
        try (PythonProcess python = new PythonProcess();
                PythonProcess another = new PythonProcess()) {
            assertThat(new WorkerSimulation(1).run(python).trace())
                    .isEqualTo(new WorkerSimulation(1).run(another).trace());
        }
    }
}
