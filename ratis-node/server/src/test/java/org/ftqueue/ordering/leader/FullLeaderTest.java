package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.env.VirtualClock;
import org.junit.jupiter.api.Test;

class FullLeaderTest {
    private static final List<NodeId> OTHERS = List.of(new NodeId("n2"), new NodeId("n3"));

    private final VirtualClock clock = new VirtualClock();
    private final FullLeader leader = new FullLeader(clock);

    @Test
    void itAsksTheOthersInTurnAndEverLessOftenUntilItHasSpace() {
        List<String> asked = new ArrayList<>();
        for (int second = 0; second < 200; second++) {
            String when = "@" + second;
            leader.successor(true, OTHERS).ifPresent(node -> asked.add(node.value() + when));
            clock.advance(Duration.ofSeconds(1));
        }
        assertThat(asked).containsExactly("n2@0", "n3@2", "n2@6", "n3@14", "n2@30", "n3@62", "n2@122", "n3@182");

        assertThat(leader.successor(false, OTHERS)).isEmpty();
        assertThat(leader.successor(true, List.of())).isEmpty();
        assertThat(leader.successor(true, OTHERS)).isPresent();
    }
}
