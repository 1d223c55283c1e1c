package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.PushOptions.NONE;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.SentReport;
import org.ftqueue.internal.wire.queue.TransactionOps;
import org.ftqueue.statemachine.queue.state.SerialSet;
import org.junit.jupiter.api.Test;

/** The cluster stores the pushes of a serial once. */
class SendOnceTest extends JobScenario {
    private static final Path FIXTURE = Path.of("src/test/resources/serials-snapshot-level-7.bin");

    SendOnceTest() {
        super(Level.SIXTH);
    }

    private static Transaction guarded(long serial, boolean late, QueueCommand... steps) {
        return new Transaction(Stream.concat(Stream.of(new SendOnce(serial, steps.length, late)), Stream.of(steps))
                .toList());
    }

    private List<String> bodies() {
        return items(JOBS, ItemFilter.ALL).stream()
                .map(item -> Item.text(item.body()))
                .toList();
    }

    @Test
    void aStateOfLevelSixBecomesTheFixture() throws IOException {
        assertRejected(guarded(5, false, pushing("early", NONE)), Reason.MALFORMED, "opcode 54");
        queue.setLevel(Level.SEVENTH);
        queue.apply(new SendOnce(77, 0, false));
        queue.apply(new SendOnce(78, 0, false));
        LongStream.of(5, 7, 6, 5, 9).forEach(serial -> queue.apply(guarded(serial, false, pushing("" + serial, NONE))));
        queue.restart();

        byte[] snapshot = QueueModelTest.write(queue.machine.freeze());
        if (Boolean.getBoolean("ftq.write")) {
            Files.write(FIXTURE, snapshot);
        }

        assertThat(FIXTURE).hasBinaryContent(snapshot);
        assertThat(bodies()).containsExactly("5", "7", "6", "9");
        assertThat(read(TransactionOps.SENT, new QueueCommand.Query.Sent(List.of(4L, 6L, 8L, 77L))))
                .isEqualTo(new SentReport(77, 0, 0, List.of(false, true, false, false)));
    }

    @Test
    void randomTransactionsAgreeWithAPlainSet() throws IOException {
        queue.raiseLevel();
        Random random = new Random(1);
        Set<Long> sent = new HashSet<>();
        List<String> expected = new ArrayList<>();
        for (int round = 0; round < 100; round++) {
            List<QueueCommand> steps = new ArrayList<>();
            boolean fails = random.nextInt(3) == 0;
            for (long serial : random.longs(3, 1, 80).toArray()) {
                steps.addAll(guarded(
                                serial,
                                false,
                                pushing("a" + serial, NONE),
                                new QueueCommand.PushForIds(pushing("b", NONE)))
                        .operations());
                steps.add(pushing("plain", NONE));
                if (!fails) {
                    expected.addAll(sent.add(serial) ? List.of("a" + serial, "b", "plain") : List.of("plain"));
                }
            }
            if (fails) {
                steps.add(pushing("refused", MEMBER));
                assertRejected(new Transaction(steps), Reason.NO_SUCH_BATCH, "operation 13");
            } else {
                queue.apply(new Transaction(steps));
                queue.restart();
            }
        }
        assertThat(bodies()).isEqualTo(expected);
    }

    @Test
    void onlyALateGuardGoesOnWithoutItsBatch() throws IOException {
        queue.raiseLevel();
        QueueCommand[] steps = {
            pushing("member", MEMBER),
            new QueueCommand.OpenBatch(batch("child").inBatch(BATCH)),
            new QueueCommand.CloseBatch(Label.of("child")),
            new QueueCommand.CloseBatch(BATCH)
        };
        assertRejected(guarded(1, false, steps), Reason.NO_SUCH_BATCH, "'b'");

        queue.apply(guarded(1, true, steps));
        after(1);

        assertThat(bodies()).containsExactly("member");
        assertThat(followUps()).hasSize(1);
    }

    @Test
    void aMisplacedGuardIsRefused() throws IOException {
        queue.raiseLevel();
        SendOnce guard = new SendOnce(1, 2, false);
        for (QueueCommand wrong : List.of(
                guard,
                new Transaction(List.of(guard, pushing("a", NONE))),
                guarded(1, false, new QueueCommand.Pop(JOBS, 1, false)),
                guarded(1, false, guard))) {
            assertRejected(wrong, Reason.MALFORMED, "send-once must stand");
        }
    }

    @Test
    void aProcessTakesOneRangeAndOnlyIdleOnesAreForgotten() {
        SerialSet set = SerialSet.EMPTY;
        long busy = 1L << 40;
        for (long now = 1; now <= 30_000; now++) {
            set = set.plus(busy + now, now).plus(2 * now, now).trimmed();
        }

        assertThat(set.ranges().size()).isBetween(19_000, SerialSet.MAX_RANGES);
        for (long then = 1; then <= 30_000; then++) {
            assertThat(set.contains(busy + then)).isTrue();
            assertThat(set.contains(2 * then)).isEqualTo(then > set.forgottenMillis());
        }
    }
}
