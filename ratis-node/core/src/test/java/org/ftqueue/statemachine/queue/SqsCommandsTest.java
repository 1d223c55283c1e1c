package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.api.SqsCommands.Change;
import org.ftqueue.api.SqsCommands.Handle;
import org.ftqueue.api.SqsCommands.LargeAttribute;
import org.ftqueue.api.SqsCommands.Message;
import org.ftqueue.api.SqsCommands.SqsCancelMove;
import org.ftqueue.api.SqsCommands.SqsClear;
import org.ftqueue.api.SqsCommands.SqsDelete;
import org.ftqueue.api.SqsCommands.SqsDescribe;
import org.ftqueue.api.SqsCommands.SqsList;
import org.ftqueue.api.SqsCommands.SqsReceive;
import org.ftqueue.api.SqsCommands.SqsSend;
import org.ftqueue.api.SqsCommands.SqsSetQueue;
import org.ftqueue.api.SqsCommands.SqsSettle;
import org.ftqueue.api.SqsCommands.SqsStartMove;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.SqsReplies.Description;
import org.ftqueue.internal.queue.SqsReplies.MoveState;
import org.ftqueue.internal.queue.SqsReplies.MoveTask;
import org.ftqueue.internal.queue.SqsReplies.Received;
import org.ftqueue.internal.queue.SqsReplies.Status;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.queue.Op;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.statemachine.access.AccessStateMachine;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.machine.StateMachine;
import org.junit.jupiter.api.Test;

class SqsCommandsTest {
    private static final Label JOBS = Label.of("jobs");
    private static final Label DEAD = Label.of("dead");
    private static final Identity ROOT = Identity.client("root");
    private static final Identity ANN = Identity.client("ann");

    private final PagedQueue queue = new PagedQueue();

    private <C extends QueueCommand, R> R call(Op<C, R> op, C command) {
        return op.decodeReply(queue.apply(command));
    }

    private static Message plain(int bytes) {
        return new Message(new byte[bytes], Attributes.NONE, bytes, -1, Optional.empty(), "", false);
    }

    private static Message fifo(String id) {
        return new Message(Item.of(id), Attributes.NONE, id.length(), -1, Optional.of(Label.of("g")), id, false);
    }

    /** Returns the numbers of the items; -1 for a message that failed. */
    private List<Long> send(String token, Message... messages) {
        return call(SqsOps.SEND, new SqsSend(JOBS, token, List.of(messages))).receipts().stream()
                .map(each -> each.id().map(ItemId::number).orElse(-1L))
                .toList();
    }

    private List<Change> receive(String token, int count) {
        if (!(queue.ask(new SqsReceive(JOBS, token, count, 30, "w")) instanceof Outcome.Applied applied)) {
            return List.of();
        }
        Received received = SqsOps.RECEIVE.decodeReply(applied.reply());
        return received.deliveries().stream()
                .map(each -> new Change(received.epoch(), each.lease(), Change.UNDO))
                .toList();
    }

    private Status settle(Change held, int seconds) {
        return call(SqsOps.SETTLE, new SqsSettle(JOBS, "", List.of(new Change(held.epoch(), held.lease(), seconds))))
                .get(0);
    }

    private void set(String name, String value) {
        queue.apply(new SqsSetQueue(JOBS, "", false, Map.of(name, value), Optional.empty(), Map.of(), List.of()));
    }

    private static SqsSetQueue redrive(Label source, boolean create) {
        return new SqsSetQueue(
                source,
                "",
                create,
                Map.of(),
                Optional.of(new QueueOptions(1, Optional.of(DEAD))),
                Map.of("k", "v"),
                List.of());
    }

    private Description describe(Label label) {
        var reading =
                (StateMachine.Reading.Now) queue.machine.read(Position.NONE, QueueOps.encode(new SqsDescribe(label)));
        return SqsOps.DESCRIBE.decodeReply(((Outcome.Applied) reading.outcome()).reply());
    }

    /** An idle leader: it adds an entry only when the machine says that something is due. */
    private void pass(int seconds) {
        for (int i = 0; i < 10 * seconds; i++) {
            queue.nowNanos += 100_000_000;
            queue.runUntilQuiet();
        }
    }

