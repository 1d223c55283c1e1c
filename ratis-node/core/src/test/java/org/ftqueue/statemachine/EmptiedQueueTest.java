package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.ItemRig.JOBS;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.statemachine.queue.RestoredQueues;
import org.ftqueue.statemachine.queue.state.Timer;
import org.junit.jupiter.api.Test;

/** What {@code ftq recover --empty-queue} reads from a state, and does to it. */
class EmptiedQueueTest {
    private static final Label LABEL = Label.of("jobs");

    private final ItemRig cluster = ItemRig.at(Level.NEWEST);

    private RestoredQueues queues() {
        return cluster.rig.queues.restored();
    }

    @Test
    void onlyJobsThatWaitForTheirFirstDeliveryHaveUniqueKeys() {
        PushOptions grouped = PushOptions.NONE.inGroup(Label.of("g"));
        cluster.push(grouped.uniqueBy(Label.of("a")), "taken");
        cluster.push(grouped.uniqueBy(Label.of("b")), "behind");
        cluster.push(PushOptions.NONE.uniqueBy(Label.of("c")).delayedBy(60_000), "delayed");
        cluster.push("plain");
        cluster.take(JOBS);

        List<String> jobs = new ArrayList<>();
        queues().contents(LABEL)
                .orElseThrow()
                .read(
                        Chunks.NONE,
                        job -> jobs.add(Item.text(job.item().body()) + " "
                                + job.unique().unique().map(Label::toString).orElse("-") + " " + job.delivered()));

        assertThat(jobs).containsExactly("taken - true", "behind b true", "delayed c false", "plain - false");
    }

    @Test
    void pushKeysStayUnlessTheirTimerHasFailed() {
        QueueCommand push =
                new QueueCommand.Push(JOBS, List.of(Item.of("job")), PushOptions.NONE.onceFor(LABEL, 60_000));
        cluster.apply(push);

        queues().empty(LABEL, Set.of(Timer.UNREADY));
        cluster.apply(push);
        assertThat(cluster.states()).isEmpty();
        assertThat(queues().paused()).containsExactly(LABEL);

        queues().empty(LABEL, Set.of(Timer.KEY));
        cluster.apply(push);
        assertThat(cluster.states()).hasSize(1);
    }
}
