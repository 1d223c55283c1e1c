package org.ftqueue.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.worker.UnreliableCluster.QUEUE;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Item;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.internal.worker.UnreliableCluster;
import org.ftqueue.internal.worker.WorkLoop;
import org.ftqueue.internal.worker.WorkerFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real workers whose takes the node holds, in virtual time. */
class HeldTakesTest extends WorkerFixture {
    private static final WorkOptions FOUR = JOBS.withParallel(4);

    /** Returns a worker that has done one job, and has left its next take with the node. */
    private WorkLoop idleWorker(WorkOptions options) {
        cluster.holdTakes();
        WorkLoop loop = work(options, 50, this::note);
        push("first");
        cluster.pass(2 * SECOND);
        heard.clear();
        return loop;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void forALoneJobTheWorkerSendsOnlyTheAcknowledgement(int places) {
        idleWorker(WorkOptions.of("results", "jobs").withParallel(places));
        long before = cluster.submitted();

        for (int job = 0; job < 10; job++) {
            push("job " + job);
            cluster.pass(job * SECOND + 100);
        }

        assertThat(heard).hasSize(10).allMatch(each -> each.startsWith("done"));
        assertThat(cluster.submitted() - before).isEqualTo(10);
    }

    @Test
    void aStoppedWorkerGetsNoJobAndLeavesNoSessionOfItsOwn() {
        WorkLoop loop = idleWorker(FOUR);
        int sessions = cluster.sessions();

        loop.stop();
        cluster.pass(100);
        push("a");

        assertThat(loop.ended()).isCompleted();
        assertThat(cluster.sessions()).isEqualTo(sessions - 1);
        assertThat(popAll(QUEUE)).containsExactly("a");
    }

    @Test
    void anIdleWorkerStopsWhileTheClusterIsAway() {
        client = cluster.client(OPTIONS.withDeadline(Duration.ofMinutes(1)));
        WorkLoop loop = idleWorker(FOUR);

        cluster.lose(UnreliableCluster.Lost.COMMANDS);
        loop.stop();
        cluster.pass(WorkLoop.GRACE_MILLIS + 1);

        assertThat(loop.ended()).isCompleted();
    }

    @Test
    void aJobThatCrossesTheStopGoesBackUncounted() {
        WorkLoop loop = idleWorker(FOUR);

        push("a");
        loop.stop();
        cluster.pass(100);

        assertThat(handled).containsExactly("first");
        assertThat(items().get(0).deliveries()).isZero();
        assertThat(popAll(QUEUE)).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void aJobWhoseAnswerIsLostWithTheNodeDoesNotWaitForItsLease(int outageSeconds) {
        idleWorker(FOUR);

        cluster.pauseConnectedNodes();
        push("a");
        cluster.setLeaderless(true);
        cluster.pass(outageSeconds * SECOND);
        cluster.setLeaderless(false);
        cluster.pass(4 * SECOND);

        assertThat(heard).containsOnlyOnce("done a");
    }

    @Test
    void aWorkerGoesOnWithoutAWordWhenItsSessionWasClosed() {
        idleWorker(FOUR);
        // A delayed job wakes the worker, which then sends its held take.
        order(new QueueCommand.Push(QUEUE, List.of(Item.of("a")), PushOptions.NONE.delayedBy(1)));
        cluster.pass(2);
        cluster.tellTimeOfDay();
        cluster.pass(20);
        cluster.closeLastSession();

        push("b");
        cluster.pass(200);
        assertThat(heard).containsExactly("done a", "done b");

        cluster.pass(MINUTE);
        long before = cluster.submitted();
        push("c");
        cluster.pass(200);
        assertThat(cluster.submitted() - before).isOne();
    }

    @Test
    void aHeldTakeNeedsTheRightWhenItRuns() {
        order(new AccessCommand.Grant(new AccessGrant("admin", Rights.ALL, "*")));
        order(new AccessCommand.Grant(new AccessGrant("worker", Rights.of(Right.TAKE, Right.READ), "jobs")));
        order(new AccessCommand.Enable());
        cluster.identify("worker");
        WorkLoop loop = idleWorker(FOUR);

        order(new AccessCommand.Revoke("worker", Rights.of(Right.TAKE), Optional.of("jobs")));
        push("a");
        cluster.pass(200);

        assertThat(loop.ended()).isCompletedExceptionally();
        assertThat(popAll(QUEUE)).containsExactly("a");
    }

    @Test
    void eachJobHasOneResultWhateverIsLostOrLate() {
        for (long seed = 0; seed < 20; seed++) {
            cluster = new UnreliableCluster(seed);
            prepare();
            cluster.holdTakes();
            for (int places = 1; places <= 3; places++) {
                work(cluster.client(OPTIONS), JOBS.withParallel(places), 20, item -> item.push("results", item.text()));
            }
            Random random = new Random(seed);
            List<String> jobs =
                    IntStream.range(0, 60).mapToObj(Integer::toString).toList();
            for (String job : jobs) {
                push(job);
                if (random.nextInt(20) == 0) {
                    cluster.fail();
                }
                cluster.pass(random.nextInt(1_500));
            }
            cluster.heal();
            cluster.pass(MINUTE);

            assertThat(popAll(RESULTS)).as("seed " + seed).containsExactlyInAnyOrderElementsOf(jobs);
        }
    }
}
