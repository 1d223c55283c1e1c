package org.ftqueue.it.load.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.Level;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.job.JobChecks;
import org.ftqueue.it.check.work.WorkHistory;
import org.ftqueue.it.check.work.WorkHistoryText;
import org.ftqueue.it.load.memory.MemoryCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The load of jobs and its checks, against the real state machine in memory. */
@Slow
class JobLoadTest {
    static Stream<Level> levels() {
        return Level.KNOWN.stream().filter(level -> level.isAtLeast(Level.FOURTH));
    }

    /** So no run is undecided because its random clients were slow or unlucky. */
    @ParameterizedTest
    @MethodSource("levels")
    void theScriptsAloneHaveEveryCase(Level level) throws Exception {
        assertThat(JobChecks.findings(history(level, 0), level))
                .hasSize(Map.of(4, 4, 5, 6, 6, 10).getOrDefault(level.number(), 11))
                .extracting(JobChecks.Finding::verdict)
                .containsOnly(new Verdict.Passed());
    }

    @Test
    void anUpgradeFromLevel5SendsNoCommandOfLongJobs() throws Exception {
        assertThat(WorkHistoryText.write(history(Level.FIFTH, 100)))
                .contains(" ack ")
                .doesNotContain(" checkpoint ", " cancel ", " restart ");
    }

    @Test
    void randomClientsHaveEachCaseOftenAndBreakNoClaim() throws Exception {
        WorkHistory history = history(Level.NEWEST, Tier.sized(1_000, 5_000));
        assertThat(WorkHistoryText.read(WorkHistoryText.write(history))).isEqualTo(history);
        assertThat(JobChecks.findings(history, Level.NEWEST)).allSatisfy(finding -> {
            assertThat(finding.verdict()).isEqualTo(new Verdict.Passed());
            assertThat(finding.cases().values()).as(finding.toString()).allMatch(count -> count >= 5);
        });
    }

    private static WorkHistory history(Level level, int rounds) throws InterruptedException {
        return JobsInMemory.history(new MemoryCluster(), level, rounds, new SplittableRandom(Tier.seed()));
    }
}
