package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.worker.WorkerFixture.SECOND;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.worker.BadJob.Fate;

/**
 * Shows in virtual time that work goes on beside a {@link BadJob}. A real worker has two queues, with the bad job at the head of the first.
 * It runs until its queues are empty, so its end shows that it holds nothing.
 */
final class BadJobTrial {
    private static final int HEALTHY = 5;
    private static final String HEALTHY_SCRIPT = "push results x";

    /** A refused checkpoint waits for 30 seconds. */
    private static final long LONGEST_WAIT_MILLIS = 40 * SECOND;

    private final UnreliableCluster cluster = new UnreliableCluster();
    private final GuardedQueues queues = new GuardedQueues(cluster);
    private final WorkerHistory history = new WorkerHistory(cluster::nowNanos);
    private final BadJob job;
    private final boolean checkpoint;
    private final int slots;

    private BadJobTrial(BadJob job, boolean checkpoint, int slots) {
        this.job = job;
        this.checkpoint = checkpoint;
        this.slots = slots;
    }

    /** Tries each bad job with its acknowledgement and with a checkpoint, on one slot and on four. A failure has the trace. */
    static void checkAll(SimulatedWorkers.Language language) {
        for (Reason reason : Reason.values()) {
            for (BadJob job : BadJob.of(reason)) {
                for (int slots : List.of(1, 4)) {
                    new BadJobTrial(job, false, slots).run(language);
                    new BadJobTrial(job, true, slots).run(language);
                }
            }
        }
    }

    /** A checkpoint keeps the only slot, so its worker cannot drain the second queue for it. It passes the limit of its own queue. */
    private Fate fate() {
        boolean passes = job.fate() == Fate.DONE && !job.script().contains("second");
        return checkpoint && slots == 1 && !passes ? Fate.GOES_BACK : job.fate();
    }

    private void run(SimulatedWorkers.Language language) {
        QueuedItem bad = fill();
        try (SimulatedWorkers workers = language.join(cluster, history, 1)) {
            workers.start(
                    0,
                    new SimulatedWorkers.Settings(List.of("jobs", "second"), slots, 30_000, 3_600_000, 0, false, true));
            if (fate() != Fate.DONE) {
                checkWorkBeside(bad);
            }
            expect("the worker's end", () -> history.hasEnded(0));
            assertThat(history.failures()).isEmpty();
            assertThat(history.violations()).isEmpty();
            assertThat(queues.size("results")).isEqualTo(2 * HEALTHY + (fate() == Fate.DONE ? 1 : 0));
            assertThat(queues.items()).noneMatch(item -> item.state() == ItemState.LEASED);
            assertThat(cluster.hasRefused()).isEqualTo(job.isScripted());
        } catch (AssertionError failed) {
            throw new AssertionError(
                    job + ", checkpoint " + checkpoint + ", slots " + slots + "\n" + history.trace(), failed);
        }
    }

    /** The bad job also pushes to the target of the healthy ones. Returns that job. */
    private QueuedItem fill() {
        cluster.holdTakes();
        // A late refusal could be crossed by any number of takes.
        cluster.keepOrder();
        queues.create("second", "side");
        queues.grant("jobs*", "second*", "results", "side", "missing", "batch");
        queues.add("jobs", HEALTHY_SCRIPT + "; " + job.script() + (checkpoint ? "; checkpoint" : ""), PushOptions.NONE);
        for (int i = 0; i < HEALTHY; i++) {
            queues.add("jobs", HEALTHY_SCRIPT, PushOptions.NONE);
            queues.add("second", HEALTHY_SCRIPT, PushOptions.NONE);
        }
        job.setup().accept(queues);
        return queues.items().get(0);
    }

    private void checkWorkBeside(QueuedItem bad) {
        expect("the cause", () -> history.hasLogged(bad.id().toString(), job.cause()));
        if (fate() == Fate.WAITS_FOR_SPACE && slots == 1) {
            expect("the second queue", () -> queues.size("second") == 0);
            // One take may have crossed the refusal.
            assertThat(queues.size("jobs")).as("held back").isGreaterThanOrEqualTo(HEALTHY - 1);
        } else {
            expect("the healthy jobs", () -> queues.size("results") == 2 * HEALTHY);
        }
        if (fate() != Fate.GOES_BACK && !checkpoint) {
            assertThat(queues.items()).anyMatch(item -> item.id().equals(bad.id()) && item.state() == ItemState.LEASED);
        }
        queues.apply(new JobCommand.Cancel(UnreliableCluster.QUEUE, List.of(bad.id())));
    }

    private void expect(String what, BooleanSupplier condition) {
        for (long millis = 0; !condition.getAsBoolean(); millis += SECOND) {
            assertThat(millis).as("the wait for %s", what).isLessThan(LONGEST_WAIT_MILLIS);
            cluster.pass(SECOND);
        }
    }
}
