package org.ftqueue.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.edge.grpc.GrpcTestServer.command;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.api.Reason;
import org.ftqueue.edge.ObservedNode;
import org.ftqueue.grpc.v1.ListQueuesRequest;
import org.ftqueue.grpc.v1.WorkGrpc;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.ItemReplies;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each call orders the command of the binary protocol, and says what it answered. */
@Timeout(Waits.TEST_SECONDS)
class WorkCallsTest {
    private static final Position AT = new Position(7, 0);
    private static final Lease LEASE = new Lease(3, 1042, 1);
    private static final QueueRef QUEUE = QueueRef.of(Label.of("jobs"));
    private static final PushOptions LATER_AND_ONCE =
            PushOptions.NONE.delayedBy(500).onceFor(Label.of("k"), 9_000);

    @AutoClose
    private final GrpcTestServer server = new GrpcTestServer();

    private void everythingAnswers(byte[] reply) {
        server.node.answersAll(new Outcome.Applied(AT, reply));
    }

    /** What the client hears, with single quotes. */
    private String answer(String call) {
        return GrpcCall.answer(server.call(call)).replace('"', '\'');
    }

    private void assertOrdered(QueueCommand command) {
        assertThat(QueueOps.decodeCommand(server.node.last().envelope().command()))
                .usingRecursiveComparison()
                .withStrictTypeChecking()
                .isEqualTo(command);
    }

    private void assertDone(String call, QueueCommand command) {
        assertThat(answer(call)).as(call).isEmpty();
        assertOrdered(command);
    }

    @Test
    void aCallWithoutAnAnswerOfItsOwnSaysThatItWasDone() {
        everythingAnswers(new byte[0]);
        assertDone("Ack lease: '3-1042-1'", new QueueCommand.Acknowledge(LEASE));
        assertDone("Release lease: '3-1042-1' delay_millis: 500", new QueueCommand.Release(LEASE, 500));
        assertDone("Extend lease: '3-1042-1'", new QueueCommand.Extend(LEASE, Lease.DEFAULT_MILLIS));
        assertDone("Reject lease: '3-1042-1'", new QueueCommand.Reject(LEASE));
        assertDone(
                "SetQueueOptions queue { label: 'jobs' } options { max_deliveries: 5 dead_letters: 'bad' }",
                new QueueCommand.SetOptions(QUEUE, new QueueOptions(5, Optional.of(Label.of("bad")))));
    }

    @Test
    void itemsComeWithTheirLeases() {
        everythingAnswers(ItemReplies.leasedItems(
                List.of(new LeasedItem(LEASE, Item.of("a")), new LeasedItem(new Lease(3, 1043, 2), Item.of("b")))));
        assertThat(answer("Take queues { label: 'jobs' }"))
                .isEqualTo("items { lease: '3-1042-1' item: 'a' delivery: 1 }"
                        + " items { lease: '3-1043-2' item: 'b' delivery: 2 } queue: 3");
        assertOrdered(new QueueCommand.Take(List.of(QUEUE), 1, Lease.DEFAULT_MILLIS));
    }

    @Test
    void aPushSaysWhetherItsKeyWasUsedBefore() {
        String push = "PushWith queue { label: 'jobs' } items: 'a' delay_millis: 500 key: 'k' key_millis: 9000";
        everythingAnswers(QueueReplies.number(1));
        assertDone(push, new QueueCommand.Push(QUEUE, List.of(Item.of("a")), LATER_AND_ONCE));

        everythingAnswers(QueueReplies.number(QueueCommand.STORED_BEFORE));
        assertThat(answer(push)).isEqualTo("stored_before: true");
    }

    @Test
    void aMoveSaysHowManyItemsItMoved() {
        everythingAnswers(QueueReplies.number(7));
        assertThat(answer("Move source { id: 4 } target { label: 'jobs' } count: 10"))
                .isEqualTo("moved: 7");
        assertOrdered(new QueueCommand.Move(QueueRef.of(4), QUEUE, 10));
    }

    @Test
    void aTransactionAnswersForEachOperation() {
        everythingAnswers(QueueReplies.replies(List.of(
                new byte[0],
                QueueReplies.number(QueueCommand.STORED_BEFORE),
                ItemReplies.items(List.of(Item.of("b"))),
                ItemReplies.leasedItems(List.of(new LeasedItem(LEASE, Item.of("c")))))));

        String results = answer("""
            Transact operations { ack: '3-1042-1' }
            operations { push { queue { label: 'jobs' } items: 'a' delay_millis: 500 key: 'k' key_millis: 9000 } }
            operations { pop { queue { label: 'jobs' } } }
            operations { take { queues { label: 'jobs' } } }
            """);

        assertOrdered(new QueueCommand.Transaction(List.of(
                new QueueCommand.Acknowledge(LEASE),
                new QueueCommand.Push(QUEUE, List.of(Item.of("a")), LATER_AND_ONCE),
                new QueueCommand.Pop(QUEUE, 1, false),
                new QueueCommand.Take(List.of(QUEUE), 1, Lease.DEFAULT_MILLIS))));
        assertThat(results)
                .isEqualTo("results { } results { stored_before: true } results { items: 'b' }"
                        + " results { taken { lease: '3-1042-1' item: 'c' delivery: 1 } }");
    }

    @Test
    void whatTheLevelLacksIsRefusedWithTheCommandThatRaisesIt() {
        ObservedNode earlier = new ObservedNode(Level.SECOND);
        earlier.stale = query -> Outcome.rejected(AT, Reason.MALFORMED, "unknown tag");
        try (GrpcTestServer atLevelTwo = new GrpcTestServer(earlier)) {
            for (String call :
                    List.of("GetQueue queue { id: 3 }", "GetQueue queue { id: 3 } stale: true", "ListQueues")) {
                assertThat(GrpcCall.outcome(atLevelTwo.call(call)).toString())
                        .as(call)
                        .contains("NOT_YET", "ftq cluster upgrade");
            }
        }
    }

    @Test
    void aQueueIsShownWithItsDetailsAloneAndInAList() {
        QueueDetails details = new QueueDetails(
                new QueueSummary(3, Label.of("jobs"), 2, 9, 9, 3),
                4,
                5,
                6,
                7_000,
                QueueOptions.DEFAULT,
                new QueueTraffic(8, OptionalDouble.of(2.5), OptionalDouble.empty()));
        String shown = "{ id: 3 label: 'jobs' ready: 2 leased: 4 delayed: 5 dead: 6 oldest_ready_millis: 7000 bytes: 9"
                + " items_pushed: 9 items_popped: 3 options { max_deliveries: 20 } waiting: 8 pushes_per_second: 2.5"
                + " settings { } }";

        everythingAnswers(QueueReplies.description(details));
        assertThat(answer("GetQueue queue { label: 'jobs' }")).isEqualTo("queue " + shown);

        everythingAnswers(QueueReplies.descriptions(new QueueDetails.Page(List.of(details), 3, false)));
        assertThat(WorkGrpc.newBlockingStub(server.channel()).listQueues(ListQueuesRequest.getDefaultInstance()))
                .toIterable()
                .map(GrpcCall::answer)
                .containsExactly("queues " + shown.replace('\'', '"') + " last_id: 3");
    }
}
