package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.worker.WorkerFixture.MINUTE;
import static org.ftqueue.internal.worker.WorkerFixture.SECOND;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.ftqueue.Dice;
import org.ftqueue.Tier;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.worker.WorkerHistory.Delivery;

/**
 * Shows in virtual time that a job which kills its process dies alone, and that healthy jobs go on beside suspects. The process has one
 * worker for the queue 'jobs', and one for 'second', each with 4 slots unless a check says otherwise.
 */
final class SuspectTrial {
    private static final long STEP_MILLIS = 50;
    private static final String DEADLY = "deadly; sleep 9000";
    private static final String SUSPECT = "suspect; sleep 300";
    private static final String SHORT = "short; sleep 100; push results x";

    private final UnreliableCluster cluster = new UnreliableCluster();
    private final GuardedQueues queues = new GuardedQueues(cluster);
    private final WorkerHistory history = new WorkerHistory(cluster::nowNanos);
    private int process;
    private int slots = 4;

    private SuspectTrial() {}

    /** A failure has the trace. */
    static void checkAll(SimulatedWorkers.Language language) {
        for (int i = 0; i < Tier.sized(3, 50); i++) {
            Dice dice = new Dice(Tier.seed() + i);
            new SuspectTrial().run(language, (trial, workers) -> trial.aDeadlyJobDiesAlone(workers, dice));
        }
        List.<BiConsumer<SuspectTrial, SimulatedWorkers>>of(
                        SuspectTrial::onlyDeadlyJobsBecomeDeadLetters,
                        SuspectTrial::healthySuspectsRunTogether,
                        SuspectTrial::theJobsOfOtherWorkersCount,
                        SuspectTrial::aBacklogOfSuspectsSharesTheProcess,
                        SuspectTrial::aJobThatDoesNotEndStarvesNobody,
                        SuspectTrial::suspectsThatFitStartAfterAnotherHasWaitedInVain,
                        SuspectTrial::suspectsThatNeverFitStartOneAtATime,
                        SuspectTrial::aCheckpointEndsTheTimeAlone,
                        SuspectTrial::aMinuteEndsTheTimeAlone,
                        SuspectTrial::aStopEndsTheWait,
                        SuspectTrial::aCancellationEndsTheWait)
                .forEach(check -> new SuspectTrial().run(language, check));
    }

    private void run(SimulatedWorkers.Language language, BiConsumer<SuspectTrial, SimulatedWorkers> check) {
        cluster.holdTakes();
        queues.create("second");
        queues.grant("jobs*", "second*", "results");
        try (SimulatedWorkers workers = language.join(cluster, history, 1)) {
            check.accept(this, workers);
            assertThat(history.violations()).isEmpty();
            killProcess(workers);
            cluster.pass(2 * MINUTE);
        } catch (AssertionError failed) {
            throw new AssertionError(history.trace(), failed);
        }
    }

    /** A supervisor restarts the process. The third crash may hit half of its slots, and the last no other job. */
    private void aDeadlyJobDiesAlone(SimulatedWorkers workers, Dice dice) {
        queues.allowDeliveries(4);
        int healthy = 14;
        int place = dice.below(healthy / 2);
        for (int i = 0; i < healthy; i++) {
            if (i == place) {
                queues.add("jobs", DEADLY, PushOptions.NONE);
            }
            String work = dice.oneOf("sleep 500", "sleep 500", "sleep 4000", pages(3));
            queues.add(i % 2 == 0 ? "jobs" : "second", work + "; push results x", PushOptions.NONE);
        }
        startProcess(workers);
        for (int crash = 1; crash <= 4; crash++) {
            int awaited = crash;
            await("crash " + crash, 10 * MINUTE, () -> runsOf(DEADLY).size() == awaited);
            if (crash > 2) {
                int most = crash == 3 ? slots : 1;
                // Finished jobs do not count among several, so their acknowledgements may still be in flight.
                cluster.pass(most > 1 ? STEP_MILLIS : 0);
                assertThat(queues.items())
                        .filteredOn(item -> item.state() == ItemState.LEASED)
                        .hasSizeLessThanOrEqualTo(most);
                assertThat(running()).contains(DEADLY).hasSizeLessThanOrEqualTo(most);
            }
            killProcess(workers);
            cluster.pass(dice.oneOf(1_000, 5_000));
            process++;
            startProcess(workers);
        }
        await("the healthy jobs", 10 * MINUTE, () -> queues.size("results") == healthy);
        cluster.pass(10 * SECOND);
        assertThat(queues.items()).singleElement().satisfies(left -> {
            assertThat(Item.text(left.body())).isEqualTo(DEADLY);
            assertThat(left.state()).isEqualTo(ItemState.DEAD);
        });
    }

