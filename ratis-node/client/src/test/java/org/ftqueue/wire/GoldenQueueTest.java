package org.ftqueue.wire;

import static org.ftqueue.wire.Golden.assertGolden;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.api.Digest;
import org.ftqueue.api.Endpoints;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Level;
import org.ftqueue.api.Member;
import org.ftqueue.api.Membership;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.NodeLevels;
import org.ftqueue.api.NodeStatus;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueuePage;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.wire.queue.QueueOps;
import org.ftqueue.wire.queue.QueueReplies;
import org.junit.jupiter.api.Test;

/** Every command, query and reply is exactly the bytes of its golden file, in both directions. */
class GoldenQueueTest {
    static final QueueLimits SMALL = new QueueLimits(10, 100, 1000);
    private static final Label JOBS = Label.of("jobs");
    private static final QueueRef BY_ID = QueueRef.of(1);
    private static final QueueRef BY_LABEL = QueueRef.of(JOBS);
    private static final Lease LEASE = new Lease(3, 1042, 1);
    private static final Member N1 = new Member(
            new NodeId("n1"),
            1,
            new Endpoints("h:7101", "h:7201", Optional.of("h:7401"), Optional.of("h:7501"), Optional.of("h:7301")));
    private static final Member N2 = GoldenFramesTest.member(2, 2);

    static Map<String, QueueCommand> commands() {
        Map<String, QueueCommand> commands = new TreeMap<>();
        commands.put("command-create", new QueueCommand.Create(JOBS));
        commands.put("command-destroy", new QueueCommand.Destroy(BY_ID, true));
        commands.put("command-push", new QueueCommand.Push(BY_ID, List.of(Item.of(42))));
        commands.put(
                "command-push-batch", new QueueCommand.Push(BY_LABEL, List.of(Item.of("a"), Item.of(""), Item.of(42))));
        commands.put("command-pop", new QueueCommand.Pop(BY_ID, 1, false));
        commands.put("command-pop-ints", new QueueCommand.Pop(BY_LABEL, 10, true));
        commands.put("command-purge", new QueueCommand.Purge(BY_ID));
        commands.put("command-set-limits", new QueueCommand.SetLimits(SMALL));
        commands.put("command-move", new QueueCommand.Move(BY_ID, BY_LABEL, 10));
        commands.put(
                "command-push-with",
                new QueueCommand.Push(
                        BY_LABEL,
                        List.of(Item.of(42)),
                        PushOptions.NONE.delayedBy(600_000).onceFor(Label.of("k"), 3_600_000)));
        commands.put("command-take", new QueueCommand.Take(List.of(BY_ID, BY_LABEL), 10, 30_000));
        commands.put("command-ack", new QueueCommand.Acknowledge(LEASE));
        commands.put("command-release", new QueueCommand.Release(LEASE, 5_000));
        commands.put("command-extend", new QueueCommand.Extend(LEASE, 60_000));
        commands.put("command-reject", new QueueCommand.Reject(LEASE));
        commands.put(
                "command-transaction",
                new QueueCommand.Transaction(List.of(
                        new QueueCommand.Acknowledge(LEASE), new QueueCommand.Push(BY_ID, List.of(Item.of(42))))));
        commands.put(
                "command-set-options",
                new QueueCommand.SetOptions(BY_ID, new QueueOptions(5, Optional.of(Label.of("failed")))));
        return commands;
    }

    static Map<String, Query> queries() {
        Map<String, Query> queries = new TreeMap<>();
        queries.put("query-id", new Query.Id(JOBS));
        queries.put("query-top", new Query.Top(BY_ID, true));
        queries.put("query-size", new Query.Size(BY_LABEL));
        queries.put("query-list", new Query.ListQueues("j*", 0, 100));
        queries.put("query-limits", new Query.Limits());
        queries.put("query-list-details", new Query.ListDetails(new Query.ListQueues("j*", 0, 100)));
        queries.put("query-details", new Query.Details(BY_LABEL));
        return queries;
    }

    static Stream<String> commandNames() {
        return commands().keySet().stream();
    }

