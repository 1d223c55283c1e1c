package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.ItemRig.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.internal.cluster.Level;
import org.junit.jupiter.api.Test;

/** How far an item gets that is rejected in each queue that it comes to. */
class DeadLetterChainsTest {
    private final ItemRig cluster = ItemRig.at(Level.THIRD);

    private void link(String from, String to) {
        cluster.apply(Rig.create(from));
        cluster.apply(new QueueCommand.SetOptions(queue(from), new QueueOptions(1, Optional.of(Label.of(to)))));
    }

    private List<String> path() {
        cluster.push("a");
        List<String> path = new ArrayList<>();
        Optional<Label> next = Optional.of(Label.of("jobs"));
        while (next.isPresent() && path.size() < 9) {
            path.add(next.get().toString());
            next = cluster.takeAndGiveBack(queue(next.get().toString()), GiveBack.How.REJECT, "")
                    .deadLetters();
        }
        return path;
    }

    @Test
    void aDeadLetterFollowsAChainUpToARing() {
        link("jobs", "a");
        link("a", "b");
        link("b", "c");
        link("c", "b");
        assertThat(path()).containsExactly("jobs", "a", "b");
    }

    @Test
    void aRingMayHaveADeadLetterQueueThatIsNotNamed() {
        link("jobs", "a");
        cluster.apply(Rig.create("a"));
        link("a.dead", "a");
        assertThat(path()).containsExactly("jobs", "a");
    }
}
