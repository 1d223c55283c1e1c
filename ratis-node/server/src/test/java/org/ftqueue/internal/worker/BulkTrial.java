package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.worker.WorkerFixture.MINUTE;
import static org.ftqueue.internal.worker.WorkerFixture.SECOND;

import java.util.List;
import java.util.function.BiConsumer;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.PushOptions;

/** Shows in virtual time that a worker keeps its leases while its large requests wait at the node, and no longer than it lives. */
final class BulkTrial {
    private static final int LEASE_MILLIS = 3_000;
    private static final SimulatedWorkers.Settings TWO_SLOTS =
            new SimulatedWorkers.Settings(List.of("jobs"), 2, LEASE_MILLIS, 1_000, 0, false, false);

    private final UnreliableCluster cluster = new UnreliableCluster();
    private final GuardedQueues queues = new GuardedQueues(cluster);
    private final WorkerHistory history = new WorkerHistory(cluster::nowNanos);

    private int sessionsAtTheStart;

    private BulkTrial() {}

    /** A failure has the trace. */
    static void checkAll(SimulatedWorkers.Language language) {
        // The client gives up each of the handler's own pushes after a second.
        String ownPushes = "send results; sleep 500; ".repeat(16) + "return";
        for (String script : List.of("bulk results", "bulk results; checkpoint", ownPushes)) {
            new BulkTrial().run(language, script, BulkTrial::eachJobRunsOnce);
            new BulkTrial().run(language, script, BulkTrial::aDeadWorkerKeepsNothing);
        }
        new BulkTrial().run(language, "bulk results", BulkTrial::aLateTakeKeepsItsLease);
        new BulkTrial().run(language, "bulk results", BulkTrial::theSecondSessionPrecedesTheFirstDueExtension);
        new BulkTrial().run(language, "push results small", BulkTrial::smallResultsNeedOneSession);
    }

    private void run(SimulatedWorkers.Language language, String script, BiConsumer<BulkTrial, SimulatedWorkers> check) {
        cluster.announceItems();
        queues.grant("jobs*", "results");
        queues.add("jobs", "sleep 100; " + script, PushOptions.NONE);
        queues.add("jobs", "sleep 9000", PushOptions.NONE);
        cluster.holdLargeRequests(20 * SECOND);
        sessionsAtTheStart = cluster.sessions();
        try (SimulatedWorkers workers = language.join(cluster, history, 1)) {
            workers.start(0, TWO_SLOTS);
            cluster.pass(SECOND / 2);
            check.accept(this, workers);
        } catch (AssertionError failed) {
            throw new AssertionError(script + "\n" + history.trace(), failed);
        }
    }

    private void eachJobRunsOnce(SimulatedWorkers workers) {
        workers.start(1, TWO_SLOTS);
        cluster.pass(18 * SECOND);
        assertThat(queues.size("results")).as("results that did not wait").isZero();
        cluster.pass(MINUTE);
        assertThat(history.deliveries()).hasSize(2).allMatch(each -> each.ends().equals(List.of("done")));
        assertThat(queues.items()).isEmpty();
    }

    /** The take is executed after its deadline, and then large requests wait again. */
    private void aLateTakeKeepsItsLease(SimulatedWorkers workers) {
        queues.add("jobs", "sleep 5000", PushOptions.NONE);
        cluster.pass(19 * SECOND + 450);
        cluster.holdLargeRequests(20 * SECOND);
        cluster.pass(MINUTE);
        assertThat(history.deliveries())
                .hasSize(3)
                .allMatch(each -> each.lease().endsWith("-1") && each.ends().equals(List.of("done")));
    }

    private void theSecondSessionPrecedesTheFirstDueExtension(SimulatedWorkers workers) {
        assertThat(cluster.sessions()).isEqualTo(sessionsAtTheStart + 2);
        cluster.pass(MINUTE);
    }

    private void aDeadWorkerKeepsNothing(SimulatedWorkers workers) {
        cluster.pass(7 * SECOND);
        assertThat(queues.items()).hasSize(2).allMatch(item -> item.state() == ItemState.LEASED);
        workers.kill(0);
        cluster.pass(LEASE_MILLIS + SECOND);
        assertThat(queues.items()).hasSize(2).allMatch(item -> item.state() == ItemState.READY);
        cluster.pass(MINUTE);
    }

    private void smallResultsNeedOneSession(SimulatedWorkers workers) {
        int sessions = cluster.sessions();
        cluster.pass(MINUTE);
        assertThat(queues.items()).isEmpty();
        assertThat(cluster.sessions()).isEqualTo(sessions);
    }
}
