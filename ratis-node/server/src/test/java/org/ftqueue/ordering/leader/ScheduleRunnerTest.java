package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.OrderingEngine;
import org.ftqueue.report.Leadership;
import org.ftqueue.statemachine.ReplicaRig;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The runner before an engine whose answers the test decides, with a schedule that is due each second. */
class ScheduleRunnerTest {
    private record Submitted(Envelope envelope, Consumer<Outcome> answer) {}

    private final ReplicaRig state = new ReplicaRig();
    private final Deque<Submitted> submitted = new ArrayDeque<>();
    private final List<String> warnings = new ArrayList<>();
    private final Node node = new Node();
    private final ScheduleRunner runner = new ScheduleRunner(node, state.replica::schedules, node, warnings::add);
    private long nowMillis = 1_800_000_000_000L;
    private boolean leads = true;
    private boolean faulty;

    private final class Node implements OrderingEngine, Clock {
        @Override
        public void submit(Envelope envelope, Consumer<Outcome> answer) {
            if (faulty) {
                throw new IllegalStateException("a bug");
            }
            submitted.add(new Submitted(envelope, answer));
        }

        @Override
        public Leadership leadership() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean accepting() {
            return leads;
        }

        @Override
        public void onLeadershipChange(Runnable listener) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int pending() {
            return submitted.size();
        }

        @Override
        public long monotonicNanos() {
            return 0;
        }

        @Override
        public long timeOfDayMillis() {
            return nowMillis;
        }
    }

    @BeforeEach
    void addSchedule() {
        state.deliver(Rig.founding(), Rig.raiseLevel());
        state.deliverAt(nowMillis, Envelope.open());
        var tick = new ScheduleDefinition("tick", new Timetable.Every(1_000), Label.of("jobs"), Item.of("x"));
        state.apply(Rig.create("jobs"), new QueueCommand.AddSchedule(tick, false));
    }

    @AfterEach
    void close() {
        runner.close();
    }

    private void lookAndApply() {
        runner.look();
        Submitted step = submitted.remove();
        step.answer().accept(state.deliverAt(nowMillis, step.envelope()));
    }

    @Test
    void onlyALeaderOrdersAndOnlyWhatIsDue() {
        nowMillis += 999;
        runner.look();
        nowMillis++;
        leads = false;
        runner.look();
        assertThat(submitted).isEmpty();
    }

    @Test
    void aStepIsOrderedAgainOnlyAfterItHasFailed() {
        nowMillis += 1_000;
        for (Outcome failure : List.of(Outcome.rejected(Reason.NO_SPACE, "full"), new Outcome.Unknown("lost"))) {
            runner.look();
            runner.look();
            assertThat(submitted).hasSize(1);
            submitted.remove().answer().accept(failure);
        }
        lookAndApply();
        runner.look();
        assertThat(submitted).isEmpty();
        assertThat(state.replica.figures().items()).isEqualTo(1);
    }

    @Test
    void aStepIsOrderedAgainAfterTheEngineHasThrown() {
        nowMillis += 1_000;
        faulty = true;
        assertThatThrownBy(runner::look).hasMessage("a bug");
        faulty = false;
        lookAndApply();
        assertThat(state.replica.figures().items()).isEqualTo(1);
    }

    @Test
    void theFirstRejectedPushInARowIsLogged() {
        state.apply(new QueueCommand.Destroy(QueueRef.of(1), false));
        for (int i = 0; i < 3; i++) {
            nowMillis += 1_000;
            lookAndApply();
        }
        assertThat(warnings).singleElement().asString().contains("'tick'", "NO_SUCH_QUEUE");
    }
}
