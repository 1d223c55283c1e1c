package org.ftqueue.statemachine.queue.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.ftqueue.statemachine.queue.state.JobEvents.Arrived;
import org.ftqueue.statemachine.queue.store.HeapItemStore;
import org.junit.jupiter.api.Test;

class JobEventsTest {
    private final JobEvents events = new JobEvents(new HeapItemStore());

    @Test
    void queuesThatArePushedToInTurnHaveOneArrivalInEachEntry() {
        for (long first : new long[] {1, 101}) {
            events.collect(true);
            IntStream.range(0, 200).forEach(push -> events.arrived(1 + push % 2, first + push / 2));

            assertThat(events.finish()).containsExactly(new Arrived(1, first), new Arrived(2, first));
        }
    }

    @Test
    void noQueueHidesTheArrivalOfAnother() {
        events.collect(true);
        IntStream.rangeClosed(1, 1_000).forEach(queue -> events.arrived(queue, 1));

        assertThat(events.finish()).hasSize(1_000);
    }

    @Test
    void anArrivalThatWasUndoneDoesNotHideTheNext() {
        events.collect(true);
        events.arrived(1, 7);
        events.truncate(0);
        events.arrived(1, 7);

        assertThat(events.finish()).containsExactly(new Arrived(1, 7));
    }
}
