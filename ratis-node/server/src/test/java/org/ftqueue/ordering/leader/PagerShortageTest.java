package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.ItemMemory;
import org.ftqueue.statemachine.Rig;
import org.ftqueue.statemachine.queue.HeapChunks;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Consumers drain a backlog on disk while space is short. */
class PagerShortageTest {
    private static final HeapBudget HEAP = new HeapBudget(64 << 20);
    private static final QueueRef JOBS = QueueRef.of(1);
    private static final int ITEMS = 8_000;

    private final PagingLeader leader = new PagingLeader(new HeapChunks(), 2 << 20, HEAP);
    private SessionId session;
    private long number;

    @BeforeEach
    void fillTheDisk() {
        leader.order(Rig.founding());
        leader.order(Rig.raiseLevel());
        session = new SessionId(((Outcome.Applied) leader.order(Envelope.open())).position());
        apply(Rig.create("jobs"));
        for (int pushed = 0; pushed < ITEMS; pushed += 1_000) {
            pushThousand(PushOptions.NONE);
        }
        leader.diskFull = true;
    }

    @Test
    void aHeapThatIsFullOfDelayedItemsStillLoadsForConsumers() {
        while (leader.replica.heldBytes() < HEAP.secondLimitBytes() + (1 << 20)) {
            pushThousand(PushOptions.NONE.delayedBy(3_600_000));
        }

        for (int popped = 0; popped < ITEMS; popped += 100) {
            apply(new QueueCommand.Pop(JOBS, 100, false));
        }
    }

    @Test
    void singlePopsShareTheirLoads() {
        int before = leader.log.size();

        for (int popped = 0; popped < 500; popped++) {
            apply(new QueueCommand.Pop(JOBS, 1, false));
        }

        assertThat(leader.log.size() - before).isLessThan(600);
    }

    @Test
    void aRequestThatComesDuringALoadDoesNotOvertakeTheOneThatWaits() {
        int before = leader.log.size();
        leader.beforeCommit = envelope -> {
            if (envelope.kind() == Envelope.Kind.BACKLOG) {
                leader.beforeCommit = later -> {};
                leader.submit(Envelope.open());
            }
        };

        apply(new QueueCommand.Pop(JOBS, 100, false));

        assertThat(leader.log.stream()
                        .skip(before)
                        .map(entry -> entry.envelopes().get(0).kind()))
                .containsSubsequence(Envelope.Kind.BACKLOG, Envelope.Kind.COMMAND, Envelope.Kind.OPEN);
    }

    @Test
    void oneRoundOfSpillsMovesOnlyAPartOfMillionsOfEmptyItems() {
        apply(new QueueCommand.SetLimits(QueueLimits.OF_NEW_CLUSTER));
        apply(new QueueCommand.Purge(JOBS));
        for (int pushed = 0; pushed < 2_000_000; pushed += 10_000) {
            apply(new QueueCommand.Push(JOBS, Collections.nCopies(10_000, new byte[0])));
        }

        for (byte[] spill : leader.replica
                .backlog()
                .view()
                .spills(1 << 30, ItemMemory.ROUND_BYTES, 1 << 20, id -> 0, id -> false)) {
            leader.order(Envelope.backlog(spill));
        }

        assertThat(leader.replica.backlog().view().figures().items()).isBetween(1L, 1_000_000L);
    }

    private void pushThousand(PushOptions options) {
        apply(new QueueCommand.Push(JOBS, Collections.nCopies(1_000, new byte[1_000]), options));
    }

    private void apply(QueueCommand command) {
        number++;
        Envelope request =
                Envelope.command(Machine.QUEUE, new RequestId(session, number), number - 1, QueueOps.encode(command));
        assertThat(leader.order(request)).isInstanceOf(Outcome.Applied.class);
    }
}
