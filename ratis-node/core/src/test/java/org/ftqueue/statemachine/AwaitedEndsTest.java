package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectedException;
import org.ftqueue.internal.queue.WaitState;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.report.LocalView;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clients that wait at one node for the end of a job or of a batch. */
class AwaitedEndsTest {
    private static final QueueRef JOBS = QueueRef.of(1);
    private static final QueueRef OTHER = QueueRef.of(2);
    private static final Label BATCH = Label.of("b");

    private final ReplicaRig rig = new ReplicaRig();
    private final List<String> woken = new ArrayList<>();

    @BeforeEach
    void twoJobs() {
        rig.deliver(Rig.founding(), Rig.raiseLevel());
        rig.apply(
                Rig.create("jobs"),
                Rig.create("other"),
                new QueueCommand.Push(JOBS, List.of(Item.of("first"), Item.of("second"))));
    }

    private LocalView.Waiter await(String name, Query query) {
        return rig.replica.awaitEnd(QueueOps.encode(query), () -> woken.add(name));
    }

    private ItemId id(int number) {
        Query listing = new Query.Items(JOBS, ItemFilter.ALL, Optional.empty(), 2, 0);
        Outcome page = rig.deliver(Envelope.read(Machine.QUEUE, QueueOps.encode(listing)))
                .get(0);
        return ItemOps.ITEMS
                .decodeReply(((Outcome.Applied) page).reply())
                .items()
                .get(number)
                .id();
    }

    @Test
    void onlyTheWaitsForWhatHasEndedWake() {
        rig.apply(new QueueCommand.OpenBatch(new BatchDefinition(BATCH, Label.of("other"), Item.of("end"))));
        LocalView.Waiter first = await("first", new Query.Status(JOBS, id(0)));
        LocalView.Waiter second = await("second", new Query.Status(JOBS, id(1)));
        await("cancelled", new Query.Status(JOBS, id(0))).cancel();
        await("in another queue", new Query.Status(OTHER, id(0)));
        await("batch", new Query.ShowBatch(BATCH));

        rig.apply(new QueueCommand.Pop(JOBS, 1, false));
        assertThat(woken).containsExactly("first");
        assertThat(List.of(first.check(), second.check())).containsExactly(WaitState.RETRY, WaitState.EMPTY);

        rig.apply(new QueueCommand.CloseBatch(BATCH));
        rig.apply(new QueueCommand.Destroy(JOBS, false));
        assertThat(woken).containsExactly("first", "batch", "second");
    }

    @Test
    void theWaitsOfOneQueueLeaveAReserveForTheOthers() {
        ItemId id = id(0);
        Query status = new Query.Status(JOBS, id);
        int waits = 70;
        rig.replica.limitWaits(80L * (WaitBudget.WAIT_BYTES + 4L * QueueOps.encode(status).length));
        LocalView.Waiter first = await("jobs", status);
        for (int i = 1; i < waits; i++) {
            await("jobs", status);
        }

        assertThatThrownBy(() -> await("refused", status))
                .isInstanceOf(RejectedException.class)
                .hasMessageContaining("which is the limit");
        await("other", new Query.Status(OTHER, id)).cancel();
        first.cancel();
        await("jobs", status);

        rig.apply(new QueueCommand.Pop(JOBS, 1, false));
        assertThat(woken).hasSize(waits).containsOnly("jobs");
    }
}
