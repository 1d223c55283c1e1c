package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectedException;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.statemachine.queue.RandomCommands;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests that a client can send, and that the random loads do not. */
class RareRequestsTest {
    private static final QueueRef JOBS = QueueRef.of(1);

    private final ReplicaRig rig = new ReplicaRig();

    @BeforeEach
    void oneJob() {
        rig.deliver(Rig.founding(), Rig.raiseLevel());
        rig.apply(Rig.create("jobs"), new QueueCommand.Push(JOBS, List.of(new byte[1]), PushOptions.NONE));
    }

    @Test
    void noQueueFollowsTheLargestId() {
        assertThat(QueueReplies.decodePage(read(new Query.ListQueues("*", Integer.MAX_VALUE, 1)))
                        .queues())
                .isEmpty();
    }

    @Test
    void theCursorOfAnotherQueueListsNothing() {
        for (ItemFilter filter : List.of(ItemFilter.ALL, ItemFilter.ALL.in(ItemState.DONE))) {
            Query listing = new Query.Items(JOBS, filter, Optional.of(new ItemPage.Cursor(9, 0, Long.MAX_VALUE)), 1, 1);
            assertThat(ItemCodec.decodePage(read(listing)).items()).isEmpty();
        }
    }

    @Test
    void onlyAStatusCanBeAwaited() {
        for (byte[] query : List.of(new byte[] {-1}, QueueOps.encode(new Query.Limits()))) {
            assertThatThrownBy(() -> rig.replica.awaitEnd(query, () -> {})).isInstanceOf(RejectedException.class);
        }
    }

    @Test
    void aDatedJobNeedsATimeOfDay() {
        rig.apply(new QueueCommand.Push(
                JOBS,
                List.of(new byte[1]),
                PushOptions.NONE.at(Instant.ofEpochMilli(RandomCommands.FIRST_DAY_MILLIS))));
        assertThat(rig.replica.figures().items()).isOne();
    }

    private byte[] read(Query query) {
        return ((Outcome.Applied) rig.deliver(Envelope.read(Machine.QUEUE, QueueOps.encode(query)))
                        .get(0))
                .reply();
    }
}
