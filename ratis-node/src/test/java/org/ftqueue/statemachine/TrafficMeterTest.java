package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import org.ftqueue.api.Item;
import org.ftqueue.api.LocalView;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.wire.queue.QueueOps;
import org.ftqueue.wire.queue.QueueReplies;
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
}
