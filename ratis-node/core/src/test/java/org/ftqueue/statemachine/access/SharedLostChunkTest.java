package org.ftqueue.statemachine.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.Rig;
import org.ftqueue.statemachine.queue.HeapChunks;
import org.ftqueue.statemachine.queue.QueueStateMachine;
import org.ftqueue.statemachine.queue.state.QueueChanges;
import org.ftqueue.statemachine.queue.view.Traffic;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A lost chunk has the bodies of two dead letters, at which their queue is stalled, and of three delayed items of another queue. */
class SharedLostChunkTest {
    private static final QueueRef JOBS = QueueRef.of(1);
    private static final QueueRef DEAD = QueueRef.of(Label.of("jobs.dead"));
    private static final long HOUR_MILLIS = 3_600_000;

    private final HeapChunks chunks = new HeapChunks();
    private final List<Integer> woken = new ArrayList<>();
    private final QueueStateMachine queues = new QueueStateMachine(
            new QueueChanges() {
                @Override
                public void itemsArrived(int queueId) {
                    woken.add(queueId);
                }

                @Override
                public void queueDestroyed(int queueId) {
                    throw new AssertionError("no queue is destroyed");
                }
            },
            Traffic.UNSEEN,
            chunks);
    private long nanos;

    @BeforeEach
    void stall() {
        queues.setLevel(Level.THIRD);
        apply(Rig.create("jobs"), Permissions.ALL);
        push(2, PushOptions.NONE.delayedBy(1_000).expiringAfter(1_000));
        push(3, PushOptions.NONE.delayedBy(HOUR_MILLIS));
        order(queues.backlog().view().spills(1, 1 << 20, 1 << 20, queueId -> 0, id -> false));
        push(1, PushOptions.NONE.delayedBy(HOUR_MILLIS));
        passMillis(1_000);
        passMillis(1_000);
        assertThat(chunks.stored).hasSize(1);
        chunks.damaged.addAll(chunks.stored.keySet());
        Backlog.Want want = new Backlog.Want(queues.idOf(DEAD).orElseThrow(), 1, List.of());
        order(queues.backlog().view().load(want, 0).get(0).read().get().join().commands());
        woken.clear();
    }

    @Test
    void itsItemsGoInBothQueuesAndNoOthers() {
        apply(new QueueCommand.Push(DEAD, List.of(new byte[1])), Permissions.ALL);
        woken.clear();

        Outcome outcome = apply(new QueueCommand.SkipLost(DEAD), managerOf("jobs*"));

        assertThat(QueueReplies.decodeNumber(((Outcome.Applied) outcome).reply()))
                .isEqualTo(5);
        assertThat(queues.itemCount()).isEqualTo(2);
        assertThat(queues.freeze().chunks().names()).isEmpty();
        assertThat(woken).contains(queues.idOf(DEAD).orElseThrow());
        passMillis(HOUR_MILLIS);
        assertThat(queues.sizeOf(1)).hasValue(1);
    }

    @Test
    void theManagerOfOneOfTheQueuesCannotGiveItUp() {
        Outcome outcome = apply(new QueueCommand.SkipLost(DEAD), managerOf("jobs.dead"));

        assertThat(((Outcome.Rejected) outcome).reason()).isEqualTo(Reason.ACCESS_DENIED);
        assertThat(queues.itemCount()).isEqualTo(6);
    }

    @Test
    void onlyAManagerMakesTheLeaderSearchForIt() {
        byte[] skip = QueueOps.encode(new QueueCommand.SkipLost(DEAD));

        assertThat(queues.skippedBy(skip, managerOf("jobs*")))
                .contains(new Backlog.Skip(chunks.damaged.iterator().next(), true));
        assertThat(queues.skippedBy(skip, managerOf("other"))).isEmpty();
    }

    private static Permissions managerOf(String pattern) {
        return Permissions.of(
                Identity.client("ann"), List.of(new AccessGrant("ann", Rights.of(Right.MANAGE), pattern)));
    }

    private void push(int count, PushOptions options) {
        apply(new QueueCommand.Push(JOBS, Collections.nCopies(count, new byte[1_000]), options), Permissions.ALL);
    }

    private Outcome apply(QueueCommand command, Permissions caller) {
        return queues.apply(Position.NONE, nanos, QueueOps.encode(command), caller);
    }

    private void order(List<byte[]> commands) {
        commands.forEach(command -> queues.applyToBacklog(Position.NONE, command));
    }

    private void passMillis(long millis) {
        nanos += TimeUnit.MILLISECONDS.toNanos(millis);
        queues.timePasses(nanos);
    }
}