    @Test
    void aRetryStoresOnlyTheMessagesThatFailedBefore() {
        set("MaximumMessageSize", "1024");
        Message[] batch = {plain(1), plain(2_000), plain(3)};
        assertThat(send("t", batch)).containsExactly(0L, -1L, 1L);
        set("MaximumMessageSize", "");
        assertThat(send("t", batch)).containsExactly(0L, 2L, 1L);
        queue.restart();
        assertThat(send("t", batch)).containsExactly(0L, 2L, 1L);
        assertThat(queue.machine.itemCount()).isEqualTo(3);
    }

    @Test
    void aPurgeThatArrivesAfterItsRetryDeletesNothing() {
        queue.apply(new SqsClear(JOBS, "t", false));
        send("", plain(1));
        queue.apply(new SqsClear(JOBS, "t", false));
        assertThat(queue.machine.itemCount()).isEqualTo(1);
    }

    @Test
    void aDeletionThatArrivesAfterItsRetrySparesAQueueThatWasCreatedSince() {
        assertThat(call(SqsOps.CLEAR, new SqsClear(DEAD, "t", true))).isZero();
        deadLetters(1);
        assertThat(call(SqsOps.CLEAR, new SqsClear(DEAD, "t", true))).isZero();
        assertThat(queue.machine.itemCount()).isEqualTo(1);
    }

    @Test
    void noMessagePassesOneOfItsGroupThatDidNotFit() {
        Message[] batch = {fifo("a"), fifo("long"), fifo("c")};
        queue.apply(new QueueCommand.SetLimits(new QueueLimits(9, 9, 3)));
        assertThat(send("t", batch)).containsExactly(0L, -1L, -1L);
        queue.apply(new QueueCommand.SetLimits(QueueLimits.DEFAULT));
        assertThat(send("t", batch)).containsExactly(0L, 1L, 2L);
    }

    @Test
    void leasesEndWhenEveryAttemptThatGotThemIsUndone() {
        send("", plain(1));
        SqsSettle undo = new SqsSettle(JOBS, "t", receive("t", 1));
        receive("t", 1);
        assertThat(call(SqsOps.SETTLE, undo)).containsExactly(Status.LEASE_LOST);
        assertThat(call(SqsOps.SETTLE, undo)).containsExactly(Status.DONE);
    }

    @Test
    void aLateUndoLeavesTheLeasesOfAWorkerAlone() {
        send("", plain(1), plain(1), plain(1));
        List<Change> held = receive("t", 2);
        receive("t", 2);
        settle(held.get(0), Change.DELETE);
        receive("t", 2);
        queue.apply(new SqsSettle(JOBS, "t", held));
        assertThat(settle(held.get(1), Change.DELETE)).isEqualTo(Status.DONE);
    }

    @Test
    void aDeduplicationIdCountsForFiveMinutesOrUntilAPurge() {
        assertThat(send("", fifo("a"), fifo("a"))).containsExactly(0L, 0L);
        settle(receive("", 1).get(0), Change.DELETE);
        pass(299);
        assertThat(queue.machine.needsTime()).isTrue();
        assertThat(send("", fifo("a"))).containsExactly(0L);
        pass(1);
        assertThat(send("", fifo("a"))).containsExactly(1L);
        queue.apply(new SqsClear(JOBS, "", false));
        assertThat(send("", fifo("a"))).containsExactly(2L);
        queue.apply(new QueueCommand.Purge(PagedQueue.JOBS));
        assertThat(send("", fifo("a"))).containsExactly(3L);
    }

    @Test
    void aRepeatedReceiveGetsTheSameLeasesAlsoFromDiskAndIsNotUndone() {
        send("", plain(5_000), plain(5_000), plain(5_000));
        List<Change> first = receive("t", 2);
        queue.spill(Long.MAX_VALUE, 0);
        queue.restart();
        assertThat(receive("t", 2)).hasSize(2).isEqualTo(first);
        assertThat(queue.loadedBytes).isPositive();
        queue.apply(new SqsSettle(JOBS, "t", first));
        queue.apply(new SqsSettle(JOBS, "u", receive("u", 2)));
        assertThat(describe(JOBS))
                .extracting(Description::leased, Description::ready)
                .containsExactly(2L, 1L);
    }

