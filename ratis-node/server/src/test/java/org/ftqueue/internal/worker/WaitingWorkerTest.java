package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.worker.UnreliableCluster.QUEUE;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.Rate;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.client.WorkOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Workers that wait add nothing to the log, and still hear of all that concerns them. */
class WaitingWorkerTest extends WorkerFixture {
    @BeforeEach
    void announceItems() {
        cluster.announceItems();
    }

    private void assertNoRequestForAMinute() {
        cluster.pass(SECOND);
        long before = cluster.submitted();
        cluster.pass(MINUTE);
        assertThat(cluster.submitted()).isEqualTo(before);
    }

    @Test
    void idleWorkersSendNoRequest() {
        for (int i = 0; i < 10; i++) {
            work(WorkOptions.of("results", "jobs"), 1, this::note);
        }
        assertNoRequestForAMinute();

        push("a");
        cluster.pass(100);
        assertThat(heard).containsExactly("done a");
    }

    @Test
    void aWorkerThatEndsWithEmptyQueuesWaitsForARateAndNoticesThatTheItemsAreGone() {
        order(new QueueCommand.Configure(
                QUEUE,
                Optional.empty(),
                Optional.empty(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                Optional.of(new Rate(1, HOUR)),
                OptionalInt.empty(),
                OptionalLong.empty(),
                Fairness.Change.NONE,
                QueueOptions.Change.NONE,
                Optional.empty()));
        push("a", "b");
        WorkLoop loop = work(WorkOptions.of("results", "jobs").withUntilEmpty(), 1, this::note);
        assertNoRequestForAMinute();
        assertThat(loop.ended()).isNotDone();

        order(new QueueCommand.Purge(QUEUE));
        cluster.pass(2 * SECOND);
        assertThat(loop.ended()).isCompleted();
        assertThat(handled).containsExactly("a");
    }

    @Test
    void aWorkerAtAPausedNodeGetsItsItemFromAnother() {
        work(JOBS, 1, this::note);
        assertNoRequestForAMinute();

        cluster.pauseConnectedNodes();
        push("a");
        cluster.pass(3 * SECOND);
        assertThat(heard).containsExactly("done a");
    }

    @Test
    void aWorkerThatMayOnlyReadAnyMoreEnds() {
        order(new AccessCommand.Grant(new AccessGrant("admin", Rights.ALL, "*")));
        order(new AccessCommand.Grant(new AccessGrant("worker", Rights.of(Right.TAKE, Right.READ), "jobs")));
        order(new AccessCommand.Enable());
        cluster.identify("worker");
        WorkLoop loop = work(JOBS, 1, this::note);
        assertNoRequestForAMinute();
        assertThat(loop.ended()).isNotDone();

        order(new AccessCommand.Revoke("worker", Rights.of(Right.TAKE), Optional.of("jobs")));
        cluster.pass(2 * SECOND);
        assertThat(loop.ended()).isCompletedExceptionally();
    }
}
