package org.ftqueue.it.load.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.Label;
import org.ftqueue.api.Level;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.job.JobChecks;
import org.ftqueue.it.check.work.WorkHistory;
import org.ftqueue.it.check.work.WorkHistoryText;
import org.ftqueue.it.load.UserThreads;
import org.ftqueue.it.load.work.WorkRecorder;
import org.ftqueue.testing.InMemoryFtq;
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
                .hasSize(level.isAtLeast(Level.SIXTH) ? 10 : level.isAtLeast(Level.FIFTH) ? 6 : 4)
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

    static WorkHistory history(Level level, int rounds) throws Exception {
        SplittableRandom random = new SplittableRandom(Tier.seed());
        try (InMemoryFtq ftq = new InMemoryFtq()) {
            WorkRecorder recorder = new WorkRecorder(
                    () -> TimeUnit.MILLISECONDS.toNanos(ftq.clock().millis()));
            JobLoad load = new JobLoad(
                    level,
                    ftq::client,
                    label -> ftq.client().create(Label.of(label)).join(),
                    recorder);
            List<UserThreads.User> users = load.newUsers(Duration.ZERO);
            for (int round = 0; round < rounds; round++) {
                for (UserThreads.User user : users) {
                    user.step(random);
                }
                ftq.advance(Duration.ofMillis(random.nextInt(80)));
            }
            finish(load, ftq, recorder);
            return recorder.history();
        }
    }

    /** The drain waits for leases and rates. Time moves only with its requests, so that it cannot time out on a busy machine. */
    private static void finish(JobLoad load, InMemoryFtq ftq, WorkRecorder recorder) throws Exception {
        FutureTask<Void> finished = new FutureTask<>(() -> {
            load.finish();
            return null;
        });
        new Thread(finished, "drain").start();
        AtomicLong seen = new AtomicLong();
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> {
                    long answered = recorder.history().answered();
                    if (seen.getAndSet(answered) < answered) {
                        ftq.advance(Duration.ofMillis(200));
                    }
                    return finished.isDone();
                });
        finished.get();
    }
}
