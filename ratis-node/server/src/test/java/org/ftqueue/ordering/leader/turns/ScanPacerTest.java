package org.ftqueue.ordering.leader.turns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.ordering.Recipient;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
        ReplicatedStateMachine.Scan scan = this::evaluate;
        pacer.execute(new ScanPacer.Task(scan, answers::add));
        pacer.applied(1);
    }

    private Outcome evaluate() {
        nowNanos += SCAN_NANOS;
        return new Outcome.Applied(Position.NONE, new byte[0]);
    }

    private record Connection(String client, List<String> answered) implements Recipient {
        @Override
        public boolean waits() {
            return true;
        }

        @Override
        public void accept(Outcome outcome) {
            answered.add(isBusy(outcome) ? "BUSY" : client);
        }
    }

    @ParameterizedTest(name = "listings: {0}")
    @ValueSource(booleans = {false, true})
    void theReadsOfOneClientDoNotStarveThoseOfAnother(boolean listings) {
        Deque<Runnable> background = new ArrayDeque<>();
        ScanPacer shared = new ScanPacer(background::add, (task, nanos) -> background.add(task), () -> nowNanos);
        List<String> answered = new ArrayList<>();
        ReplicatedStateMachine.Scan scan = this::evaluate;
        Supplier<Outcome> read = listings ? scan : this::evaluate;
        for (int i = 0; i < 20_000; i++) {
            shared.execute(new ScanPacer.Task(read, new Connection("greedy", answered)));
        }
        assertThat(answered).as("beyond the limit").isNotEmpty().containsOnly("BUSY");
        answered.clear();

        shared.execute(new ScanPacer.Task(read, new Connection("modest", answered)));
        while (!background.isEmpty()) {
            background.remove().run();
        }

        assertThat(answered.indexOf("modest")).isBetween(0, 1);
        assertThat(nowNanos).as("no old state is kept for long").isLessThan(2 * ReadLane.LONGEST_WAIT_NANOS);
    }

    @Test
    void aFewReadsOfAHangingChunkDoNotHoldUpTheOthers() {
        Deque<Runnable> background = new ArrayDeque<>();
        ScanPacer shared = new ScanPacer(background::add, (task, nanos) -> background.add(task), () -> nowNanos);
        List<String> answered = new ArrayList<>();
        Supplier<Outcome> hanging = () -> {
            nowNanos += 1_000_000_000;
            return evaluate();
        };
        for (int i = 0; i < 4; i++) {
            shared.execute(new ScanPacer.Task(hanging, new Connection("follower", answered)));
        }
        while (!background.isEmpty()) {
            background.remove().run();
        }

        assertThat(answered).containsExactly("follower", "BUSY", "BUSY", "BUSY");

        answered.clear();
        shared.execute(new ScanPacer.Task(hanging, new Connection("follower", answered)));
        shared.execute(new ScanPacer.Task(this::evaluate, new Connection("other", answered)));
        while (!background.isEmpty()) {
            background.remove().run();
        }
        assertThat(answered).containsExactly("follower", "other");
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
    void readsByIdNeitherRestNorWaitForARest() {
        pacer.applied(50);
        scan();
        for (int i = 0; i < 100; i++) {
            pacer.applied(50);
            pacer.execute(new ScanPacer.Task(this::evaluate, answers::add));
        }
        assertThat(rests).hasSize(1);
        assertThat(answers).hasSize(101).allMatch(Outcome.Applied.class::isInstance);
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
