package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalDouble;
import org.ftqueue.api.Item;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.report.LocalView;
import org.ftqueue.report.RecentOutcomes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a replica tells of its queues beside their state. */
class TrafficMeterTest extends ReplicaRig {
    private static final QueueRef JOBS = QueueRef.of(1);
    private static final Runnable NOTHING = () -> {};

    @BeforeEach
    void createAQueue() {
        deliver(Rig.raiseLevel());
        apply(Rig.create("jobs"));
    }

    private void push(int items) {
        for (int i = 0; i < items; i++) {
            apply(new QueueCommand.Push(JOBS, List.of(Item.of(i))));
        }
    }

    private void passes(Duration time) {
        nanos += time.toNanos();
    }

    private QueueDetails details() {
        Outcome outcome = replica.staleRead(Machine.QUEUE, QueueOps.encode(new Query.Details(JOBS)));
        return QueueReplies.decodeDetails(((Outcome.Applied) outcome).reply());
    }

    @Test
    void ratesAreMeansSinceTheMarkBeforeTheLast() {
        push(5);
        assertThat(details().traffic().pushesPerSecond()).isEmpty();
        replica.markTraffic();
        passes(Duration.ofSeconds(10));
        push(20);
        assertThat(details().traffic().pushesPerSecond()).hasValue(2);
        replica.markTraffic();
        passes(Duration.ofSeconds(10));
        apply(new QueueCommand.Pop(JOBS, 10, false));
        assertThat(details().traffic().pushesPerSecond()).hasValue(1);
        assertThat(details().traffic().popsPerSecond()).hasValue(0.5);
        assertThat(replica.queueOverview(1).traffic()).isEqualTo(details().traffic());
        replica.markTraffic();
        assertThat(details().traffic().pushesPerSecond()).isEqualTo(OptionalDouble.of(0));
        replica.forgetTraffic();
        assertThat(details().traffic().pushesPerSecond()).isEmpty();
    }

    /** Replicated time stands still while nothing is ordered; an item that nobody takes grows older all the same. */
    @Test
    void anItemGrowsOlderWhileNothingIsOrdered() {
        push(1);
        assertThat(details().oldestReadyMillis()).isZero();
        passes(Duration.ofMinutes(5));
        assertThat(details().oldestReadyMillis()).isEqualTo(300_000);
        assertThat(replica.queueOverview(0).others().oldestReadyMillis()).isEqualTo(300_000);
    }

    @Test
    void consumersAreCountedWhileTheyWait() {
        LocalView.Waiter first = replica.awaitItem(JOBS, 0, replica.nextTicket(), NOTHING);
        LocalView.Waiter second = replica.awaitItem(JOBS, 0, replica.nextTicket(), NOTHING);
        assertThat(details().traffic().waiting()).isEqualTo(2);
        push(1);
        assertThat(details().traffic().waiting()).isEqualTo(2);
        first.cancel();
        first.cancel();
        assertThat(details().traffic().waiting()).isEqualTo(1);
        assertThat(replica.queueOverview(0).others().waiting()).isEqualTo(1);
        second.cancel();
        assertThat(replica.queueOverview(0).traffic().waiting()).isZero();
    }

    @Test
    void whatWasReplayedAtTheStartIsNotCounted() {
        push(3);
        replica.countAnew();
        push(2);
        apply(new QueueCommand.Pop(JOBS, 1, false));
        assertThat(replica.queueOverview(1).pushed()).isEqualTo(2);
        assertThat(replica.queueOverview(1).popped()).isEqualTo(1);
        assertThat(details().summary().pushed()).isEqualTo(5);
    }

    /** Pushes items to a new queue, rejects the first, and acknowledges the others. */
    private void failOneOf(int queueId, int items) {
        apply(new QueueCommand.Push(QueueRef.of(queueId), Collections.nCopies(items, Item.of(1))));
        apply(new QueueCommand.Take(List.of(QueueRef.of(queueId)), items, 60_000));
        apply(new QueueCommand.GiveBack(new Lease(queueId, 0, 1), QueueCommand.GiveBack.How.REJECT, 0, ""));
        for (int number = 1; number < items; number++) {
            apply(new QueueCommand.AcknowledgeWith(new Lease(queueId, number, 1), new byte[0]));
        }
    }

    @Test
    void deadLetteringIsNoPop() {
        replica.markTraffic();
        failOneOf(1, 3);
        passes(Duration.ofSeconds(1));
        assertThat(details().traffic().popsPerSecond()).hasValue(2);
        assertThat(replica.queueOverview(0).traffic().popsPerSecond()).hasValue(2);
    }

    @Test
    void aSmallFailingQueueIsRankedOrShowsAmongTheOthersForFiveToTenMinutes() {
        for (int id = 2; id <= 30; id++) {
            apply(Rig.create("q" + id));
        }
        failOneOf(28, 1);
        replica.markOutcomes();
        failOneOf(29, 20);
        failOneOf(30, 2);
        passes(Duration.ofMinutes(5));
        replica.markOutcomes();
        replica.forgetTraffic();
        passes(Duration.ofMinutes(4));
        replica.markOutcomes();

        assertThat(replica.queueOverview(10).queues())
                .map(queue -> queue.details().summary().id())
                .contains(29, 30)
                .doesNotContain(28)
                .hasSizeLessThanOrEqualTo(10);
        assertThat(replica.queueOverview(0).others().recent()).isEqualTo(new RecentOutcomes(0.5, 2, 0));
        passes(Duration.ofMinutes(1));
        replica.markOutcomes();
        assertThat(replica.queueOverview(0).others().recent()).isEqualTo(RecentOutcomes.NONE);
    }
}
