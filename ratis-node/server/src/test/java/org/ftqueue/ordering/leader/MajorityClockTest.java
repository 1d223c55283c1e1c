package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.env.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MajorityClockTest {
    private static final long START = 1_800_000_000_000L;
    private static final long YEAR = 365 * 86_400_000L;

    private final List<Machine> machines = new ArrayList<>();
    private long now = START;
    private long logged = START - 10_000;

    private final class Machine implements Clock {
        final NodeId id = new NodeId("n" + (machines.size() + 1));
        final long booted = START - 1_234_567L * machines.size();
        long error;
        boolean answers = true;
        MajorityClock clock = new MajorityClock(id, this);

        @Override
        public long monotonicNanos() {
            return (now - booted) * 1_000_000;
        }

        @Override
        public long timeOfDayMillis() {
            return now + error;
        }

        void restartWith(long newError) {
            error = newError;
            clock = new MajorityClock(id, this);
        }

        long usedError() {
            return clock.timeOfDayMillis() - now;
        }
    }

    private Machine firstOf(int count) {
        for (int i = 0; i < count; i++) {
            machines.add(new Machine());
        }
        return machines.get(0);
    }

    private void pass(int seconds) {
        Set<NodeId> members = machines.stream().map(each -> each.id).collect(Collectors.toSet());
        for (int i = 0; i < seconds; i++) {
            now += 1_000;
            for (Machine asking : machines) {
                machines.stream()
                        .filter(other -> asking.answers && other.answers && !other.id.equals(asking.id))
                        .forEach(other -> asking.clock.hear(other.id, other.clock.reading(), asking.monotonicNanos()));
                asking.clock.adjust(members, logged);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 7})
    void aMinorityDecidesNothingWhicheverNodesAreCutOff(int count) {
        firstOf(count);
        pass(1);
        SplittableRandom random = new SplittableRandom(count);
        for (int step = 0; step < 2_000; step++) {
            machines.get(random.nextInt((count - 1) / 2)).error = random.nextLong(-YEAR, YEAR) >> random.nextInt(30);
            machines.get(random.nextInt(count)).answers = random.nextInt(3) > 0;
            pass(random.nextInt(3));
            for (Machine machine : machines) {
                assertThat(machine.usedError()).as("step %d", step).isBetween(-2_000L, 2_000L);
            }
        }
    }

    @Test
    void aClockThatDriftsDragsNobodyAlong() {
        Machine drifting = firstOf(3);
        machines.get(2).answers = false;
        for (int i = 0; i < 100; i++) {
            pass(1);
            drifting.error += 500;
        }
        assertThat(machines).extracting(Machine::usedError).containsOnly(0L);
        assertThat(drifting.clock.ownOffsetMillis()).isEqualTo(50_000);
        assertThat(machines.get(1).clock.spreadMillis()).isEqualTo(49_500);
    }

    @ParameterizedTest
    @ValueSource(longs = {YEAR, -YEAR})
    void aMajorityIsFollowed(long error) {
        Machine first = firstOf(3);
        pass(1);
        machines.subList(1, 3).forEach(machine -> machine.error = error);
        pass(1);
        assertThat(machines).extracting(Machine::usedError).containsOnly(error);
        assertThat(first.clock.offsets().offsetMillis().values()).containsExactly(-error, 0L, 0L);
    }

    @ParameterizedTest
    @ValueSource(longs = {YEAR, -YEAR, -8_000})
    void aNodeThatStartsWrongBesideOneOtherTakesItsConfirmedTime(long error) {
        Machine wrong = firstOf(3);
        machines.get(2).answers = false;
        pass(1);
        wrong.restartWith(error);
        pass(1);
        assertThat(machines).extracting(Machine::usedError).containsOnly(0L);
    }

    @ParameterizedTest
    @ValueSource(longs = {YEAR, -YEAR})
    void twoThatStartAndDisagreeTakeTheEarliestTimeAfterTheLog(long error) {
        firstOf(3).restartWith(error);
        machines.get(2).answers = false;
        pass(2);
        assertThat(machines).extracting(Machine::usedError).containsOnly(0L);
        assertThat(machines).noneMatch(machine -> machine.clock.isConfirmed());
    }

    @ParameterizedTest
    @ValueSource(longs = {YEAR, -YEAR})
    void withoutAnswersAJumpIsIgnoredAndACorrectionIsFollowed(long error) {
        Machine unheard = firstOf(3);
        unheard.answers = false;
        unheard.error = error;
        pass(1);
        assertThat(unheard.usedError()).isZero();

        unheard.restartWith(error);
        unheard.error = 0;
        pass(1);
        assertThat(unheard.usedError()).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {YEAR, -YEAR})
    void withoutAnswersNewEntriesTellTheTimeAndAReplayDoesNot(long error) {
        Machine unheard = firstOf(3);
        unheard.answers = false;
        unheard.restartWith(error);
        for (long age : List.of(90_000L, 60_000L, 0L, 0L)) {
            assertThat(unheard.usedError()).isEqualTo(error);
            logged = now - age;
            unheard.clock.followLog(logged);
            pass(1);
        }
        assertThat(unheard.usedError()).isZero();
    }

    @Test
    void aSingleNodeFollowsItsClockAndReportsTheJump() {
        Machine only = firstOf(1);
        pass(1);
        only.error = YEAR;
        assertThat(only.usedError()).isEqualTo(YEAR);
        assertThat(only.clock.adjust(Set.of(only.id), logged)).isEqualTo(YEAR);
    }

    @Test
    void aSlowAnswerIsNotUsed() {
        Machine asking = firstOf(3);
        long askedNanos = asking.monotonicNanos();
        MajorityClock.Reading reading = machines.get(1).clock.reading();
        now += 2_001;
        assertThat(asking.clock.hear(machines.get(1).id, reading, askedNanos)).isFalse();
        assertThat(asking.clock.offsets().offsetMillis()).containsOnlyKeys(asking.id);
    }
}
