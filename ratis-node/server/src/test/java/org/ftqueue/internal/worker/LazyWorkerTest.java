package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.internal.worker.UnreliableCluster.QUEUE;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Rate;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.client.WorkHandler;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.report.LocalView;
import org.junit.jupiter.api.Test;

/** Which acknowledgements a real worker marks as lazy, and which of those the real state lets wait. */
class LazyWorkerTest extends WorkerFixture {
    private static final WorkOptions FOUR = JOBS.withParallel(4);
    private static final Label GROUP = Label.of("a");

    private int lazyAfterOneJob(WorkOptions options, WorkHandler handler) {
        cluster.holdTakes();
        push("a");
        work(options, 50, handler);
        cluster.pass(SECOND);
        assertThat(heard).contains("done a");
        return cluster.lazy().size();
    }

    @Test
    void aWorkerWithAFreeSlotMarksItsAcknowledgement() {
        assertThat(lazyAfterOneJob(FOUR, this::note)).isOne();
    }

    @Test
    void notIfItsLastSlotWaitsForTheAnswer() {
        assertThat(lazyAfterOneJob(JOBS, this::note)).isZero();
    }

    @Test
    void notWithPushes() {
        assertThat(lazyAfterOneJob(FOUR, item -> item.push("results", "b"))).isZero();
    }

    @Test
    void notIfTheWorkerEndsAtAnEmptyQueue() {
        assertThat(lazyAfterOneJob(FOUR.withUntilEmpty(), this::note)).isZero();
    }

    @Test
    void notAfterTheWorkersLastJob() {
        assertThat(lazyAfterOneJob(FOUR.withCount(1), this::note)).isZero();
    }

    private void push(PushOptions options) {
        order(new QueueCommand.Push(QUEUE, List.of(Item.of("a")), options));
    }

    private Lease take() {
        Outcome taken = order(new QueueCommand.Take(List.of(QUEUE), 1, SECOND));
        return DeliveryOps.TAKE
                .decodeReply(((Outcome.Applied) taken).reply())
                .get(0)
                .lease();
    }

    private Lease pushAndTake(PushOptions options) {
        push(options);
        return take();
    }

    private boolean mayWait(QueueCommand command, long millis) {
        RequestId id = new RequestId(new SessionId(new Position(1, 0)), 1);
        return cluster.replica()
                .holdsUpNothing(
                        Envelope.command(Machine.QUEUE, id, 0, QueueOps.encode(command)),
                        cluster.replica().stampNanos() + TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private boolean mayWait(Lease lease) {
        return mayWait(new QueueCommand.Acknowledge(lease), 20);
    }

    @Test
    void theStateLetsOnlyAcknowledgementsOfValidLeasesWait() {
        Lease one = pushAndTake(PushOptions.NONE);
        QueueCommand plain = new QueueCommand.Acknowledge(one);
        QueueCommand withResult = new QueueCommand.AcknowledgeWith(pushAndTake(PushOptions.NONE), Item.of("r"));
        QueueCommand push = new QueueCommand.Push(RESULTS, List.of(Item.of("b")));

        assertThat(mayWait(new QueueCommand.Transaction(List.of(plain, withResult)), 20))
                .isTrue();
        assertThat(mayWait(new QueueCommand.Transaction(List.of(plain, push)), 20))
                .isFalse();
        assertThat(mayWait(new QueueCommand.Release(one, 0), 20)).isFalse();
        order(plain);
        assertThat(mayWait(one)).isFalse();
    }

    @Test
    void notIfTheNextJobOfItsGroupWaits() {
        Lease first = pushAndTake(PushOptions.NONE.inGroup(GROUP));
        assertThat(mayWait(first)).isTrue();
        push(PushOptions.NONE.inGroup(GROUP));
        assertThat(mayWait(first)).isFalse();
    }

    @Test
    void notIfAJobWaitsForALimit() {
        order(QueueCommand.Configure.pace(QUEUE, Rate.NONE, 1));
        Lease first = pushAndTake(PushOptions.NONE);
        assertThat(mayWait(first)).isTrue();
        push(PushOptions.NONE);
        assertThat(mayWait(first)).isFalse();
    }

    @Test
    void notIfTheQueueKeepsResults() {
        cluster.tellTimeOfDay();
        order(QueueCommand.Configure.keepDone(QUEUE, HOUR));
        assertThat(mayWait(pushAndTake(PushOptions.NONE))).isFalse();
    }

    @Test
    void notForTheMemberOfABatch() {
        order(new QueueCommand.OpenBatch(new BatchDefinition(GROUP, Label.of("results"), Item.of("end"))));
        assertThat(mayWait(pushAndTake(PushOptions.NONE.inBatch(GROUP)))).isFalse();
    }

    @Test
    void notWhileAClientWaitsForTheEndOfAJob() {
        Lease lease = pushAndTake(PushOptions.NONE);
        ItemId id = items().get(0).id();
        LocalView.Waiter waiter =
                cluster.replica().awaitEnd(QueueOps.encode(new QueueCommand.Query.Status(QUEUE, id)), () -> {});
        assertThat(mayWait(lease)).isFalse();
        waiter.cancel();
        assertThat(mayWait(lease)).isTrue();
    }

    @Test
    void notBeyondTheEndOfItsLease() {
        QueueCommand acknowledgement = new QueueCommand.Acknowledge(pushAndTake(PushOptions.NONE));
        assertThat(mayWait(acknowledgement, SECOND - 1)).isTrue();
        assertThat(mayWait(acknowledgement, SECOND)).isFalse();
    }
}