    @Test
    void aGroupIsBlockedUntilNoneOfItsBatchIsLeased() {
        send("", fifo("a"), fifo("b"), fifo("c"));
        List<Change> batch = receive("", 2);
        settle(batch.get(0), 0);
        assertThat(receive("", 10)).isEmpty();
        queue.restart();
        assertThat(queue.take(1)).isEmpty();
        settle(batch.get(1), 0);
        assertThat(receive("", 1)).extracting(Change::lease).containsExactly(new Lease(1, 0, 2));
        assertThat(settle(batch.get(1), 30)).isEqualTo(Status.LEASE_LOST);
    }

    private static SqsDelete late(Change held) {
        return new SqsDelete(JOBS, List.of(new Handle(held.epoch(), held.lease(), Optional.empty())));
    }

    @Test
    void theRestOfAnExpiredBatchCannotBeDeletedOnceItsGroupWasDeliveredAgain() {
        for (boolean byPop : List.of(false, true)) {
            send("", fifo("open" + byPop), fifo("close" + byPop));
            List<Change> slow = receive("", 2);
            pass(31);
            if (byPop) {
                queue.apply(new QueueCommand.Pop(PagedQueue.JOBS, 1, false));
            } else {
                Change again = receive("", 1).get(0);
                assertThat(slow).allMatch(held -> settle(held, Change.DELETE) == Status.LEASE_LOST);
                settle(again, Change.DELETE);
            }
            queue.restart();
            assertThat(settle(slow.get(1), 30)).isEqualTo(Status.LEASE_LOST);
            assertThat(call(SqsOps.DELETE, late(slow.get(1)))).containsExactly(Status.LEASE_LOST);
            assertThat(settle(receive("", 1).get(0), Change.DELETE)).isEqualTo(Status.DONE);
        }
    }

    @Test
    void anExpiredBatchThatNobodyElseReceivedIsDeletedInItsOrder() {
        send("", fifo("a"), fifo("b"));
        List<Change> slow = receive("", 2);
        pass(31);
        assertThat(settle(slow.get(1), Change.DELETE)).isEqualTo(Status.LEASE_LOST);
        assertThat(slow).allMatch(held -> settle(held, Change.DELETE) == Status.DONE);
    }

    @Test
    void levelThreeSettlesAsItsReleaseDoes() {
        pass(1);
        queue.machine.setLevel(Level.THIRD);
        send("", plain(1), fifo("open"), fifo("close"));
        List<Change> slow = receive("", 3);
        slow.forEach(held -> settle(held, 0));
        receive("", 2);
        assertThat(queue.list(Optional.empty(), 100).items())
                .extracting(item -> item.failure().orElseThrow().reason())
                .containsOnly("lease expired");
        assertThat(slow)
                .map(held -> settle(held, Change.DELETE))
                .containsExactly(Status.LEASE_LOST, Status.LEASE_LOST, Status.DONE);
    }

    @Test
    void aLateDeleteRemovesADeadLetterFromDiskUnlessItWasReceivedThere() {
        queue.apply(redrive(JOBS, false));
        send("", plain(5_000), plain(5_000), fifo("a"));
        List<Change> slow = receive("", 3);
        slow.forEach(held -> settle(held, 0));
        assertThat(call(SqsOps.RECEIVE, new SqsReceive(DEAD, "", 1, 30, "w")).deliveries())
                .extracting(each -> each.item().failure().orElseThrow().reason())
                .containsExactly("released");
        queue.spill(Long.MAX_VALUE, 0);
        queue.restart();
        assertThat(slow)
                .flatMap(held -> call(SqsOps.DELETE, late(held)))
                .containsExactly(Status.LEASE_LOST, Status.DONE, Status.DONE);
        assertThat(queue.loadedBytes).isPositive();
        assertThat(queue.machine.itemCount()).isEqualTo(1);
    }

