package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Acknowledge;
import org.ftqueue.api.QueueCommand.Extend;
import org.ftqueue.api.QueueCommand.Pop;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Reject;
import org.ftqueue.api.QueueCommand.Release;
import org.ftqueue.api.QueueCommand.SetOptions;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SessionId;
import org.ftqueue.wire.QueueCodec;
import org.ftqueue.wire.WorkCodec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What leases, delays, keys and transactions promise, one sentence a test. */
class WorkQueueTest {
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));
    private static final QueueRef DEAD = QueueRef.of(Label.of("jobs.dead"));
    private static final Duration LEASE = Duration.ofSeconds(30);

    private Rig rig = new Rig();
    private SessionId session;
    private long number;

    @BeforeEach
    void create() {
        rig.one(Rig.raiseLevel());
        session = rig.open();
        apply(Rig.create("jobs"));
    }

    private Outcome ask(QueueCommand command) {
        return rig.command(session, ++number, number - 1, command);
    }

    private byte[] apply(QueueCommand command) {
        Outcome outcome = ask(command);
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
        return ((Outcome.Applied) outcome).reply();
    }

    private Reason refusal(QueueCommand command) {
        Outcome outcome = ask(command);
        assertThat(outcome).isInstanceOf(Outcome.Rejected.class);
        return ((Outcome.Rejected) outcome).reason();
    }

    private void push(String... items) {
        apply(new Push(JOBS, Arrays.stream(items).map(Item::of).toList()));
    }

    private List<LeasedItem> take(int count) {
        return WorkCodec.decodeLeasedItems(apply(new Take(List.of(JOBS), count, LEASE.toMillis())));
    }

    private Lease takeOne(String expected) {
        LeasedItem taken = take(1).get(0);
        assertThat(Item.text(taken.item())).isEqualTo(expected);
        return taken.lease();
    }

    private List<String> popAll(QueueRef queue) {
        return QueueCodec.decodeItems(apply(new Pop(queue, 100, false))).stream()
                .map(Item::text)
                .toList();
    }

    private QueueDetails details() {
        Outcome outcome = rig.one(Envelope.read(Machine.QUEUE, QueueCodec.encode(new Query.Details(JOBS))));
        return WorkCodec.decodeDetails(((Outcome.Applied) outcome).reply());
    }

    @Test
    void anAcknowledgedItemIsGoneAndAnotherKeepsItsPlace() {
        push("a", "b", "c");
        Lease a = takeOne("a");
        Lease b = takeOne("b");
        assertThat(details().leased()).isEqualTo(2);
        assertThat(details().summary().size()).isEqualTo(1);
        apply(new Acknowledge(b));
        apply(new Release(a, 0));
        assertThat(popAll(JOBS)).containsExactly("a", "c");
    }

    @Test
    void aDeadWorkersItemIsReadyAgainWhenItsLeaseEnds() {
        push("a", "b");
        takeOne("a");
        rig.after(LEASE.minusMillis(1));
        assertThat(details().summary().size()).isEqualTo(1);
        rig.after(Duration.ofMillis(1));
        assertThat(takeOne("a").delivery()).isEqualTo(2);
    }

    @Test
    void aLateAckCountsWhileNoOtherWorkerGotTheItem() {
        push("a");
        Lease first = takeOne("a");
        rig.after(LEASE.multipliedBy(2));
        assertThat(details().summary().size()).isEqualTo(1);
        apply(new Acknowledge(first));
        assertThat(refusal(new Take(List.of(JOBS), 1, 1))).isEqualTo(Reason.QUEUE_EMPTY);
        assertThat(refusal(new Acknowledge(first))).isEqualTo(Reason.LEASE_LOST);
    }

    @Test
    void anOldLeaseChangesNothingOnceAnotherWorkerHasTheItem() {
        push("a");
        Lease old = takeOne("a");
        rig.after(LEASE);
        Lease good = takeOne("a");
        for (QueueCommand settlement :
                List.of(new Acknowledge(old), new Release(old, 0), new Extend(old, 1), new Reject(old))) {
            assertThat(refusal(settlement)).isEqualTo(Reason.LEASE_LOST);
        }
        apply(new Acknowledge(good));
    }

    @Test
    void aReleasedLeaseIsOver() {
        push("a");
        Lease lease = takeOne("a");
        apply(new Release(lease, 1_000));
        assertThat(refusal(new Acknowledge(lease))).isEqualTo(Reason.LEASE_LOST);
        assertThat(details().delayed()).isEqualTo(1);
        rig.after(Duration.ofSeconds(1));
        assertThat(popAll(JOBS)).containsExactly("a");
    }

    @Test
    void anExtendedLeaseEndsLater() {
        push("a");
        Lease lease = takeOne("a");
        rig.after(LEASE.minusMillis(1));
        apply(new Extend(lease, LEASE.toMillis()));
        rig.after(LEASE.minusMillis(1));
        assertThat(refusal(new Pop(JOBS, 1, false))).isEqualTo(Reason.QUEUE_EMPTY);
        rig.after(Duration.ofMillis(1));
        assertThat(popAll(JOBS)).containsExactly("a");
    }

    @Test
    void readyItemsComeInTheOrderOfTheirPushesWhateverWasDelayed() {
        push("a");
        apply(new Push(JOBS, List.of(Item.of("b"), Item.of("c")), PushOptions.NONE.delayedBy(1_000)));
        push("d");
        takeOne("a");
        assertThat(details().delayed()).isEqualTo(2);
        rig.after(LEASE);
        assertThat(popAll(JOBS)).containsExactly("a", "b", "c", "d");
    }

    @Test
    void anItemMovesAwayAfterItsLastDelivery() {
        apply(new SetOptions(JOBS, new QueueOptions(2, Optional.empty())));
        push("a", "b");
        apply(new Release(takeOne("a"), 0));
        Lease last = takeOne("a");
        rig.after(LEASE);
        assertThat(details().dead()).isEqualTo(1);
        assertThat(refusal(new Acknowledge(last))).isEqualTo(Reason.LEASE_LOST);
        apply(new Reject(takeOne("b")));
        assertThat(popAll(DEAD)).containsExactly("a", "b");
    }

    @Test
    void anItemStaysWhereTheDeadLetterQueueHasNoRoom() {
        apply(new QueueCommand.SetLimits(new QueueLimits(1, 10, 10)));
        push("a");
        apply(new Reject(takeOne("a")));
        assertThat(popAll(JOBS)).containsExactly("a");
    }

    @Test
    void aKeyIsStoredOnceWithinItsTime() {
        PushOptions once = PushOptions.NONE.onceFor(Label.of("order-7"), 60_000);
        Push push = new Push(JOBS, List.of(Item.of("a")), once);
        assertThat(QueueCodec.decodeNumber(apply(push))).isEqualTo(1);
        assertThat(QueueCodec.decodeNumber(apply(push))).isEqualTo(QueueCommand.STORED_BEFORE);
        rig.after(Duration.ofMinutes(1));
        assertThat(QueueCodec.decodeNumber(apply(push))).isEqualTo(2);
    }

    @Test
    void aTransactionIsAppliedWholeOrNotAtAll() {
        apply(Rig.create("results"));
        QueueRef results = QueueRef.of(Label.of("results"));
        push("a", "b");
        Lease a = takeOne("a");
        Push result = new Push(results, List.of(Item.of("done")));
        assertThat(refusal(new Transaction(List.of(result, new Acknowledge(a), new Acknowledge(a)))))
                .isEqualTo(Reason.LEASE_LOST);
        assertThat(details().leased()).isEqualTo(1);
        apply(new Transaction(List.of(new Acknowledge(a), result, new Pop(JOBS, 1, false))));
        assertThat(popAll(results)).containsExactly("done");
        assertThat(refusal(new Pop(JOBS, 1, false))).isEqualTo(Reason.QUEUE_EMPTY);
    }

    @Test
    void aPushAfterAnUndoneTransactionStandsBehindWhatWasThere() {
        push("a");
        assertThat(refusal(new Transaction(List.of(
                        new Push(JOBS, List.of(Item.of("undone"), Item.of("undone too"))),
                        new Pop(QueueRef.of(99), 1, false)))))
                .isEqualTo(Reason.NO_SUCH_QUEUE);
        push("b");
        assertThat(popAll(JOBS)).containsExactly("a", "b");
    }

    @Test
    void theFirstQueueWithAnItemIsServed() {
        apply(Rig.create("urgent"));
        QueueRef urgent = QueueRef.of(Label.of("urgent"));
        push("a");
        Take take = new Take(List.of(urgent, JOBS), 1, LEASE.toMillis());
        assertThat(Item.text(WorkCodec.decodeLeasedItems(apply(take)).get(0).item()))
                .isEqualTo("a");
        push("b");
        apply(new Push(urgent, List.of(Item.of("now"))));
        assertThat(Item.text(WorkCodec.decodeLeasedItems(apply(take)).get(0).item()))
                .isEqualTo("now");
    }

    @Test
    void aSnapshotHoldsLeasesAndDelays() throws IOException {
        push("a", "b");
        Lease a = takeOne("a");
        apply(new Push(JOBS, List.of(Item.of("c")), PushOptions.NONE.delayedBy(60_000)));
        byte[] snapshot = rig.snapshot();
        rig = Rig.restored(snapshot);
        assertThat(rig.snapshot()).isEqualTo(snapshot);
        apply(new Acknowledge(a));
        rig.after(Duration.ofMinutes(2));
        assertThat(popAll(JOBS)).containsExactly("b", "c");
    }
}
