package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.ftqueue.Dice;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.queue.state.QueueChanges;
import org.ftqueue.statemachine.queue.view.Traffic;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Native and SQS commands share queues that go to disk. A replica that has just restarted derives all timers anew, so it shows which
 * the running one should have.
 */
@Slow
class BookkeepingPropertyTest implements QueueChanges {
    private static final int ENTRIES = 1_000;

    private final Set<Integer> woken = new HashSet<>();
    private final Map<Integer, Boolean> delivered = new HashMap<>();

    static LongStream seeds() {
        return LongStream.of(Tier.seeds(Tier.sized(4, 200)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noTimerOrWakeUpIsMissedAndNoFrozenStateChanges(long seed) throws IOException {
        Dice dice = new Dice(seed);
        Level level = dice.oneOf(Level.THIRD, Level.NEWEST);
        int sqsPercent = dice.oneOf(5, 30, 70);
        int longestPauseMillis = dice.oneOf(20, 200, 1_000);
        Random random = new Random(new Random(seed).nextLong());
        RandomCommands commands = new RandomCommands(random, 1 + dice.below(3));
        commands.groupItems(dice.oneOf(2, 8));
        commands.lengthenItems();
        RandomSqs sqs = new RandomSqs(random);
        RandomPaging paging = new RandomPaging(seed, new HashSet<>());
        QueueStateMachine running = new QueueStateMachine(this, Traffic.UNSEEN, paging.chunks);
        running.setLevel(level);
        long nowNanos = 0;
        for (int entry = 1; entry <= ENTRIES; entry++) {
            paging.step(running);
            if (level.isAtLeast(Level.FOURTH)) {
                paging.evictSometimes(running);
            }
            checkWakeUps(running);
            StateMachine.Frozen frozen = running.freeze();
            byte[] snapshot = QueueModelTest.write(frozen);
            QueueStateMachine restarted = restore(snapshot, level, nowNanos);
            assertThat(running.nextDueNanos()).isEqualTo(restarted.nextDueNanos());
            assertThat(running.needsTime()).isEqualTo(restarted.needsTime());

            long pauseNanos = 1_000_000L * dice.below(dice.percent(1) ? 90_000 : longestPauseMillis);
            long dayMillis = commands.dayMillisAfter(pauseNanos);
            nowNanos += pauseNanos;
            for (QueueStateMachine machine : List.of(running, restarted)) {
                machine.entryBegins(0, entry, dayMillis);
                machine.timePasses(nowNanos);
            }
            checkWakeUps(running);

            QueueCommand command = dice.percent(sqsPercent) ? sqs.command(level) : commands.command(level);
            byte[] bytes = QueueOps.encode(command);
            restarted.apply(Position.NONE, nowNanos, bytes);
            if (running.apply(Position.NONE, nowNanos, bytes) instanceof Outcome.Applied applied) {
                commands.answered(command, applied.reply());
                sqs.answered(command, applied.reply());
            }
            checkWakeUps(running);
            assertThat(QueueModelTest.write(running.freeze())).isEqualTo(QueueModelTest.write(restarted.freeze()));
            assertThat(QueueModelTest.write(frozen)).isEqualTo(snapshot);
        }
    }

    private static QueueStateMachine restore(byte[] snapshot, Level level, long nowNanos) throws IOException {
        QueueStateMachine machine = new QueueStateMachine(Ignored.CHANGES);
        machine.setLevel(level);
        machine.restore(new DataInputStream(new ByteArrayInputStream(snapshot)));
        machine.restoreTime(nowNanos);
        return machine;
    }

    /** Requires a wake-up for each queue that has begun to deliver since the last call. */
    private void checkWakeUps(QueueStateMachine machine) {
        for (int id = 1, found = 0; found < machine.queueCount(); id++) {
            if (machine.sizeOf(id).isPresent()) {
                found++;
                boolean delivers = machine.sizeOf(id).orElseThrow() > 0;
                if (delivers && !delivered.getOrDefault(id, false)) {
                    assertThat(woken).contains(id);
                }
                delivered.put(id, delivers);
            }
        }
        woken.clear();
    }

    @Override
    public void itemsArrived(int queueId) {
        woken.add(queueId);
    }

    @Override
    public void queueDestroyed(int queueId) {}
}
