package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.PushOptions.NONE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.SqsCommands.PushJobs;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.statemachine.access.Permissions;
import org.junit.jupiter.api.Test;

/** The command behind {@code Idempotency-Key}. */
class PushJobsTest extends JobScenario {
    private static final Path FIXTURE = Path.of("src/test/resources/push-tokens-snapshot-level-7.bin");
    private static final Label LABEL = Label.of("jobs");
    private static final QueueRef REF = QueueRef.of(LABEL);
    private static final PushOptions UNIQUE = NONE.uniqueBy(Label.of("u"));
    private static final long WINDOW_MILLIS = 15 * 60_000;
    private static final int SMALLEST_TABLE = 6_144;

    PushJobsTest() {
        super(Level.SIXTH);
        queue.restart();
        queue.setLevel(Level.SEVENTH);
    }

    private static PushJobs jobs(String token, PushOptions... options) {
        return new PushJobs(
                LABEL,
                token,
                Stream.of(options)
                        .map(each -> new QueueCommand.Push(REF, List.of(Item.of("a")), each))
                        .toList(),
                SqsCommands.MAX_HALVINGS);
    }

    private List<ItemId> ids(PushJobs push) {
        return SqsOps.PUSH_JOBS.decodeReply(queue.apply(push));
    }

    @Test
    void aRetryGetsTheSameIdsFromTheFixtureAfterItsJobsHaveLeft() throws IOException {
        PushJobs push = jobs("t/0123456789abcdef", UNIQUE, NONE, UNIQUE, NONE, NONE);
        List<ItemId> first = ids(push);
        assertThat(first).extracting(ItemId::number).containsExactly(0L, 1L, 0L, 2L, 3L);
        queue.apply(new QueueCommand.Purge(REF));
        byte[] snapshot = QueueModelTest.write(queue.machine.freeze());
        if (Boolean.getBoolean("ftq.write")) {
            Files.write(FIXTURE, snapshot);
        }
        assertThat(FIXTURE).hasBinaryContent(snapshot);
        queue.restart();

        assertRejected(jobs("t/0123456789abcdee", NONE), Reason.REQUEST_ID_REUSED, "job " + first.get(0));
        assertThat(ids(push)).isEqualTo(first);
        assertThat(queue.machine.itemCount()).isZero();
    }

    @Test
    void aFullTableRefusesNewKeysAndForgetsNoneFor15Minutes() throws IOException {
        List<ItemId> first = ids(jobs("0", NONE));
        IntStream.range(1, SMALLEST_TABLE).forEach(i -> ids(jobs(Integer.toString(i), NONE)));
        after(WINDOW_MILLIS - 1_000);

        assertRejected(jobs("new", NONE), Reason.LIMIT_EXCEEDED, "idempotency keys");
        assertThat(ids(jobs("0", NONE))).isEqualTo(first);
        assertThat(ids(jobs("", NONE))).extracting(ItemId::number).containsExactly((long) SMALLEST_TABLE);
        assertThat(queue.machine.tokenBytes()).isGreaterThan(40L * SMALLEST_TABLE);
        assertThat(queue.machine.needsTime()).isTrue();

        after(1_000);
        assertThat(queue.machine.tokenBytes()).isZero();
        assertThat(ids(jobs("0", NONE))).isNotEqualTo(first);
    }

    @Test
    void aKeyBelongsToItsCallerAndItsQueue() {
        PushJobs push = jobs("t", NONE);
        ids(push);

        // By this, a leader without space still admits the retry.
        assertThat(queue.machine.isSqsRetry(QueueOps.encode(push), Permissions.ALL))
                .isTrue();
        assertThat(queue.machine.isSqsRetry(QueueOps.encode(push), SqsCommandsTest.having(List.of("PUSH jobs"))))
                .isFalse();
        queue.apply(new QueueCommand.Destroy(REF, false));
        queue.apply(new QueueCommand.Create(LABEL));
        ids(push);
        assertThat(queue.machine.itemCount()).isOne();
    }

    @Test
    void aRetryAfterARestoreGetsTheIdsOfTheOldEra() {
        List<ItemId> first = ids(jobs("t", NONE, NONE));
        queue.machine.entryBegins(1, 7, RandomCommands.FIRST_DAY_MILLIS);
        List<ItemId> later = ids(jobs("u", NONE));

        assertThat(later.get(0).era()).isNotZero();
        assertThat(ids(jobs("t", NONE, NONE))).isEqualTo(first);
        assertThat(ids(jobs("u", NONE))).isEqualTo(later);
    }
}