    static Stream<String> queryNames() {
        return queries().keySet().stream();
    }

    @Test
    void commandsAndQueriesAreTheirGoldenBytes() {
        commands().forEach((name, command) -> assertGolden(name, command, QueueOps::encode, QueueOps::decodeCommand));
        queries().forEach((name, query) -> assertGolden(name, query, QueueOps::encode, QueueOps::decodeQuery));
    }

    /** Decodes by the names that programs of 0.2.0 use, which call those of today. */
    @Test
    void repliesAreTheirGoldenBytes() {
        assertGolden("reply-number", -1L, QueueReplies::number, QueueCodec::decodeNumber);
        assertGolden("reply-items", List.of(Item.of(42), Item.of("x")), ItemReplies::items, QueueCodec::decodeItems);
        QueuePage page = new QueuePage(List.of(new QueuePage.QueueSummary(1, JOBS, 2, 3, 9, 6)), 1, true);
        assertGolden("reply-page", page, QueueReplies::page, QueueCodec::decodePage);
        assertGolden("reply-limits", SMALL, QueueReplies::limitsReply, QueueCodec::decodeLimits);
    }

    @Test
    void repliesOfLevelTwoAreTheirGoldenBytes() {
        List<LeasedItem> items =
                List.of(new LeasedItem(LEASE, Item.of(42)), new LeasedItem(new Lease(3, 1043, 2), Item.of("x")));
        assertGolden("reply-leased-items", items, ItemReplies::leasedItems, WorkCodec::decodeLeasedItems);
        List<byte[]> replies = List.of(new byte[0], QueueReplies.number(1));
        assertGolden("reply-transaction", replies, QueueReplies::replies, WorkCodec::decodeReplies);
        QueuePage.QueueSummary summary = new QueuePage.QueueSummary(1, JOBS, 2, 9, 9, 3);
        QueueTraffic traffic = new QueueTraffic(5, OptionalDouble.of(2.5), OptionalDouble.empty());
        QueueDetails details = new QueueDetails(summary, 3, 1, 4, 5_000, QueueOptions.DEFAULT, traffic);
        assertGolden("reply-details", details, QueueReplies::details, WorkCodec::decodeDetails);
        QueueDetails.Page page = new QueueDetails.Page(List.of(details), 1, true);
        assertGolden("reply-details-page", page, QueueReplies::page, WorkCodec::decodePage);
    }

    @Test
    void aLevelIsItsGoldenBytes() {
        assertGolden("level", new Level(2, "0.2.0"), LevelCodec::encode, LevelCodec::decode);
    }

    @Test
    void aStatusIsItsGoldenBytes() {
        NodeStatus status = new NodeStatus(
                "demo",
                Optional.of(GoldenFramesTest.CLUSTER),
                N1.id(),
                4711,
                "0.1.0",
                "running",
                "leader",
                2,
                Optional.of(N1.id()),
                9,
                10,
                -1,
                1,
                2,
                3,
                4,
                5000,
                List.of(
                        new NodeStatus.Peer(N1.id(), N1.endpoints(), 0),
                        new NodeStatus.Peer(N2.id(), N2.endpoints(), -1)),
                NodeLevels.FIRST);
        assertGolden("reply-status", status, each -> StatusCodec.encode(each, 1), StatusCodec::decodeStatus);
    }

    @Test
    void theMembersAreTheirGoldenBytes() {
        Member n3 = GoldenFramesTest.member(3, 1);
        UUID group = UUID.fromString("ffeeddcc-bbaa-9988-7766-554433221100");
        Membership membership = new Membership(group, 12, false, List.of(N1, N2, n3), Set.of(n3.id()));
        assertGolden("reply-members", membership, StatusCodec::encode, StatusCodec::decodeMembership);
    }

    @Test
    void aDigestIsItsGoldenBytes() {
        Digest digest = new Digest(new Position(9, 0), Golden.counting(0, 32), Golden.counting(32, 32));
        assertGolden("reply-digest", digest, StatusCodec::encode, StatusCodec::decodeDigest);
    }
}
