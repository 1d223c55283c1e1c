package org.ftqueue.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.client.UnreliableCluster.QUEUE;

import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Level;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueRef;
import org.junit.jupiter.api.Test;

/** A worker of this version in a cluster whose items have no records yet. */
class WorkerAtLevel2Test extends WorkerFixture {

    @Override
    Level level() {
        return Level.SECOND;
    }

    @Test
    void itemsAreDoneRetriedAndRejected() {
        push("good", "again", "never");
        work(JOBS, 0, item -> {
            handled.add(item.id() + " " + item.deliveries() + " " + item.queue());
            if (item.text().equals("never")) {
                throw new PermanentFailureException("no address");
            } else if (item.text().equals("again") && item.deliveries() == 1) {
                throw new IllegalStateException();
            }
        });
        cluster.pass(MINUTE);
        assertThat(heard).containsExactly("done good", "failed again 1000", "dead never", "done again");
        assertThat(handled).containsExactly("1-0 1 'jobs'", "1-1 1 'jobs'", "1-2 1 'jobs'", "1-1 2 'jobs'");
        assertThat(popAll(QueueRef.of(Label.of("jobs.dead")))).containsExactly("never");
    }

    @Test
    void aBrokenWorkerUsesUpADeliveryOfOneItemOnly() {
        push("a", "b");
        WorkLoop loop = work(JOBS, 0, item -> {
            throw new WorkerFaultException("no converter");
        });
        cluster.pass(SECOND);
        assertThat(loop.ended()).isCompletedExceptionally();
        assertThat(heard).containsExactly("failed a 0");
    }

    @Test
    void theFirstItemAfterTheUpgradeHasItsAttributes() {
        work(JOBS, 0, item -> handled.add(item.attributes() + " " + item.deliveries()));
        cluster.pass(SECOND);
        cluster.raiseLevel(Level.THIRD);
        order(new Push(QUEUE, List.of(Item.of("a")), PushOptions.NONE.withAttribute("trace", "7")));
        cluster.pass(SECOND);
        assertThat(handled).containsExactly("{trace=7} 1");
    }

    @Test
    void anItemWaitsUntilTheQuestionForTheLevelIsAnswered() {
        push("before");
        work(JOBS, 5 * SECOND, item -> handled.add(item.text() + " " + item.attributes()));
        cluster.pass(SECOND);
        cluster.raiseLevel(Level.THIRD);
        order(new Push(QUEUE, List.of(Item.of("after")), PushOptions.NONE.withAttribute("trace", "7")));
        cluster.lose(UnreliableCluster.Lost.READS);
        cluster.pass(10 * SECOND);
        cluster.lose(UnreliableCluster.Lost.NOTHING);
        cluster.pass(10 * SECOND);
        assertThat(handled).containsExactly("before {}", "after {trace=7}");
    }

    @Test
    void anItemTakenBeforeTheUpgradeIsGivenBackWithItsReason() {
        allowDeliveries(1);
        push("a");
        work(JOBS, MINUTE, item -> {
            throw new IllegalStateException("late");
        });
        cluster.pass(SECOND);
        cluster.raiseLevel(Level.THIRD);
        cluster.pass(MINUTE);
        assertThat(heard).containsExactly("dead a in jobs.dead");
        assertThat(items().get(0).failure().orElseThrow().reason()).contains(": late\n");
    }
}
