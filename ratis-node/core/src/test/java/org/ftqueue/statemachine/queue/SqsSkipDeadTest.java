package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SqsCommands.SqsSetQueue;
import org.ftqueue.internal.cluster.Level;
import org.junit.jupiter.api.Test;

/** The queues that SQS has created keep Amazon's rule: a group goes on after a dead letter. */
class SqsSkipDeadTest {
    private final PagedQueue queue = new PagedQueue(Level.EIGHTH);

    private void setBySqs(String label, boolean create) {
        queue.machine.entryBegins(0, 1, 1_800_000_000_000L);
        queue.apply(
                new SqsSetQueue(Label.of(label), "", create, Map.of(), Optional.empty(), Map.of("a", "b"), List.of()));
    }

    private List<String> skipping() {
        return queue.machine.listing().queues().values().stream()
                .filter(each -> each.settings().skipDead())
                .map(each -> each.label().toString())
                .toList();
    }

    @Test
    void theRaiseAndACreationTurnItOnAndNothingElseDoes() {
        setBySqs("earlier", true);
        setBySqs("jobs", false);
        assertThat(skipping()).isEmpty();

        queue.setLevel(Level.NINTH);
        assertThat(skipping()).containsExactly("earlier");
        setBySqs("later", true);
        setBySqs("jobs", true);
        assertThat(skipping()).containsExactly("earlier", "later");

        queue.apply(Configure.skipDead(QueueRef.of(Label.of("earlier")), false));
        queue.restart();
        queue.setLevel(Level.NINTH);
        setBySqs("earlier", true);
        assertThat(skipping()).containsExactly("later");
    }
}
