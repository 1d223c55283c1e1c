package org.ftqueue.it.load.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.job.JobChecks;
import org.ftqueue.it.check.work.WorkHistory;
import org.ftqueue.it.check.work.WorkHistoryText;
import org.ftqueue.it.load.memory.MemoryCluster;
import org.junit.jupiter.api.Test;

/** The load of jobs and its checks, against the real state machine in memory. */
@Slow
class JobLoadTest {
    /** So no run is undecided because its random clients were slow or unlucky. */
    @Test
    void theScriptsAloneHaveEveryCase() throws Exception {
        assertThat(JobChecks.findings(history(0)))
                .hasSize(12)
                .extracting(JobChecks.Finding::verdict)
                .containsOnly(new Verdict.Passed());
    }

    @Test
    void randomClientsHaveEachCaseOftenAndBreakNoClaim() throws Exception {
        WorkHistory history = history(Tier.sized(1_000, 5_000));
        assertThat(WorkHistoryText.read(WorkHistoryText.write(history))).isEqualTo(history);
        assertThat(JobChecks.findings(history)).allSatisfy(finding -> {
            assertThat(finding.verdict()).isEqualTo(new Verdict.Passed());
            assertThat(finding.cases().values()).as(finding.toString()).allMatch(count -> count >= 5);
        });
    }

    private static WorkHistory history(int rounds) throws InterruptedException {
        return JobsInMemory.history(new MemoryCluster(), rounds, new SplittableRandom(Tier.seed()));
    }
}