    @Test
    void aLateDeleteAtAMissingChunkSucceedsOnlyAfterTheRepair() {
        queue.apply(redrive(JOBS, false));
        send("", plain(5_000), plain(5_000));
        List<Change> slow = receive("", 2);
        slow.forEach(held -> settle(held, 0));
        pass(1);
        queue.spill(Long.MAX_VALUE, 0);
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
        SqsDelete delete = late(slow.get(1));

        assertThat(queue.machine.apply(Position.NONE, queue.nowNanos, QueueOps.encode(delete)))
                .isEqualTo(Backlog.NOT_LOADED);
        assertThat(queue.ask(new SqsReceive(DEAD, "", 1, 30, "w")).toString()).contains("is stalled");
        queue.restart();
        assertThat(call(SqsOps.DELETE, delete)).containsExactly(Status.LEASE_LOST);
        assertThat(queue.machine.itemCount()).isEqualTo(2);

        queue.chunks.damaged.clear();
        queue.machine
                .backlog()
                .view()
                .tidy(0, 256 << 10, Long.MAX_VALUE, id -> false, true)
                .forEach(queue::load);
        assertThat(call(SqsOps.DELETE, delete)).containsExactly(Status.DONE);
        assertThat(queue.machine.itemCount()).isEqualTo(1);
    }

    @Test
    void aLateDeleteNeedsARightOnAnotherQueueExceptForADeadLetter() {
        send("", plain(1), plain(1));
        List<Change> slow = receive("", 2);
        settle(slow.get(0), 0);
        queue.apply(new QueueCommand.Create(Label.of("other")));
        queue.apply(new QueueCommand.Move(PagedQueue.JOBS, QueueRef.of(Label.of("other")), 1));
        queue.apply(redrive(JOBS, false));
        settle(slow.get(1), 0);
        assertThat(deleteWith(slow.get(0), "TAKE jobs")).isEqualTo(Status.LEASE_LOST);
        assertThat(deleteWith(slow.get(0), "TAKE jobs", "TAKE other")).isEqualTo(Status.DONE);
        assertThat(deleteWith(slow.get(1), "TAKE jobs")).isEqualTo(Status.DONE);
        assertThat(queue.machine.itemCount()).isZero();
    }

    private Status deleteWith(Change held, String... grants) {
        Outcome outcome = queue.machine.apply(
                Position.NONE, queue.nowNanos, QueueOps.encode(late(held)), having(List.of(grants)));
        return SqsOps.DELETE.decodeReply(((Outcome.Applied) outcome).reply()).get(0);
    }

    private static Message withLarge(Attributes small, byte[] value, int delaySeconds) {
        LargeAttribute large = new LargeAttribute("k", "Binary", value);
        return new Message(
                Item.of(7), small, 1 + large.size(), delaySeconds, Optional.empty(), "", false, List.of(large));
    }

    @Test
    void theLargestAttributeComesBackFromDiskAndOtherClientsGetTheRest() {
        byte[] value = new byte[Item.MAX_BYTES - 8];
        new Random(1).nextBytes(value);
        Attributes small = Attributes.NONE.with("s", "x".repeat(Message.MAX_ATTRIBUTE_BYTES_BESIDE_LARGE - 5));
        for (int delaySeconds = 0; delaySeconds < 2; delaySeconds++) {
            send("", withLarge(small, value, delaySeconds));
            queue.restart();
            queue.spill(Long.MAX_VALUE, 0);
            queue.restart();
            pass(1);
            assertThat(queue.list(Optional.empty(), 100).items().get(0).attributes())
                    .isEqualTo(small);
            Received received = call(SqsOps.RECEIVE, new SqsReceive(JOBS, "", 1, 0, "w"));
            assertThat(received.deliveries().get(0).large().get(0).value()).isEqualTo(value);
            LeasedItem taken = queue.take(1).get(0);
            assertThat(taken.item()).isEqualTo(Item.of(7));
            queue.apply(new QueueCommand.Acknowledge(taken.lease()));
        }
        assertThat(queue.loadedBytes).isGreaterThan(2L * value.length);
    }

