package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.api.QueueCommand.GiveBack.How.REJECT;
import static org.ftqueue.api.QueueCommand.GiveBack.How.RELEASE;
import static org.ftqueue.api.QueueCommand.GiveBack.How.UNCOUNTED;
import static org.ftqueue.statemachine.ItemRig.DEAD;
import static org.ftqueue.statemachine.ItemRig.JOBS;
import static org.ftqueue.statemachine.ItemRig.START;
import static org.ftqueue.statemachine.ItemRig.queue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.Slow;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.GivenBack;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.junit.jupiter.api.Test;

/** What the record of an item says through its life, one story at a time. {@code QueueModelTest} has the random ones. */
@Slow
class ItemRecordsTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final ItemRig cluster = ItemRig.at(Level.THIRD);

    private static void assertRejected(Outcome outcome, Reason reason, String hint) {
        assertThat(outcome).isInstanceOfSatisfying(Outcome.Rejected.class, refusal -> {
            assertThat(refusal.reason()).isEqualTo(reason);
            assertThat(refusal.hint()).contains(hint);
        });
    }

    private void maxDeliveries(int most) {
        cluster.apply(new QueueCommand.SetOptions(JOBS, new QueueOptions(most, Optional.empty())));
    }

    // ---- ids

    @Test
    void anItemKeepsItsRecordThroughDeadLetteringRetryAndMove() {
        maxDeliveries(2);
        PushOptions options = PushOptions.NONE.withAttribute("tenant", "ü");
        ItemId id = cluster.push(options, "a").get(0);
        cluster.after(HOUR).takeAndGiveBack(JOBS, RELEASE, "first");
        GivenBack last = cluster.after(HOUR).takeAndGiveBack(JOBS, RELEASE, "second");

        assertThat(last.deadLetters()).contains(Label.of("jobs.dead"));
        QueuedItem dead = cluster.item(id);
        assertThat(dead.state()).isEqualTo(ItemState.DEAD);
        assertThat(dead.deliveries()).isEqualTo(2);
        QueuedItem.Holder worker = new QueuedItem.Holder("", "h:7", Optional.of(cluster.now));
        assertThat(dead.failure())
                .contains(new QueuedItem.Failure(
                        "second", Optional.of(cluster.now), Optional.of(worker), Label.of("jobs"), 2));

        assertThat(cluster.call(ItemOps.RETRY, new QueueCommand.RetryItems(DEAD, List.of(id))))
                .containsExactly(Optional.of(ItemState.DEAD));
        cluster.apply(Rig.create("other"));
        cluster.apply(new QueueCommand.Move(JOBS, queue("other"), 1));
        QueuedItem moved = cluster.take(queue("other")).item();
        assertThat(moved.id()).isEqualTo(id);
        assertThat(moved.deliveries()).isEqualTo(1);
        assertThat(moved.pushedAt()).contains(START);
        assertThat(moved.attributes()).isEqualTo(options.attributes());
        assertThat(moved.failure()).isEqualTo(dead.failure());
        assertThat(moved.body()).isEqualTo(Item.of("a"));
    }

    /** The ids are those that {@code ftq work} of that release gave its programs. */
    @Test
    void theItemsOfASnapshotOfLevelTwoGetIds() throws IOException {
        ItemRig upgraded = ItemRig.restarted(Golden.bytes("snapshot-3")).as("ann");
        upgraded.deliver(Rig.raiseLevel(Level.THIRD));

        assertThat(upgraded.states()).containsExactly("40 ready", "41 leased", "42 ready", "43 delayed", "44 ready");
        assertThat(upgraded.list(JOBS, ItemFilter.ALL))
                .allMatch(item -> item.pushedAt().isEmpty())
                .extracting(item -> item.id().toString())
                .containsExactly("1-0", "1-1", "1-2", "1-3", "1-4");
        assertThat(upgraded.item(upgraded.push("new")).pushedAt()).contains(START);
        assertThat(ItemRig.restarted(upgraded.rig.snapshot()).as("ann").states())
                .isEqualTo(upgraded.states());
    }

    @Test
    void noIdIsGivenAgainAfterARestore() throws IOException {
        for (Level level : List.of(Level.SECOND, Level.THIRD)) {
            ItemRig original = ItemRig.at(level);
            original.apply(new QueueCommand.Push(JOBS, List.of(Item.of("in the backup"))));
            byte[] backup = original.rig.snapshot();
            ItemRig first = ItemRig.restored(backup).after(Duration.ofNanos(1));
            ItemRig second = ItemRig.restored(backup).after(Duration.ofNanos(2));
            List<ItemRig> all = List.of(original, first, second);
            all.forEach(each -> each.deliver(Rig.raiseLevel(Level.THIRD)));

            List<ItemId> later = all.stream().map(each -> each.push("later")).toList();

            assertThat(later).doesNotHaveDuplicates();
            assertThat(first.list(JOBS, ItemFilter.ALL))
                    .extracting(QueuedItem::id)
                    .containsExactly(
                            level.isAtLeast(Level.THIRD)
                                    ? ItemId.parse("1-0")
                                    : later.get(1).plus(-1),
                            later.get(1));
            assertThat(first.call(
                            ItemOps.DELETE, new QueueCommand.DeleteItems(JOBS, List.of(later.get(0), later.get(2)))))
                    .as("the ids of the other clusters name nothing here")
                    .containsOnly(Optional.empty());
            assertThat(ItemRig.restarted(first.rig.snapshot()).push("after a restart"))
                    .isEqualTo(later.get(1).plus(1));
        }
    }

    @Test
    void itemsThatARestoredClusterGotBelowLevelThreeHaveIdsOfTheirOwn() throws IOException {
        ItemRig original = ItemRig.at(Level.SECOND);
        byte[] backup = original.rig.snapshot();
        List<ItemId> ids = new ArrayList<>();
        for (ItemRig each : List.of(
                original,
                ItemRig.restored(backup).after(Duration.ofNanos(1)),
                ItemRig.restored(backup).after(Duration.ofNanos(2)))) {
            each.apply(new QueueCommand.Push(JOBS, List.of(Item.of("after the backup"))));
            ItemRig fromSnapshot = ItemRig.restarted(each.rig.snapshot());
            each.deliver(Rig.raiseLevel(Level.THIRD));
            fromSnapshot.deliver(Rig.raiseLevel(Level.THIRD));
            assertThat(fromSnapshot.rig.snapshot()).isEqualTo(each.rig.snapshot());
            ids.add(ItemRig.restarted(each.rig.snapshot()).take(JOBS).item().id());
        }

        assertThat(ids).startsWith(ItemId.parse("1-0")).doesNotHaveDuplicates();
    }

    @Test
    void belowLevelFourAMoveStopsAtTheLimitOfItemsWithATimeToLive() {
        PushOptions expiring = PushOptions.NONE.expiringAfter(HOUR.toMillis());
        cluster.apply(Rig.create("full"));
        List<byte[]> batch = Collections.nCopies(1_000, new byte[0]);
        for (int i = 0; i < QueueCommand.MAX_UNREADY / batch.size(); i++) {
            cluster.apply(new QueueCommand.Push(queue("full"), batch, expiring));
        }
        cluster.push("lasting");
        cluster.push(expiring, "expiring");
        QueueCommand.Move move = new QueueCommand.Move(JOBS, queue("full"), 1);

        cluster.apply(move);
        assertRejected(cluster.ask(move), Reason.LIMIT_EXCEEDED, "1000000 expiring items");
        assertThat(cluster.states()).containsExactly("expiring ready");

        cluster.deliver(Rig.raiseLevel());
        cluster.apply(move);
        assertThat(cluster.states()).isEmpty();
    }

    /** A leader of FTQueue 0.2.0 orders it, and its replicas say this. */
    @Test
    void atLevelTwoATransactionWithALaterStepIsMalformed() {
        ItemRig early = ItemRig.at(Level.SECOND);
        QueueCommand.Push push = new QueueCommand.Push(JOBS, List.of(Item.of("a")));

        Outcome outcome = early.ask(new QueueCommand.Transaction(List.of(push, new QueueCommand.PushForIds(push))));

        assertRejected(outcome, Reason.MALFORMED, "opcode 17 is no queue command");
        assertThat(early.rig.queues.itemCount()).isZero();
    }

    // ---- time

    @Test
    void anOutageMakesADelayLongerButNotATimeOfDayLater() {
        cluster.push(PushOptions.NONE.delayedBy(HOUR.toMillis()), "delay");
        ItemId at = cluster.push(PushOptions.NONE.at(START.plus(HOUR)), "at").get(0);
        cluster.now = START.plus(Duration.ofMinutes(50));

        assertThat(cluster.item(at).dueAt()).contains(START.plus(HOUR));
        assertThat(cluster.rig.host.nextDueNanos())
                .isEqualTo(Duration.ofMinutes(10).toNanos());
        assertThat(cluster.after(Duration.ofMinutes(10).minusMillis(1)).states())
                .containsExactly("delay delayed", "at delayed");
        assertThat(cluster.after(Duration.ofMillis(1)).states()).containsExactly("delay delayed", "at ready");
    }

    @Test
    void theTimeOfDayWaitsForASlowClockAndRecoversFromOneThatWasYearsAhead() {
        cluster.now = START.minusSeconds(5);
        assertThat(cluster.item(cluster.push("slow")).pushedAt()).contains(START);

        cluster.now = START.plus(Duration.ofDays(1_000));
        cluster.deliver();
        cluster.now = START;
        ItemId id = cluster.push(PushOptions.NONE.at(START.plus(HOUR)), "later").get(0);
        assertThat(cluster.item(id).state()).isEqualTo(ItemState.DELAYED);
    }

    @Test
    void aTimeThatIsTooFarAheadIsRejected() {
        PushOptions far = PushOptions.NONE.at(START.plus(Duration.ofDays(367)));
        assertRejected(
                cluster.ask(new QueueCommand.Push(JOBS, List.of(Item.of(1)), far)),
                Reason.LIMIT_EXCEEDED,
                "at most 366 days, and the cluster's time is 2027-01-15T08:00:00Z");
    }

    @Test
    void anItemExpiresBehindOthersAndInAQuietCluster() {
        cluster.push("stays");
        ItemId id = cluster.push(PushOptions.NONE.expiringAfter(HOUR.toMillis()), "expires")
                .get(0);

        assertThat(cluster.rig.queues.needsTime()).isTrue();
        assertThat(cluster.rig.host.nextDueNanos()).isEqualTo(HOUR.toNanos());
        assertThat(cluster.after(HOUR).states()).containsExactly("stays ready", "expires dead");
        assertThat(cluster.item(id).failure().orElseThrow().reason()).isEqualTo("expired");
    }

    @Test
    void noExpiredItemIsDeliveredWhenMoreExpireThanOneEntryRemoves() {
        String[] bodies = Collections.nCopies(QueueCommand.MAX_BATCH, "").toArray(String[]::new);
        cluster.apply(new QueueCommand.Configure(
                JOBS, Optional.empty(), Optional.of(true), OptionalLong.empty(), OptionalLong.empty()));
        cluster.push(PushOptions.NONE.expiringAfter(1), bodies);
        cluster.push(PushOptions.NONE.expiringAfter(1), "expired");
        cluster.push("good");

        assertRejected(cluster.after(HOUR).ask(new QueueCommand.Pop(JOBS, 1, false)), Reason.QUEUE_EMPTY, "");
        assertThat(cluster.states()).containsExactly("good ready");
    }

    // ---- failures

    @Test
    void anUncountedDeliveryMakesNoDeadLetterAndNoLeaseTwice() {
        maxDeliveries(1);
        cluster.push("a");
        Lease first = cluster.take(JOBS).lease();
        cluster.apply(new GiveBack(first, UNCOUNTED, 0, ""));

        TakenItem again = cluster.take(JOBS);
        assertThat(again.item().deliveries()).isEqualTo(1);
        assertThat(again.item().failure()).isEmpty();
        assertRejected(cluster.ask(new QueueCommand.Acknowledge(first)), Reason.LEASE_LOST, "");
    }

    @Test
    void onlyTheHolderMayGiveBackWithoutTheRight() {
        cluster.push("a");
        cluster.as("root").apply(new AccessCommand.Grant(new AccessGrant("root", Rights.of(Right.ADMIN), "*")));
        cluster.apply(new AccessCommand.Grant(new AccessGrant("ann", Rights.of(Right.TAKE), "*")));
        cluster.apply(new AccessCommand.Enable());
        Lease lease = cluster.as("ann").take(JOBS).lease();
        cluster.as("root").apply(new AccessCommand.Revoke("ann", Rights.ALL, Optional.empty()));

        assertRejected(cluster.as("ben").ask(new GiveBack(lease, UNCOUNTED, 0, "")), Reason.ACCESS_DENIED, "'take'");
        assertRejected(cluster.as("ann").ask(new GiveBack(lease, UNCOUNTED, 1, "")), Reason.ACCESS_DENIED, "'take'");
        assertRejected(cluster.ask(new GiveBack(lease, REJECT, 0, "")), Reason.ACCESS_DENIED, "'take'");
        cluster.apply(new GiveBack(lease, UNCOUNTED, 0, ""));
        assertThat(cluster.as("root").states()).containsExactly("a ready");
    }

    @Test
    void aDeadLetterStaysInAQueueThatAUserCreatedForIt() {
        cluster.apply(Rig.create("jobs.dead"));
        ItemId id = cluster.push("a");
        cluster.takeAndGiveBack(JOBS, REJECT, "bad address");

        assertThat(cluster.takeAndGiveBack(DEAD, REJECT, "").deadLetters()).isEmpty();
        assertThat(cluster.rig.queues.queueCount()).isEqualTo(2);
        assertThat(cluster.item(id).failure().orElseThrow().reason()).isEqualTo("bad address");
    }

    @Test
    void aDeadLetterDoesNotGoRoundARing() {
        cluster.apply(Rig.create("jobs.dead"));
        cluster.apply(new QueueCommand.SetOptions(DEAD, new QueueOptions(1, Optional.of(Label.of("jobs")))));
        cluster.push("a");
        cluster.takeAndGiveBack(JOBS, REJECT, "");

        assertThat(cluster.takeAndGiveBack(DEAD, REJECT, "")).isEqualTo(new GivenBack(Optional.empty(), 60_000));
        assertThat(cluster.states()).containsExactly("a dead");
    }

    // ---- sizes

    @Test
    void theLargestItemWithTheLargestRecordFitsEveryAnswer() {
        maxDeliveries(0);
        Attributes largest = Attributes.NONE.with("a", "x".repeat(Attributes.MAX_BYTES - 1));
        ItemId id = cluster.push(PushOptions.NONE.withAttributes(largest), "b".repeat(Item.MAX_BYTES))
                .get(0);
        cluster.takeAndGiveBack(JOBS, RELEASE, "€".repeat(1_000));

        assertThat(cluster.item(id).attributes()).isEqualTo(largest);
        assertThat(cluster.item(id).failure().orElseThrow().reason()).isEqualTo("€".repeat(341));
        assertThat(cluster.call(DeliveryOps.POP, new QueueCommand.Pop(JOBS, 1, false))
                        .get(0))
                .hasSize(Item.MAX_BYTES);
    }

    @Test
    void aSearchFindsLettersThatJsonHasEscaped() {
        cluster.push(PushOptions.NONE, "Müller", "M\\u00fcller", "M\\u00FCller", "Muller");

        assertThat(cluster.list(JOBS, ItemFilter.ALL.matching("Müller"))).hasSize(3);
    }

    @Test
    void aSearchTakesPagesOfBoundedWorkAndLeavesOutLaterItems() {
        String[] hay = Collections.nCopies(QueueCommand.MAX_BATCH, "aaab").toArray(String[]::new);
        for (int i = 0; i < 3; i++) {
            cluster.push(PushOptions.NONE, hay);
        }
        ItemId needle = cluster.push("aaaab");
        Query.Items search = new Query.Items(JOBS, ItemFilter.ALL.matching("aaaab"), Optional.empty(), 100, 0);

        ItemPage first = cluster.query(ItemOps.ITEMS, search);
        cluster.push("aaaab");
        ItemPage second = cluster.query(ItemOps.ITEMS, search.at(first.next().orElseThrow()));

        assertThat(first.items()).isEmpty();
        assertThat(second.items()).extracting(QueuedItem::id).containsExactly(needle);
        assertThat(second.next()).isEmpty();
    }

    /** As in a dead-letter queue whose oldest item nobody looks after. */
    @Test
    void deletedItemsBehindOneThatStaysFreeTheirMemory() {
        cluster.push("stays");
        long before = cluster.rig.queues.heldBytes();
        String[] bodies = Collections.nCopies(1_000, "x".repeat(100)).toArray(String[]::new);
        for (int i = 0; i < 5; i++) {
            cluster.apply(new QueueCommand.DeleteItems(JOBS, cluster.push(PushOptions.NONE, bodies)));
        }

        assertThat(cluster.states()).containsExactly("stays ready");
        assertThat(cluster.rig.queues.heldBytes() - before).isLessThan(1_000);
    }
}
