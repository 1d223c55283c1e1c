package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What leases, delays, keys and transactions promise, one sentence a test. */
class WorkQueueTest {
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));
    private static final QueueRef DEAD = QueueRef.of(Label.of("jobs.dead"));
    private static final Duration LEASE = Duration.ofSeconds(30);

    private Rig rig;
    private SessionId session;
    private long number;

    @BeforeEach
    void create() {
        beginAt(Level.NEWEST);
    }

    private void beginAt(Level level) {
        rig = new Rig();
        number = 0;
        rig.one(Rig.raiseLevel(level));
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
        return QueueReplies.decodeLeasedItems(apply(new Take(List.of(JOBS), count, LEASE.toMillis())));
    }

    private Lease takeOne(String expected) {
        LeasedItem taken = take(1).get(0);
        assertThat(Item.text(taken.item())).isEqualTo(expected);
        return taken.lease();
    }

    private List<String> popAll(QueueRef queue) {
        return QueueReplies.decodeItems(apply(new Pop(queue, 100, false))).stream()
                .map(Item::text)
                .toList();
    }

    private QueueDetails details() {
        Outcome outcome = rig.one(Envelope.read(Machine.QUEUE, QueueOps.encode(new Query.Details(JOBS))));
        return QueueReplies.decodeDetails(((Outcome.Applied) outcome).reply());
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

    /** How an item can fail to become a dead letter. */
    enum NoPlace {
        TOO_MANY_QUEUES,
        QUEUE_FULL,
        OWN_QUEUE
    }

    /** Each item has one delivery, and "bad" is ahead of "good". */
    private Lease takeWithoutDeadLetters(NoPlace why) {
        apply(new QueueCommand.SetLimits(new QueueLimits(why == NoPlace.TOO_MANY_QUEUES ? 1 : 2, 2, 100)));
        apply(new SetOptions(
                JOBS, new QueueOptions(1, Optional.of(Label.of(why == NoPlace.OWN_QUEUE ? "jobs" : "jobs.dead")))));
        if (why == NoPlace.QUEUE_FULL) {
            apply(Rig.create("jobs.dead"));
            apply(new Push(DEAD, List.of(Item.of(1), Item.of(2))));
        }
        push("bad", "good");
        return takeOne("bad");
    }

    private void assertBadWaitsBehindGood(Duration delay) {
        assertThat(popAll(JOBS)).containsExactly("good");
        rig.after(delay.minusMillis(1));
        assertThat(refusal(new Pop(JOBS, 1, false))).isEqualTo(Reason.QUEUE_EMPTY);
        rig.after(Duration.ofMillis(1));
        assertThat(popAll(JOBS)).containsExactly("bad");
    }

    @ParameterizedTest
    @EnumSource
    void anItemThatCannotBecomeADeadLetterKeepsTheDelayOfItsRelease(NoPlace why) {
        apply(new Release(takeWithoutDeadLetters(why), 600_000));
        assertBadWaitsBehindGood(Duration.ofMinutes(10));
    }

    @ParameterizedTest
    @EnumSource
    void withoutADelayItWaitsAMinute(NoPlace why) {
        apply(new Release(takeWithoutDeadLetters(why), 0));
        assertBadWaitsBehindGood(Duration.ofMinutes(1));
    }

    @ParameterizedTest
    @EnumSource
    void afterARejectItWaitsAMinute(NoPlace why) {
        apply(new Reject(takeWithoutDeadLetters(why)));
        assertBadWaitsBehindGood(Duration.ofMinutes(1));
    }

    @ParameterizedTest
    @EnumSource
    void afterItsLeaseExpiredItWaitsAMinute(NoPlace why) {
        takeWithoutDeadLetters(why);
        rig.after(LEASE);
        assertBadWaitsBehindGood(Duration.ofMinutes(1));
    }

    @Test
    void itBecomesADeadLetterAfterItsDelayIfThereIsRoomThen() {
        apply(new Release(takeWithoutDeadLetters(NoPlace.QUEUE_FULL), 1_000));
        apply(new QueueCommand.Purge(DEAD));
        rig.after(Duration.ofSeconds(1));
        assertThat(popAll(DEAD)).containsExactly("bad");
    }

    private static Push keyed(Object key, long millis) {
        return new Push(JOBS, List.of(Item.of("a")), PushOptions.NONE.onceFor(Label.of(key.toString()), millis));
    }

    @Test
    void aKnownKeyIsNoErrorOnAFullQueue() {
        apply(new QueueCommand.SetLimits(new QueueLimits(1, 1, 100)));
        apply(keyed("k", 1_000));
        assertThat(QueueReplies.decodeNumber(apply(keyed("k", 1_000)))).isEqualTo(QueueCommand.STORED_BEFORE);
        assertThat(refusal(keyed("other", 1_000))).isEqualTo(Reason.LIMIT_EXCEEDED);
    }

    /** As replicas of FTQueue 0.2.0 answer. */
    @Test
    void atLevelTwoAKnownKeyOnAFullQueueIsRefused() {
        beginAt(Level.SECOND);
        apply(new QueueCommand.SetLimits(new QueueLimits(1, 1, 100)));
        apply(keyed("k", 1_000));
        assertThat(refusal(keyed("k", 1_000))).isEqualTo(Reason.LIMIT_EXCEEDED);
    }

    @Test
    void aSnapshotLacksTheKeysOfPushesAfterAPurge() throws IOException {
        var frozen = rig.host.freeze();
        apply(new QueueCommand.Purge(JOBS));
        apply(keyed("k", 1_000));
        rig = Rig.restored(Rig.write(frozen));
        number -= 2;
        assertThat(QueueReplies.decodeNumber(apply(keyed("k", 1_000)))).isEqualTo(1);
    }

    @Test
    void expiredKeysAreRemovedWithoutAPushAndInBoundedSteps() {
        long empty = rig.queues.heldBytes();
        for (int key = 0; key < 25_000; key++) {
            apply(keyed(key, 1_000 + key / 10_000));
        }
        apply(new QueueCommand.Purge(JOBS));
        long full = rig.queues.heldBytes() - empty;
        rig.after(Duration.ofSeconds(2)).deliver();
        assertThat(rig.queues.heldBytes() - empty).isBetween(full * 59 / 100, full * 61 / 100);
        // This one has expired, and is not removed before the entry after the next.
        assertThat(QueueReplies.decodeNumber(apply(keyed(24_999, 1_000)))).isEqualTo(1);
        assertThat(QueueReplies.decodeNumber(apply(keyed(24_999, 1_000)))).isEqualTo(QueueCommand.STORED_BEFORE);
        popAll(JOBS);
        rig.after(Duration.ofSeconds(1)).deliver();
        assertThat(rig.queues.needsTime()).isFalse();
        assertThat(rig.queues.heldBytes()).isEqualTo(empty);
    }

    static Stream<Arguments> levelsAndWhatWaits() {
        List<QueueCommand> waiting = List.of(
                keyed("k", 1_000),
                new Push(JOBS, List.of(Item.of("a")), PushOptions.NONE.delayedBy(1_000)),
                new Take(List.of(JOBS), 1, 1_000));
        return Stream.of(Level.SECOND, Level.NEWEST)
                .flatMap(level -> waiting.stream().map(command -> Arguments.of(level, command)));
    }

    @ParameterizedTest
    @MethodSource("levelsAndWhatWaits")
    void timeGoesOnWithoutASessionWhileSomethingWaitsForIt(Level level, QueueCommand command) throws IOException {
        beginAt(level);
        push("ready");
        apply(command);
        rig.one(Envelope.close(session));
        assertThat(rig.host.needsTime()).isTrue();
        rig = Rig.restored(rig.snapshot());
        rig.after(Duration.ofMillis(999)).deliver();
        assertThat(rig.host.needsTime()).isTrue();
        rig.after(Duration.ofMillis(1)).deliver();
        assertThat(rig.host.needsTime()).isFalse();
    }

    @Test
    void aSettledLeaseNeedsNoTime() {
        push("a");
        apply(new Acknowledge(takeOne("a")));
        assertThat(rig.queues.needsTime()).isFalse();
    }

    @Test
    void aKeyIsStoredOnceWithinItsTime() {
        PushOptions once = PushOptions.NONE.onceFor(Label.of("order-7"), 60_000);
        Push push = new Push(JOBS, List.of(Item.of("a")), once);
        assertThat(QueueReplies.decodeNumber(apply(push))).isEqualTo(1);
        assertThat(QueueReplies.decodeNumber(apply(push))).isEqualTo(QueueCommand.STORED_BEFORE);
        rig.after(Duration.ofMinutes(1));
        assertThat(QueueReplies.decodeNumber(apply(push))).isEqualTo(2);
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
        assertThat(Item.text(QueueReplies.decodeLeasedItems(apply(take)).get(0).item()))
                .isEqualTo("a");
        push("b");
        apply(new Push(urgent, List.of(Item.of("now"))));
        assertThat(Item.text(QueueReplies.decodeLeasedItems(apply(take)).get(0).item()))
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