    @Test
    void theSnapshotOfLevelThreeGainsLargeAttributesAndAnArnAtLevelFour() throws IOException {
        queue.machine.setLevel(Level.THIRD);
        try (DataInputStream in =
                new DataInputStream(Files.newInputStream(Path.of("src/test/resources/sqs-snapshot-level-3.bin")))) {
            queue.machine.restore(in);
        }
        queue.nowNanos = 2_000_000_000;
        queue.setLevel(Level.FOURTH);
        send("", withLarge(Attributes.NONE, Item.of("v"), 0));
        queue.apply(
                new SqsSetQueue(JOBS, "", false, Map.of(), redrive(JOBS, false).redrive(), Map.of(), List.of(), "arn"));
        assertThat(Path.of("src/test/resources/sqs-snapshot-level-4.bin"))
                .hasBinaryContent(QueueModelTest.write(queue.machine.freeze()));
        queue.restart();
        assertThat(describe(JOBS).definition().attributes()).containsValue("arn");
        assertThat(call(SqsOps.RECEIVE, new SqsReceive(JOBS, "", 10, 30, "w")).deliveries())
                .flatMap(each -> each.large())
                .extracting(LargeAttribute::value)
                .containsExactly(Item.of("v"));
    }

    @Test
    void aRestoredClusterRejectsOldReceiptHandles() {
        send("", plain(1));
        Change held = receive("", 1).get(0);
        queue.machine.entryBegins(1, 77, 0);
        assertThat(settle(held, Change.DELETE)).isEqualTo(Status.FOREIGN_LEASE);
    }

    @Test
    void retentionDeletesOldItemsInEveryStateAndOnDiskButNoneEarly() {
        set("MessageRetentionPeriod", "60");
        queue.push("g", 0, 100);
        queue.take(1);
        queue.push("", 0, 5_000);
        queue.spill(Long.MAX_VALUE, 0);
        pass(30);
        send("", plain(1));
        queue.restart();
        pass(29);
        assertThat(queue.machine.itemCount()).isEqualTo(5_101);
        pass(6);
        assertThat(queue.loadedBytes).isZero();
        assertThat(queue.machine.itemCount()).isEqualTo(1);
        set("MessageRetentionPeriod", "");
        pass(600);
        assertThat(queue.machine.itemCount()).isEqualTo(1);
    }

    @Test
    void retentionDeletesFailedMessagesOnDiskWithoutReadingThem() {
        set("MessageRetentionPeriod", "60");
        queue.push("g", 0, 10);
        queue.push("", 0, 100);
        queue.take(200).forEach(item -> queue.apply(new QueueCommand.Release(item.lease(), 0)));
        queue.spill(Long.MAX_VALUE, 0);

        pass(65);

        assertThat(queue.machine.itemCount()).isZero();
        assertThat(queue.loadedBytes).isZero();
    }

    private void deadLetters(int count) {
        queue.apply(redrive(JOBS, false));
        queue.push("", 0, count);
        queue.take(count).forEach(item -> queue.apply(new QueueCommand.Reject(item.lease())));
    }

    @Test
    void aMoveTaskKeepsItsRateThroughARestartAndLoadsFromDisk() {
        deadLetters(500);
        queue.spill(Long.MAX_VALUE, 0);
        SqsStartMove start = new SqsStartMove(DEAD, "t", Optional.empty(), 100);
        assertThat(call(SqsOps.START_MOVE, start)).isEqualTo(call(SqsOps.START_MOVE, start));
        pass(2);
        assertThat(describe(JOBS).ready()).isBetween(180L, 201L);
        queue.restart();
        pass(4);
        assertThat(describe(DEAD).tasks())
                .singleElement()
                .extracting(MoveTask::state, MoveTask::moved)
                .containsExactly(MoveState.COMPLETED, 500L);
        assertThat(queue.take(500))
                .extracting(LeasedItem::item)
                .containsExactlyElementsOf(
                        IntStream.range(0, 500).mapToObj(Item::of).toList());
    }

    @Test
    void aMoveTaskFailsWithoutLossWhenItsCreatorMayNotPush() {
        deadLetters(3);
        queue.apply(new SqsStartMove(DEAD, "", Optional.empty(), 0));
        queue.machine.runTasks(creator -> having(List.of("TAKE dead")));
        assertThat(describe(DEAD).tasks().get(0).failure()).contains("'push'", "jobs");
        assertThat(describe(DEAD).ready()).isEqualTo(3);
    }

