package org.ftqueue.internal.env;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class InputBudgetTest {
    private static final int LIMIT = 100;
    private static final Duration SILENCE = Duration.ofSeconds(InputBudget.SILENT_SECONDS);

    private final VirtualClock clock = new VirtualClock();
    private final InputBudget budget = new InputBudget(LIMIT, clock);
    private final List<String> cutOff = new ArrayList<>();

    private InputBudget.Share peer(String name) {
        return budget.open(why -> cutOff.add(name));
    }

    private void pass(Duration time) {
        clock.advance(time);
        budget.check();
    }

    @Test
    void whoeverStopsInTheMiddleIsCutOffOnce() {
        InputBudget.Share stops = peer("stops");
        peer("idle").received(0);
        stops.received(1);

        pass(SILENCE.minusNanos(1));
        assertThat(cutOff).isEmpty();
        pass(Duration.ofNanos(1));
        pass(SILENCE);
        assertThat(cutOff).containsExactly("stops");
    }

    @Test
    void aPeerWhoseThreadHasEndedDoesNotSpareTheOthers() {
        budget.open(why -> {
                    throw new RejectedExecutionException("event executor terminated");
                })
                .received(1);
        peer("stops").received(1);
        pass(SILENCE);
        assertThat(cutOff).containsExactly("stops");
    }

    @Test
    void whoeverGoesOnHoweverSlowlyMayFinish() {
        InputBudget.Share slow = peer("slow");
        for (int bytes = 1; bytes < LIMIT; bytes++) {
            slow.received(bytes);
            pass(SILENCE.minusSeconds(1));
        }
        slow.received(0);
        pass(SILENCE);
        assertThat(cutOff).isEmpty();
    }

    @Test
    void aPeerThatIsNotReadFromIsNotSilent() {
        InputBudget.Share peer = peer("peer");
        peer.received(1);
        peer.blocked(true);
        pass(SILENCE.multipliedBy(2));
        peer.blocked(false);
        pass(SILENCE.minusNanos(1));
        assertThat(cutOff).isEmpty();
        pass(Duration.ofNanos(1));
        assertThat(cutOff).containsExactly("peer");
    }

    @Test
    void beyondTheSumThoseGoFirstThatWereSilentForLongest() {
        InputBudget.Share slow = peer("slow");
        slow.received(LIMIT / 10);
        for (String name : List.of("a", "b", "c", "d")) {
            clock.advance(Duration.ofSeconds(1));
            peer(name).received(LIMIT / 4);
            slow.received(LIMIT / 10);
        }
        assertThat(cutOff).containsExactly("a");
        clock.advance(Duration.ofSeconds(1));
        peer("fast").received(LIMIT / 2);
        assertThat(cutOff).containsExactly("a", "b", "c");
    }

    @Test
    void ofThoseThatWaitTheLastGoesFirstButOnlyAfterOneThatHasStopped() {
        peer("stopped").received(LIMIT / 4);
        for (String name : List.of("first", "second", "last")) {
            InputBudget.Share waiting = peer(name);
            waiting.received(LIMIT / 4);
            waiting.blocked(true);
            clock.advance(Duration.ofSeconds(2));
        }
        peer("sends").received(LIMIT / 2);
        assertThat(cutOff).containsExactly("stopped", "last");
    }

    @Test
    void whatIsClosedOrCompleteCountsNoMore() {
        for (int i = 0; i < 10; i++) {
            InputBudget.Share closed = peer("closed");
            closed.received(LIMIT);
            closed.close();
            InputBudget.Share complete = peer("complete");
            complete.received(LIMIT);
            complete.received(0);
        }
        pass(SILENCE);
        assertThat(cutOff).isEmpty();
    }

    /** It has nothing to gain from being alone. */
    @Test
    void onePeerAloneIsBoundAsWell() {
        peer("huge").received(LIMIT + 1);
        assertThat(cutOff).containsExactly("huge");
    }
}
