package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.util.List;
import java.util.stream.IntStream;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Rate;
import org.ftqueue.api.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits on the pace of a queue, in replicated time. */
class PaceTest {
    private static final long SECOND_NANOS = 1_000_000_000;

    /** How often a leader looks whether something is due. */
    private static final long LOOK_NANOS = SECOND_NANOS / 10;

    private final PagedQueue queue = new PagedQueue();

    /** The consumers take only when they are woken, and the machine is restarted from a snapshot every second. */
    @ParameterizedTest
    @ValueSource(ints = {2, 7, 100, 1_500})
    void inAnyTenSecondsTheRateIsKeptAndUsed(int perSecond) {
        Rate rate = Rate.perSecond(perSecond);
        for (int i = 0; i < 4; i++) {
            queue.push("", 0, 10_000);
        }
        queue.apply(QueueCommand.Configure.pace(JOBS, rate, 0));
        int[] delivered = new int[250];
        for (int look = 0; look < delivered.length; look++) {
            if (look == 0 || queue.machine.nextDueNanos() <= queue.nowNanos) {
                queue.wakeUps = 0;
                queue.machine.timePasses(queue.nowNanos);
                assertThat(look == 0 || queue.wakeUps > 0).isTrue();
                while (queue.woken() > 0) {
                    assertThat(queue.take(1)).hasSize(1);
                    delivered[look]++;
                }
            }
            if (look % 10 == 0) {
                queue.restart();
            }
            queue.nowNanos += LOOK_NANOS;
        }

        for (int from = 0; from + 100 <= delivered.length; from++) {
            assertThat(IntStream.of(delivered).skip(from).limit(100).sum())
                    .isBetween((int) (9.5 * perSecond), 10 * perSecond + rate.burst());
        }
    }

    @Test
    void settingARateAgainAllowsNothingMoreAndAHigherOneCountsAtOnce() {
        queue.push("", 0, 100);
        queue.apply(QueueCommand.Configure.pace(JOBS, Rate.parse("1/h"), 0));
        assertThat(queue.take(10)).hasSize(1);
        queue.apply(QueueCommand.Configure.pace(JOBS, Rate.parse("1/h"), 0));
        queue.nowNanos += 60 * SECOND_NANOS;
        assertThat(queue.hint()).isEqualTo("queue 'jobs' has reached its rate, 1/h");

        queue.apply(QueueCommand.Configure.pace(JOBS, Rate.parse("10/s"), 0));
        assertThat(queue.machine.nextDueNanos()).isEqualTo(queue.nowNanos + SECOND_NANOS / 10);
        queue.wakeUps = 0;
        queue.apply(QueueCommand.Configure.pace(JOBS, Rate.NONE, 0));
        assertThat(queue.wakeUps).isPositive();
        assertThat(queue.take(1_000)).hasSize(99);
    }

    @Test
    void anExpiredLeaseIsNotRevivedBeyondTheLimit() {
        queue.push("", 0, 5);
        queue.apply(QueueCommand.Configure.pace(JOBS, Rate.NONE, 2));
        List<LeasedItem> old = queue.take(5);
        assertThat(old).hasSize(2);
        assertThat(queue.woken()).isZero();
        queue.nowNanos += 3_600 * SECOND_NANOS;
        assertThat(queue.take(1)).hasSize(1);
        queue.apply(QueueCommand.Configure.pace(JOBS, Rate.NONE, 1));

        assertThat(((Outcome.Rejected)
                                queue.ask(new QueueCommand.Extend(old.get(1).lease(), 1_000)))
                        .reason())
                .isEqualTo(Reason.LEASE_LOST);
        assertThat(queue.hint()).isEqualTo("queue 'jobs' has reached its limit on leased items, 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"100/s", "5/m", "1000/h", "3/d", "1/10s", "2/90m", "1/1500ms", "none"})
    void aRateIsWrittenAsItIsRead(String text) {
        assertThat(Rate.parse(text)).hasToString(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "100", "-1/s", "1/week", "1/2d", "2000000/s", "1/0s", "1,5/s", "0.5/d", "5/10"})
    void aWrongRateGetsAnExample(String text) {
        assertThatThrownBy(() -> Rate.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("100/s");
    }
}
