package org.ftqueue.shell.command.work.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.ftqueue.internal.env.DaemonThreads;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FinishedJobsTest {
    private static final Duration NEVER = Duration.ofHours(1);

    @Test
    void jobsWaitUntilAsManyHaveFinishedAsAreUnposted() throws InterruptedException {
        FinishedJobs jobs = new FinishedJobs(() -> 2, NEVER);
        for (int round = 0; round < 2; round++) {
            Thread first = DaemonThreads.start("handler", jobs::awaitOthers);
            while (first.getState() != Thread.State.TIMED_WAITING) {
                assertThat(first.isAlive()).isTrue();
            }

            jobs.awaitOthers();
            first.join();
        }
    }

    @Test
    void aJobEndsWithoutUnpostedJobsOrAfterItsWaitOrAtAnInterrupt() {
        new FinishedJobs(() -> 0, NEVER).awaitOthers();
        new FinishedJobs(() -> 9, Duration.ofMillis(1)).awaitOthers();
        Thread.currentThread().interrupt();
        new FinishedJobs(() -> 9, NEVER).awaitOthers();

        assertThat(Thread.interrupted()).isFalse();
    }
}
