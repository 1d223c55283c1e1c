package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.worker.UnreliableCluster.QUEUE;

import java.time.Duration;
import java.util.List;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.client.PermanentFailureException;
import org.junit.jupiter.api.Test;

/** The line for the death of a job says that its group waits, exactly if it does. */
class HeldGroupReportsTest extends WorkerFixture {
    private static final PushOptions IN_GROUP = PushOptions.NONE.inGroup(Label.of("ann"));
    private static final String WAITS =
            "; its group 'ann' now waits for it: run 'ftq queue retry jobs 1-0', or skip the job with"
                    + " 'ftq queue delete jobs 1-0', or skip all dead letters with 'ftq queue set --skip-dead on jobs'";

    private List<String> afterRejection(PushOptions options) {
        order(new Push(QUEUE, List.of(Item.of("a")), options));
        work(JOBS, 0, item -> {
            throw new PermanentFailureException("no such account");
        });
        cluster.pass(SECOND);
        return deathNotes;
    }

    @Test
    void aRejectedJobHoldsItsGroup() {
        assertThat(afterRejection(IN_GROUP)).containsExactly(WAITS);
    }

    @Test
    void soDoesOneThatOutlastsItsTimeoutAndItsLastLease() {
        allowDeliveries(1);
        order(new Push(QUEUE, List.of(Item.of("a")), IN_GROUP));
        work(JOBS.withLease(Duration.ofSeconds(1)).withLimit(Duration.ofSeconds(2)), 30 * SECOND, item -> {
            throw new InterruptedException();
        });
        cluster.pass(MINUTE);

        assertThat(deathNotes).containsExactly(WAITS);
    }

    @Test
    void aJobWithoutAGroupHoldsNothing() {
        assertThat(afterRejection(PushOptions.NONE)).containsExactly("");
    }

    @Test
    void norDoesOneInAQueueThatSkipsDeadLetters() {
        order(Configure.skipDead(QUEUE, true));
        assertThat(afterRejection(IN_GROUP)).containsExactly("");
    }

    @Test
    void norDoesOneInAFairQueue() {
        order(Configure.fairness(QUEUE, Fairness.Change.NONE.withFair(true)));
        assertThat(afterRejection(IN_GROUP)).containsExactly("");
    }
}
