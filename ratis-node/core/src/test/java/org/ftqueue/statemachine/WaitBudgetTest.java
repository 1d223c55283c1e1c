package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.report.LocalView;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** All waits of a node share one limit. */
class WaitBudgetTest {
    private static final QueueRef JOBS = QueueRef.of(1);
    private static final int LIMIT_IN_WAITS = 80;
    private static final int WITHOUT_RESERVE = 70;

    private final ReplicaRig rig = new ReplicaRig();

    @BeforeEach
    void aSmallLimit() {
        rig.deliver(Rig.founding(), Rig.raiseLevel());
        rig.apply(Rig.create("jobs"));
        rig.replica.limitWaits((long) LIMIT_IN_WAITS * WaitBudget.WAIT_BYTES);
    }

    private LocalView.Waiter await(QueueRef queue, int callBytes) {
        return rig.replica.awaitItem(queue, 0, rig.replica.nextTicket(), () -> {}, callBytes);
    }

    /** Returns the waits before the first refusal, or twice as many as fit. */
    private static List<LocalView.Waiter> fill(IntFunction<LocalView.Waiter> wait) {
        List<LocalView.Waiter> waits = new ArrayList<>();
        try {
            while (waits.size() < 2 * LIMIT_IN_WAITS) {
                waits.add(wait.apply(waits.size()));
            }
        } catch (RejectedException refusal) {
            assertThat(refusal.reason()).isEqualTo(Reason.BUSY);
        }
        return waits;
    }

    @Test
    void otherQueuesGetTheReserveAndNoMore() {
        assertThat(fill(number -> await(JOBS, 0))).hasSize(WITHOUT_RESERVE);

        assertThat(fill(number -> {
                    rig.apply(Rig.create("other" + number));
                    return await(QueueRef.of(2 + number), 0);
                }))
                .hasSizeBetween(1, LIMIT_IN_WAITS - WITHOUT_RESERVE);
    }

    @Test
    void aWaitCountsUntilItsFirstCancellation() {
        List<LocalView.Waiter> waits = fill(number -> await(JOBS, 0));
        rig.apply(new QueueCommand.Push(JOBS, List.of(Item.of("wakes one"))));
        assertThat(fill(number -> await(JOBS, 0))).isEmpty();

        waits.forEach(LocalView.Waiter::cancel);
        waits.forEach(LocalView.Waiter::cancel);

        assertThat(fill(number -> await(JOBS, 0))).hasSize(WITHOUT_RESERVE);
    }

    @Test
    void aCallAndALabelCountToo() {
        List<LocalView.Waiter> calls = fill(number -> await(JOBS, 9 * WaitBudget.WAIT_BYTES));
        assertThat(calls).hasSize(WITHOUT_RESERVE / 10);
        calls.forEach(LocalView.Waiter::cancel);

        QueueRef missing = QueueRef.of(Label.of("x".repeat(WaitBudget.WAIT_BYTES / 4)));
        assertThat(fill(number -> await(missing, 0))).hasSize(WITHOUT_RESERVE * 4 / 5);
    }

    @Test
    void waitsForEndsLeaveLessForItems() {
        byte[] query = QueueOps.encode(new Query.ShowBatch(Label.of("batch")));
        assertThat(fill(number -> rig.replica.awaitEnd(query, () -> {}))).hasSizeLessThan(WITHOUT_RESERVE);

        assertThat(fill(number -> await(JOBS, 0))).hasSizeBetween(1, LIMIT_IN_WAITS - WITHOUT_RESERVE);
    }
}