    private void onlyDeadlyJobsBecomeDeadLetters(SimulatedWorkers workers) {
        slots = 32;
        queues.allowDeliveries(5);
        for (int i = 0; i < 63; i++) {
            queues.add("jobs", i % 25 == 3 ? DEADLY : "sleep 2000; push results x", PushOptions.NONE);
        }
        startProcess(workers);
        for (int crash = 1; runsOf(DEADLY).size() < 3 * 5; crash++) {
            await("crash " + crash, 5 * MINUTE, () -> running().contains(DEADLY));
            killProcess(workers);
            cluster.pass(SECOND);
            process++;
            startProcess(workers);
        }
        await("the healthy jobs", 5 * MINUTE, () -> queues.size("results") == 60);
        cluster.pass(10 * SECOND);
        assertThat(queues.items())
                .hasSize(3)
                .allMatch(left ->
                        left.state() == ItemState.DEAD && Item.text(left.body()).equals(DEADLY));
    }

    /** Half of the process's slots take them in five rounds. */
    private void healthySuspectsRunTogether(SimulatedWorkers workers) {
        slots = 20;
        addSuspects(SUSPECT, 100);
        workers.start(1, process, settings("second"));
        cluster.pass(SECOND);
        workers.start(0, process, settings("jobs"));
        for (int started = 20; started <= 100; started += 20) {
            int awaited = started;
            await("the next suspects", SECOND, () -> runsOf(SUSPECT).size() >= awaited);
            cluster.pass(100);
            assertThat(running()).hasSize(20);
        }
    }

    private void theJobsOfOtherWorkersCount(SimulatedWorkers workers) {
        addSuspects(SUSPECT, 12);
        startBesideLongJobs(workers, 1);
        for (int started = 3; started <= 12; started += 3) {
            int awaited = started;
            await("the next suspects", SECOND, () -> runsOf(SUSPECT).size() >= awaited);
            cluster.pass(100);
            assertThat(running()).containsExactly(pages(60), SUSPECT, SUSPECT, SUSPECT);
            assertThat(queues.items())
                    .filteredOn(item -> item.state() == ItemState.LEASED)
                    .hasSize(3);
        }
        assertThat(history.hasLogged(runsOf(SUSPECT).get(0).id(), "runs among at most 4 jobs after 2"))
                .isTrue();
    }

    private void aBacklogOfSuspectsSharesTheProcess(SimulatedWorkers workers) {
        queues.allowDeliveries(3);
        addSuspects(SUSPECT, 40);
        for (int i = 0; i < 40; i++) {
            queues.add("second", SHORT, PushOptions.NONE);
        }
        startProcess(workers);
        for (int started = 1; started <= 40; started++) {
            int awaited = started;
            await("the next suspect", SECOND, () -> runsOf(SUSPECT).size() == awaited);
            assertThat(running()).containsExactly(SUSPECT);
            if (started == 20) {
                assertThat(queues.size("results")).isEqualTo(40);
            }
        }
        // Each has gone back at most once.
        assertThat(runsOf(SUSPECT)).allMatch(run -> run.lease().matches(".*-[34]"));
    }

    /** The long job stands for one that waits for the suspects. */
    private void aJobThatDoesNotEndStarvesNobody(SimulatedWorkers workers) {
        QueuedItem suspect = waitBesideALongJob(workers, 10);
        long begin = cluster.nowNanos();
        int pushed = 0;
        while (!queues.items().isEmpty()) {
            assertThat(cluster.nowNanos() - begin).isLessThan(6 * MINUTE * 1_000_000);
            queues.add("second", SHORT, PushOptions.NONE);
            int awaited = ++pushed;
            await("a short job", 45 * SECOND, () -> queues.size("results") == awaited);
            cluster.pass(SECOND);
        }
        assertThat(pushed).as("seconds in which other jobs ran").isGreaterThan(150);
        assertThat(runsOf(SUSPECT)).hasSize(10);
        assertThat(runsOf(pages(60))).hasSize(1);
        for (String line : List.of("runs alone", "other jobs still run", "starts beside")) {
            assertThat(history.hasLogged(suspect.id().toString(), line))
                    .as(line)
                    .isTrue();
        }
    }

    /** The first suspect may run among 2 jobs, and the others among 4. */
    private void suspectsThatFitStartAfterAnotherHasWaitedInVain(SimulatedWorkers workers) {
        queues.add("jobs", DEADLY, PushOptions.NONE);
        expireLeases(1);
        addSuspects(SUSPECT, 4);
        String first = queues.items().get(0).id().toString();
        startBesideLongJobs(workers, 2);
        await("the return", MINUTE, () -> history.hasLogged(first, "other jobs still run"));
        await("the others", 5 * SECOND, () -> runsOf(SUSPECT).size() == 4);
        assertThat(runsOf(DEADLY)).isEmpty();
    }

    private void suspectsThatNeverFitStartOneAtATime(SimulatedWorkers workers) {
        addSuspects(SUSPECT, 8);
        startBesideLongJobs(workers, 4);
        await("all suspects", 7 * MINUTE, () -> {
            assertThat(running()).filteredOn(SUSPECT::equals).hasSizeLessThan(2);
            return runsOf(SUSPECT).size() == 8;
        });
    }