    static Permissions having(List<String> grants) {
        AccessStateMachine access = new AccessStateMachine();
        List<AccessCommand> commands = new ArrayList<>(List.of(
                new AccessCommand.Grant(new AccessGrant("root", Rights.of(Right.ADMIN), "*")),
                new AccessCommand.Enable()));
        grants.stream()
                .map(grant -> grant.split(" "))
                .forEach(words -> commands.add(
                        new AccessCommand.Grant(new AccessGrant("ann", Rights.of(Right.valueOf(words[0])), words[1]))));
        commands.forEach(
                command -> access.apply(new Position(1, 0), 0, Optional.of(ROOT), AccessCodec.encode(command)));
        return access.permissions(Optional.of(ANN));
    }

    @Test
    void eachCommandNeedsExactlyItsRights() {
        Map.<QueueCommand, List<String>>of(
                        redrive(JOBS, false),
                        List.of("MANAGE jobs", "TAKE jobs", "PUSH dead"),
                        redrive(Label.of("new"), true),
                        List.of("MANAGE new", "TAKE new", "PUSH dead"),
                        new SqsClear(JOBS, "", false),
                        List.of("MANAGE jobs"),
                        new SqsSend(JOBS, "", List.of(plain(1))),
                        List.of("PUSH jobs"),
                        new SqsReceive(JOBS, "", 1, 1, ""),
                        List.of("TAKE jobs"),
                        new SqsSettle(JOBS, "", List.of(new Change(0, new Lease(1, 0, 1), 0))),
                        List.of("TAKE jobs"),
                        new SqsDelete(JOBS, List.of(new Handle(0, new Lease(1, 0, 1), Optional.empty()))),
                        List.of("TAKE jobs"),
                        new SqsStartMove(DEAD, "", Optional.of(JOBS), 0),
                        List.of("TAKE dead", "PUSH jobs"),
                        new SqsCancelMove(DEAD, 1),
                        List.of("TAKE dead"))
                .forEach((command, needed) -> {
                    byte[] bytes = QueueOps.encode(command);
                    assertThat(queue.machine.refusal(Position.NONE, bytes, having(needed)))
                            .isNull();
                    for (String lacking : needed) {
                        List<String> others = Stream.of("READ ", "PUSH ", "TAKE ", "MANAGE ")
                                .flatMap(right ->
                                        Stream.of("jobs", "new", "dead").map(right::concat))
                                .filter(grant -> !grant.equals(lacking))
                                .toList();
                        assertThat(queue.machine.refusal(Position.NONE, bytes, having(others)))
                                .as("%s without %s", command, lacking)
                                .isNotNull();
                    }
                });
    }

    @Test
    void aListHasOnlyTheQueuesOnWhichTheCallerHasARight() {
        deadLetters(1);
        byte[] list = QueueOps.encode(new SqsList("", Optional.empty(), 10, Optional.empty(), false));
        var reading =
                (StateMachine.Reading.Later) queue.machine.read(Position.NONE, list, having(List.of("PUSH jobs")));
        assertThat(SqsOps.LIST.decodeReply(
                        ((Outcome.Applied) reading.evaluation().get()).reply()))
                .containsExactly(JOBS);
    }

    /** FTQueue 0.3.0 wrote the file, so it must not change. */
    @Test
    void aStoredSnapshotWithEveryPartOpensAndGoesOn() throws IOException {
        queue.setLevel(Level.THIRD);
        queue.machine.entryBegins(0, 1, RandomCommands.FIRST_DAY_MILLIS);
        set("MessageRetentionPeriod", "60");
        deadLetters(2);
        send("send", fifo("a"), fifo("b"));
        List<Change> held = receive("receive", 2);
        pass(2);
        queue.apply(new SqsStartMove(DEAD, "", Optional.empty(), 1));
        byte[] written = QueueModelTest.write(queue.machine.freeze());
        Path file = Path.of("src/test/resources/sqs-snapshot-level-3.bin");
        assertThat(file).hasBinaryContent(written);
        queue.restart();
        assertThat(send("send", fifo("a"), fifo("b"))).containsExactly(2L, 3L);
        assertThat(receive("receive", 2)).isEqualTo(held);
        pass(2);
        assertThat(describe(JOBS).ready()).isEqualTo(2);
    }
}
