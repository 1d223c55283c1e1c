package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A lease makes the index entry of an item longer, so a full heap cannot lease a whole index. */
class IndexedLeasesTest extends HeapAdmissionRig {
    private static final int ITEMS = 2_000;
    private static final int BATCH = 100;

    private Client client;

    @BeforeEach
    void useUpTheReserve() {
        one(Rig.founding());
        one(Rig.raiseLevel());
        client = new Client();
        client.send(Rig.create("jobs"));
        client.send(
                new QueueCommand.Push(JOBS, Collections.nCopies(ITEMS, new byte[8]), PushOptions.NONE.delayedBy(1)));
        order(replica.backlog().view().spills(1 << 20, 1 << 20, 1 << 20, id -> 0, id -> false));
        while (replica.heldBytes() < HEAP.secondLimitBytes() + (1 << 20)) {
            bypass(client.next(new QueueCommand.Push(JOBS, List.of(new byte[1 << 20])), true));
        }
        pass(1_000);
    }

    @Test
    void workersThatAcknowledgeGetAllItems() {
        Set<Long> acknowledged = new TreeSet<>();
        for (int batch = 0; batch < ITEMS / BATCH; batch++) {
            for (LeasedItem item : DeliveryOps.TAKE.decodeReply(((Outcome.Applied) takeBatch()).reply())) {
                assertThat(client.send(new QueueCommand.Acknowledge(item.lease())))
                        .isInstanceOf(Outcome.Applied.class);
                acknowledged.add(item.lease().item());
            }
        }

        assertThat(acknowledged).hasSize(ITEMS);
    }

    @Test
    void workersThatDoNotAcknowledgeGetOneWindowAndMoreLater() {
        int leased = 0;
        while (takeBatch() instanceof Outcome.Applied) {
            leased += BATCH;
        }

        assertThat(leased).isEqualTo(400);
        assertThat(takeBatch()).matches(outcome -> is(outcome, Reason.NO_SPACE));
        assertThat(replica.queueOverview(1).queues().get(0).details().traffic().diagnosis())
                .hasValueSatisfying(found -> assertThat(found.cause()).isEqualTo("noSpace"));
        pass(MINUTE_MILLIS / 2);
        assertThat(takeBatch()).isInstanceOf(Outcome.Applied.class);
    }

    private Outcome takeBatch() {
        for (Backlog.Load load : replica.backlog().view().load(new Backlog.Want(1, BATCH, List.of()), 0)) {
            order(load.read().get().join().commands());
        }
        return client.send(new QueueCommand.Take(List.of(JOBS), BATCH, MINUTE_MILLIS));
    }

    private void order(List<byte[]> commands) {
        commands.forEach(command -> bypass(Envelope.backlog(command)));
    }
}
