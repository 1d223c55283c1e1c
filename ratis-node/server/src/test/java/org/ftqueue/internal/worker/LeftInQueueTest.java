package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.worker.UnreliableCluster.QUEUE;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkOptions;
import org.junit.jupiter.api.Test;

/** A worker says so if it leaves jobs behind. Python's {@code test_jobs.py} checks the same rules. */
class LeftInQueueTest extends WorkerFixture {
    private static final Label DEAD = Label.of("jobs.dead");

    @Test
    void aRejectedJobThatCannotBecomeADeadLetterIsReportedUntilThereIsSpace() {
        order(new QueueCommand.Create(DEAD));
        order(new QueueCommand.Configure(
                QueueRef.of(DEAD), Optional.empty(), Optional.empty(), OptionalLong.of(1), OptionalLong.empty()));
        order(new QueueCommand.Push(QueueRef.of(DEAD), List.of(Item.of("old"))));
        push("bad");
        work(JOBS, 0, item -> {
            throw new PermanentFailureException("no address");
        });
        cluster.pass(SECOND);
        assertThat(heard).hasSize(2).startsWith("failed bad 60000");
        assertThat(heard.get(1)).contains("of queue 'jobs' was rejected, but will run again", "is full");

        assertThat(popAll(QueueRef.of(DEAD))).containsExactly("old");
        cluster.pass(2 * MINUTE);
        assertThat(heard).hasSize(3).endsWith("dead bad in jobs.dead");
    }

    @Test
    void aWorkerThatEndsAtAPausedQueueNamesThePause() {
        push("a");
        order(new QueueCommand.Pause(QUEUE));
        work(JOBS.withUntilEmpty(), 0, this::note);
        cluster.pass(SECOND);
        assertThat(heard).singleElement().asString().contains("although jobs may wait: queue 'jobs' is paused");

        order(new QueueCommand.Resume(QUEUE));
        work(JOBS.withUntilEmpty(), 0, this::note);
        cluster.pass(SECOND);
        assertThat(heard).hasSize(2).endsWith("done a");
    }

    @Test
    void aWorkerThatEndsAtAHeldGroupSaysSo() {
        order(new QueueCommand.Push(
                QUEUE, List.of(Item.of("bad"), Item.of("next")), PushOptions.NONE.inGroup(Label.of("g"))));
        work(JOBS.withUntilEmpty(), 0, item -> {
            throw new PermanentFailureException("no address");
        });
        cluster.pass(SECOND);
        assertThat(heard).anyMatch(line -> line.contains("although jobs may wait") && line.contains("dead letter"));
    }

    @Test
    void aWorkerThatEndsNamesThePausedOneOfItsQueues() {
        WorkOptions both = WorkOptions.of("results", "jobs").withUntilEmpty();
        push("a");
        order(new QueueCommand.Pause(QUEUE));
        WorkLoop loop = work(both, 0, this::note);
        cluster.pass(SECOND);
        assertThat(loop.ended()).isCompleted();
        assertThat(heard).singleElement().asString().contains("although queue 'jobs' has ready jobs");

        order(new QueueCommand.Resume(QUEUE));
        work(both, 0, this::note);
        cluster.pass(SECOND);
        assertThat(heard).hasSize(2).endsWith("done a");
    }

    @Test
    void aWorkerThatEndsAtPausedGroupsSaysSo() {
        Label tenant = Label.of("t1");
        order(QueueCommand.Configure.fairness(QUEUE, Fairness.Change.NONE.withFair(true)));
        order(new QueueCommand.Push(QUEUE, List.of(Item.of("a")), PushOptions.NONE.inGroup(tenant)));
        order(new GroupCommand.PauseGroup(QUEUE, tenant));
        work(JOBS.withUntilEmpty(), 0, this::note);
        cluster.pass(SECOND);
        assertThat(heard).singleElement().asString().contains("is in a paused group");
    }

    @Test
    void aCountThatIsNotAnsweredKeepsTheWorkerOnlyBriefly() {
        cluster.paceReads(10 * MINUTE);
        WorkLoop loop = work(WorkOptions.of("results", "jobs").withUntilEmpty(), 0, this::note);
        cluster.pass(SECOND);
        assertThat(loop.ended()).isNotDone();
        cluster.pass(WorkLoop.GRACE_MILLIS);
        assertThat(loop.ended()).isCompleted();
    }
}