    private void startBesideLongJobs(SimulatedWorkers workers, int count) {
        for (int i = 0; i < count; i++) {
            queues.add("second", pages(60), PushOptions.NONE);
        }
        workers.start(1, process, settings("second"));
        await("the long jobs", SECOND, () -> running().size() == count);
        workers.start(0, process, settings("jobs"));
    }

    private void aCheckpointEndsTheTimeAlone(SimulatedWorkers workers) {
        assertOthersStartAfter(workers, pages(2), 8 * SECOND);
    }

    private void aMinuteEndsTheTimeAlone(SimulatedWorkers workers) {
        assertOthersStartAfter(workers, "deaf 65000", MINUTE);
    }

    private void assertOthersStartAfter(SimulatedWorkers workers, String script, long millis) {
        addSuspects(script, 1);
        QueuedItem suspect = queues.items().get(0);
        startProcess(workers);
        await("the suspect", SECOND, () -> !runsOf(script).isEmpty());
        queues.add("second", SHORT, PushOptions.NONE);
        cluster.pass(millis - SECOND);
        assertThat(runsOf(SHORT)).isEmpty();
        if (script.startsWith("deaf")) {
            // Its lease has expired after its timeout.
            cancel(suspect);
        }
        await("another job", 2 * SECOND, () -> !runsOf(SHORT).isEmpty());
    }

    private void aStopEndsTheWait(SimulatedWorkers workers) {
        waitBesideALongJob(workers, 1);
        workers.stop(0);
        queues.add("second", SHORT, PushOptions.NONE);
        await("the end, and the other worker", SECOND, () -> history.hasEnded(0) && queues.size("results") == 1);
        assertThat(runsOf(SUSPECT)).isEmpty();
        assertThat(queues.items()).singleElement().satisfies(left -> {
            assertThat(left.state()).isEqualTo(ItemState.READY);
            assertThat(left.deliveries()).isEqualTo(2);
            assertThat(left.failure().orElseThrow().reason()).isEqualTo(QueuedItem.Failure.LEASE_EXPIRED);
        });
    }

    private void aCancellationEndsTheWait(SimulatedWorkers workers) {
        cancel(waitBesideALongJob(workers, 1));
        queues.add("second", SHORT, PushOptions.NONE);
        await("another job", 2 * SECOND, () -> queues.size("results") == 1);
        assertThat(runsOf(SUSPECT)).isEmpty();
    }

    /** Returns the suspect that waits. */
    private QueuedItem waitBesideALongJob(SimulatedWorkers workers, int suspects) {
        queues.allowDeliveries(3);
        addSuspects(SUSPECT, suspects);
        QueuedItem first = queues.items().get(0);
        startBesideLongJobs(workers, 1);
        await("the wait", SECOND, () -> history.hasLogged(first.id().toString(), "runs alone"));
        return first;
    }

    /** Returns the script of a job that stores a checkpoint every 8 seconds. */
    private static String pages(int count) {
        return "sleep 8000; checkpoint; ".repeat(count) + "return";
    }

    /** Lets two leases of each job expire. */
    private void addSuspects(String script, int count) {
        for (int i = 0; i < count; i++) {
            queues.add("jobs", script, PushOptions.NONE);
        }
        expireLeases(queues.items().size());
        expireLeases(queues.items().size());
    }

    private void expireLeases(int count) {
        queues.apply(new QueueCommand.Take(List.of(UnreliableCluster.QUEUE), count, SECOND));
        cluster.pass(3 * SECOND);
    }

    private void cancel(QueuedItem job) {
        queues.apply(new JobCommand.Cancel(UnreliableCluster.QUEUE, List.of(job.id())));
    }

    private SimulatedWorkers.Settings settings(String queue) {
        return new SimulatedWorkers.Settings(List.of(queue), slots, 3_000, 1_000, 20_000, false, false);
    }

    private void startProcess(SimulatedWorkers workers) {
        workers.start(2 * process, process, settings("jobs"));
        workers.start(2 * process + 1, process, settings("second"));
    }

    private void killProcess(SimulatedWorkers workers) {
        history.note("process " + process + " is killed");
        workers.kill(2 * process);
        workers.kill(2 * process + 1);
    }

    private List<Delivery> runsOf(String script) {
        return history.deliveries().stream()
                .filter(each -> each.script().equals(script))
                .toList();
    }

    /** Returns the scripts of the jobs that the present process has begun and not ended. */
    private List<String> running() {
        return history.deliveries().stream()
                .filter(each -> each.worker() / 2 == process && each.ends().isEmpty())
                .map(Delivery::script)
                .toList();
    }

    private void await(String what, long mostMillis, BooleanSupplier condition) {
        for (long millis = 0; !condition.getAsBoolean(); millis += STEP_MILLIS) {
            assertThat(millis).as("the wait for %s", what).isLessThan(mostMillis);
            cluster.pass(STEP_MILLIS);
        }
    }
}
