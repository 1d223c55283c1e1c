package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.ftqueue.Dice;
import org.ftqueue.PlantedBug;
import org.ftqueue.Slow;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.simulation.Conditions.Handling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reaches the checks that few seeds reach, and shows that they can fail. */
@Slow
class SimulationChecksTest {
    private static final Label JOBS = Label.of("jobs");

    /** Returns a run without faults, whose items all stay until the drain. */
    private static Run backlog(int items, int delayMillis) {
        return backlog(items, delayMillis, Conditions.Tracking.NONE, 256);
    }

    private static Run backlog(int items, int delayMillis, Conditions.Tracking tracking, int diskMebibytes) {
        Conditions.Jobs jobs = new Conditions.Jobs(
                JOBS,
                items,
                400,
                10,
                0,
                delayMillis,
                0,
                2,
                0,
                0,
                false,
                0,
                List.of(Handling.ABSENT),
                true,
                2_000,
                0,
                Handling.ACKNOWLEDGE,
                tracking);
        return new Run(
                new Dice(1), new Conditions(64, diskMebibytes, 32, 16_384, 1, 1_000, 0, Set.of(), 0, List.of(jobs)));
    }

    @Test
    void aPlainBacklogOnDiskIsDrainedWithinItsCost() {
        Run.Result result = backlog(1_000, 0).complete();
        assertThat(result.violations()).isEmpty();
        assertThat(result.reached()).contains("chunk loaded");
    }

    @Test
    void itNoticesNeedlessReads() {
        Run run = backlog(100, 0);
        run.world.every(10, () -> true, () -> run.cluster.countRead(1 << 20));
        assertThat(run.complete().violations()).containsOnlyKeys(Check.PLAIN_COST);
    }

    @Test
    void itNoticesAWorkerThatIsNotWoken() {
        int items = 10;
        Run run = backlog(items, 90_000);
        // These waiters get all turns, and never pass them on.
        run.world.afterMillis(
                40_000,
                () -> run.cluster.nodes().forEach(node -> {
                    for (int i = 0; i < items; i++) {
                        node.replica.awaitItem(QueueRef.of(JOBS), 0, node.replica.nextTicket(), () -> {});
                    }
                }));
        assertThat(run.complete().violations()).containsOnlyKeys(Check.WAKE_UPS);
    }

    private static Run withResultsBeyondTheDisk() {
        return backlog(1_500, 0, new Conditions.Tracking(86_400_000, 4_000, 0, false, 86_400_000), 4);
    }

    @Test
    void doneItemsThatWouldFillTheDiskAreEvicted() {
        Run.Result result = withResultsBeyondTheDisk().complete();

        assertThat(result.violations()).isEmpty();
        assertThat(result.reached()).contains("evicted", "batch timed out", "child batch finished");
    }

    @Test
    void itNoticesALeaderThatNeverEvicts(@TempDir Path directory) throws Exception {
        PlantedBug bug = new PlantedBug("ordering/leader/paging/Pager.java", "evictions.look(pressure, nowNanos);", "");

        assertThat(bug.call(getClass(), "failedWithResults", directory))
                .asString()
                .contains(Check.EVICTION.name());
    }

    static Set<Check> failedWithResults() {
        return withResultsBeyondTheDisk().complete().violations().keySet();
    }
}
