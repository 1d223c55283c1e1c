package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.junit.jupiter.api.Test;

class ScanPacerTest {
    private static final long SCAN_NANOS = 2_000_000;

    private record Rest(Runnable next, long nanos) {}

    private final Deque<Rest> rests = new ArrayDeque<>();
    private final List<Outcome> answers = new ArrayList<>();
    private long nowNanos;
    private final ScanPacer pacer =
            new ScanPacer(Runnable::run, (task, nanos) -> rests.add(new Rest(task, nanos)), () -> nowNanos);

    /** As the engine does it: the answers of an entry are handed out, then its requests are counted. */
    private void scan() {
        pacer.execute(new ScanPacer.Task(
                () -> {
                    nowNanos += SCAN_NANOS;
                    return new Outcome.Applied(Position.NONE, new byte[0]);
                },
                answers::add));
        pacer.applied(1);
    }

    private void endRest() {
        Rest rest = rests.remove();
        nowNanos += rest.nanos();
        rest.next().run();
    }

    @Test
    void aNodeWithoutOtherWorkDoesNotRest() {
        for (int i = 0; i < 100; i++) {
            scan();
        }
        assertThat(answers).hasSize(100);
        assertThat(rests).isEmpty();
    }

    @Test
    void aBusyNodeGivesScansAtMostATwentiethOfItsTime() {
        for (int i = 0; i < 100; i++) {
            pacer.applied(50);
            scan();
            endRest();
        }
        assertThat(answers).hasSize(100).allMatch(Outcome.Applied.class::isInstance);
        assertThat(100 * SCAN_NANOS).isLessThanOrEqualTo(nowNanos / 20);
    }

    @Test
    void otherTasksDoNotWaitForARest() {
        pacer.applied(50);
        scan();
        List<String> ran = new ArrayList<>();
        pacer.execute(() -> ran.add("other"));
        assertThat(rests).hasSize(1);
        assertThat(ran).containsExactly("other");
    }

    @Test
    void scansThatAreTooManyOrWaitTooLongAreToldToAskAgain() {
        pacer.applied(50);
        for (int i = 0; i < ScanPacer.MAX_WAITING + 2; i++) {
            scan();
        }
        assertThat(answers).hasSize(2).last().matches(ScanPacerTest::isBusy);

        while (!rests.isEmpty()) {
            pacer.applied(50);
            endRest();
        }
        assertThat(answers).hasSize(ScanPacer.MAX_WAITING + 2).last().matches(ScanPacerTest::isBusy);
        assertThat(nowNanos).isLessThan(1_000_000_000);
    }

    private static boolean isBusy(Outcome outcome) {
        return outcome instanceof Outcome.Rejected refusal && refusal.reason() == Reason.BUSY;
    }
}
