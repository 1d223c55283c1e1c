package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeriodicTaskTest {
    @Test
    void noExceptionReachesTheTimerAndEachSeriesIsLoggedOnce() {
        List<String> warnings = new ArrayList<>();
        Iterator<String> inputs = List.of("a", "b", "1", "c").iterator();
        List<Integer> parsed = new ArrayList<>();
        PeriodicTask task = new PeriodicTask("count", () -> parsed.add(Integer.parseInt(inputs.next())), warnings::add);

        while (inputs.hasNext()) {
            task.run();
        }

        assertThat(parsed).containsExactly(1);
        assertThat(warnings).hasSize(2).allMatch(line -> line.startsWith("the node cannot count, and keeps trying: "));
    }
}
