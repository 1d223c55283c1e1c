package org.ftqueue.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.internal.wire.Golden.assertGolden;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueuePage;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Rate;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.queue.ExpiredLeases;
import org.ftqueue.internal.queue.GivenBack;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.OutboxOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.internal.wire.queue.ScheduleCodec;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.internal.wire.queue.SettingValues;
import org.ftqueue.report.LargestQueues;
import org.ftqueue.report.NodeClocks;
import org.ftqueue.report.NodeDisk;
import org.ftqueue.report.NodeSpace;
import org.ftqueue.report.QueueSpace;
import org.ftqueue.report.RaftTransport;
import org.ftqueue.wire.BackupAges;
import org.ftqueue.wire.ClocksCodec;
import org.ftqueue.wire.ConnectedWorker;
import org.ftqueue.wire.DiskCodec;
import org.ftqueue.wire.LogEnd;
import org.ftqueue.wire.LogEndCodec;
import org.ftqueue.wire.SpaceCodec;
import org.ftqueue.wire.TransportCodec;
import org.ftqueue.wire.WorkerList;
import org.ftqueue.wire.WorkerListCodec;
import org.junit.jupiter.api.Test;

/** Every command, query and reply is exactly the bytes of its golden file, in both directions. */
public class GoldenQueueTest {
    private static final Label RELAY = Label.of("ftq.outbox.0123456789abcdef");
    public static final QueueLimits SMALL = new QueueLimits(10, 100, 1000);
    private static final Label JOBS = Label.of("jobs");
    private static final QueueRef BY_ID = QueueRef.of(1);
    private static final QueueRef BY_LABEL = QueueRef.of(JOBS);
    private static final Lease LEASE = new Lease(3, 1042, 1);
    private static final Instant TIME = Instant.parse("2027-01-15T08:00:00Z");
    private static final Attributes ATTRIBUTES = Attributes.NONE.with("to", "").with("from", "é");
    private static final ItemId ID = ItemId.parse("3-1042");
    private static final ItemId RESTORED_ID = ItemId.parse("1-7.9f3a1c2e");
    private static final ItemPage.Cursor CURSOR = new ItemPage.Cursor(2, 100, 250);
    private static final ScheduleDefinition REPORT =
            new ScheduleDefinition("report", Timetable.cron("0 9 * * 1-5", "Europe/Berlin"), JOBS, Item.of(42));
    private static final ScheduleDefinition TICK =
            new ScheduleDefinition("tick", new Timetable.Every(300_000), JOBS, new byte[0]);
    private static final Member N1 = new Member(
            new NodeId("n1"),
            1,
            new Endpoints("h:7101", "h:7201", Optional.of("h:7401"), Optional.of("h:7501"), Optional.of("h:7301")));
    private static final Member N2 = GoldenFramesTest.member(2, 2);

    public static Map<String, QueueCommand> commands() {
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
        commands.put(
                "command-change-limits",
                new QueueCommand.ChangeLimits(OptionalInt.of(10), OptionalLong.empty(), OptionalLong.of(1_000)));
        commands.put(
                "command-configure-single",
                SettingTable.change(
                        QueueRef.of(1),
                        Optional.empty(),
                        new SettingValues(Map.of("maxDeliveries", 5L, "deadLetters", "x"))));
        commands.put(
                "command-add-schedule-from-file",
                new QueueCommand.AddSchedule(
                        new ScheduleDefinition("s", new Timetable.Every(1_000), Label.of("q"), new byte[] {'x'}),
                        true,
                        true));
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
        commands.putAll(commandsOfLevelThree());
        commands.put(
                "command-push-group",
                new QueueCommand.Push(BY_ID, List.of(Item.of(42)), PushOptions.NONE.inGroup(Label.of("ann"))));
        commands.put("command-configure-pace", QueueCommand.Configure.pace(BY_ID, Rate.parse("100/m"), 20));
        commands.put("command-skip-lost", new QueueCommand.SkipLost(BY_ID));
        commands.put("command-add-schedule", new QueueCommand.AddSchedule(REPORT, false));
        commands.put("command-replace-schedule", new QueueCommand.AddSchedule(TICK, true));
        commands.put("command-remove-schedule", new QueueCommand.RemoveSchedule("report"));
        commands.put("command-pause-schedule", new QueueCommand.PauseSchedule("report"));
        commands.put("command-resume-schedule", new QueueCommand.ResumeSchedule("report"));
        commands.putAll(commandsOfSqs());
        commands.putAll(GoldenJobsTest.commands());
        commands.putAll(GoldenGroupsTest.commands());
        commands.put("command-open-outbox", new QueueCommand.OpenOutbox(RELAY, Label.of("shop"), false));
        commands.put(
                "command-change-claims",
                new QueueCommand.ChangeClaims(QueueCommand.ChangeClaims.Change.BECOME_TEMPORARY));
        commands.putAll(GoldenLongJobsTest.commands());
        return commands;
    }

    private static Map<String, QueueCommand> commandsOfSqs() {
        return Map.of(
                "command-sqs-set-queue",
                new SqsCommands.SqsSetQueue(
                        JOBS,
                        "t",
                        true,
                        Map.of("DelaySeconds", "5"),
                        Optional.of(new QueueOptions(3, Optional.of(Label.of("dead")))),
                        Map.of("k", "v"),
                        List.of("old")),
                "command-sqs-clear",
                new SqsCommands.SqsClear(JOBS, "t", false),
                "command-sqs-send",
                new SqsCommands.SqsSend(
                        JOBS,
                        "t",
                        List.of(new SqsCommands.Message(
                                Item.of(42),
                                Attributes.NONE.with("k", "v"),
                                10,
                                -1,
                                Optional.of(Label.of("g")),
                                "d",
                                false))),
                "command-sqs-receive",
                new SqsCommands.SqsReceive(JOBS, "t", 10, 30, "w"),
                "command-sqs-settle",
                new SqsCommands.SqsSettle(JOBS, "t", List.of(new SqsCommands.Change(7, new Lease(3, 1042, 1), -1))),
                "command-sqs-delete",
                new SqsCommands.SqsDelete(
                        JOBS,
                        List.of(new SqsCommands.Handle(7, new Lease(3, 1042, 1), Optional.of(new ItemId(2, 5, 0))))),
                "command-sqs-set-queue-with-arn",
                new SqsCommands.SqsSetQueue(
                        JOBS,
                        "t",
                        false,
                        Map.of(),
                        Optional.of(new QueueOptions(3, Optional.of(Label.of("dead")))),
                        Map.of(),
                        List.of(),
                        "arn:aws:sqs:r:1:dead"),
                "command-sqs-send-large",
                new SqsCommands.SqsSend(
                        JOBS,
                        "t",
                        List.of(new SqsCommands.Message(
                                Item.of(42),
                                Attributes.NONE,
                                10,
                                -1,
                                Optional.empty(),
                                "",
                                false,
                                List.of(new SqsCommands.LargeAttribute("k", "String", Item.of("v")))))),
                "command-sqs-start-move",
                new SqsCommands.SqsStartMove(JOBS, "t", Optional.of(Label.of("next")), 50),
                "command-sqs-cancel-move",
                new SqsCommands.SqsCancelMove(JOBS, 7));
    }

    private static Map<String, QueueCommand> commandsOfLevelThree() {
        List<byte[]> items = List.of(Item.of(42));
        PushOptions all = PushOptions.NONE
                .onceFor(Label.of("k"), 3_600_000)
                .withAttributes(ATTRIBUTES)
                .at(TIME)
                .expiringAfter(60_000);
        return Map.of(
                "command-push-tagged", new QueueCommand.Push(BY_LABEL, items, all),
                "command-push-for-ids",
                        new QueueCommand.PushForIds(
                                new QueueCommand.Push(BY_ID, items, PushOptions.NONE.delayedBy(600_000))),
                "command-take-items",
                        new QueueCommand.TakeItems(new QueueCommand.Take(List.of(BY_ID), 10, 30_000), "h:7"),
                "command-give-back", new QueueCommand.GiveBack(LEASE, QueueCommand.GiveBack.How.RELEASE, 5_000, "boom"),
                "command-delete", new QueueCommand.DeleteItems(BY_LABEL, List.of(ID, RESTORED_ID)),
                "command-retry", new QueueCommand.RetryItems(BY_LABEL, List.of(ID, RESTORED_ID)),
                "command-pause", new QueueCommand.Pause(BY_ID),
                "command-resume", new QueueCommand.Resume(BY_ID),
                "command-forget-key", new QueueCommand.ForgetKey(BY_ID, Label.of("k")),
                "command-configure",
                        new QueueCommand.Configure(
                                BY_ID,
                                Optional.of(new QueueOptions(5, Optional.empty())),
                                Optional.of(true),
                                OptionalLong.of(100),
                                OptionalLong.of(0)));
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
        queries.put("query-describe-all", new Query.DescribeAll(new Query.ListQueues("j*", 0, 100)));
        queries.put("query-describe", new Query.Describe(BY_LABEL));
        queries.put("query-schedules", new Query.ListSchedules("report"));
        queries.put("query-sqs-show", new SqsCommands.SqsDescribe(JOBS));
        queries.put("query-sqs-list", new SqsCommands.SqsList("j", Optional.of(JOBS), 100, Optional.empty(), false));
        ItemFilter filter = ItemFilter.ALL.in(ItemState.DEAD).matching("boom").withId(ID);
        queries.put("query-items", new Query.Items(BY_LABEL, filter, Optional.of(CURSOR), 100, 200));
        queries.putAll(GoldenJobsTest.queries());
        queries.putAll(GoldenGroupsTest.queries());
        queries.put("query-outboxes", new Query.Outboxes(Optional.empty(), 7));
        return queries;
    }

    public static Stream<String> commandNames() {
        return commands().keySet().stream();
    }

    public static Stream<String> queryNames() {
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
        assertGolden("reply-number", -1L, QueueReplies::number, QueueReplies::decodeNumber);
        assertGolden("reply-items", List.of(Item.of(42), Item.of("x")), ItemReplies::items, QueueReplies::decodeItems);
        QueuePage page = new QueuePage(List.of(new QueuePage.QueueSummary(1, JOBS, 2, 3, 9, 6)), 1, true);
        assertGolden("reply-page", page, QueueReplies::page, QueueReplies::decodePage);
        var checkpoint = new OutboxReport.Entry(
                RELAY, 7, 9, OutboxReport.State.PAUSED, 1_000, Optional.of(Label.of("shop")), false);
        assertGolden(
                "reply-outboxes",
                new OutboxReport(
                        new OutboxReport.Owner(5, 3, false, false, OptionalLong.empty()), List.of(checkpoint), false),
                OutboxOps::reply,
                OutboxOps::decodeReport);
        assertGolden("reply-limits", SMALL, QueueReplies::limitsReply, QueueReplies::decodeLimits);
    }

    @Test
    void repliesOfLevelTwoAreTheirGoldenBytes() {
        List<LeasedItem> items =
                List.of(new LeasedItem(LEASE, Item.of(42)), new LeasedItem(new Lease(3, 1043, 2), Item.of("x")));
        assertGolden("reply-leased-items", items, ItemReplies::leasedItems, QueueReplies::decodeLeasedItems);
        List<byte[]> replies = List.of(new byte[0], QueueReplies.number(1));
        assertGolden("reply-transaction", replies, QueueReplies::replies, QueueReplies::decodeReplies);
        QueuePage.QueueSummary summary = new QueuePage.QueueSummary(1, JOBS, 2, 9, 9, 3);
        QueueTraffic traffic = new QueueTraffic(5, OptionalDouble.of(2.5), OptionalDouble.empty());
        QueueDetails details = new QueueDetails(summary, 3, 1, 4, 5_000, QueueOptions.DEFAULT, traffic);
        assertGolden("reply-details", details, QueueReplies::details, QueueReplies::decodeDetails);
        QueueDetails.Page page = new QueueDetails.Page(List.of(details), 1, true);
        assertGolden("reply-details-page", page, QueueReplies::page, QueueReplies::decodeDetailsPage);
    }

    @Test
    void smallRepliesOfLevelThreeAreTheirGoldenBytes() {
        assertGolden(
                "reply-pushed",
                new Pushed(5, List.of(ID, ItemId.parse("3-1043"))),
                pushed -> ItemCodec.pushed(
                        pushed.ready(),
                        pushed.ids().stream().findFirst(),
                        pushed.ids().size()),
                ItemCodec::decodePushed);
        assertGolden(
                "reply-given-back",
                new GivenBack(Optional.of(Label.of("jobs.dead")), 0),
                ItemCodec::givenBack,
                ItemCodec::decodeGivenBack);
        assertGolden(
                "reply-states",
                List.of(Optional.of(ItemState.DEAD), Optional.<ItemState>empty()),
                ItemCodec::states,
                ItemCodec::decodeStates);

        QueueDetails details = new QueueDetails(
                new QueuePage.QueueSummary(1, JOBS, 2, 9, 9, 3),
                3,
                1,
                4,
                5_000,
                QueueOptions.DEFAULT,
                new QueueTraffic(5, OptionalDouble.of(2.5), OptionalDouble.empty()),
                new QueueSettings(true, false, 100, 0, Rate.NONE, 0),
                QueueOutcomes.NONE,
                0,
                0,
                0,
                0);
        assertGolden("reply-description", details, QueueReplies::description, QueueReplies::decodeDescription);
        assertGolden(
                "reply-descriptions",
                new QueueDetails.Page(List.of(details), 1, true),
                QueueReplies::descriptions,
                QueueReplies::decodeDescriptions);
    }

    @Test
    void itemsWithRecordsAreTheirGoldenBytes() {
        Optional<Instant> never = Optional.empty();
        Optional<QueuedItem.Holder> ann =
                Optional.of(new QueuedItem.Holder("ann", "h:7", Optional.of(TIME.plusSeconds(1))));
        QueuedItem leased = new QueuedItem(
                ID,
                JOBS,
                ItemState.LEASED,
                1,
                Optional.of(TIME),
                Optional.of(TIME.plusSeconds(31)),
                never,
                ann,
                Optional.empty(),
                Optional.empty(),
                ATTRIBUTES,
                2,
                Item.of(42),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Checkpoints.NONE,
                false);
        assertGolden(
                "reply-taken",
                List.of(new TakenItem(LEASE, leased, ExpiredLeases.NONE)),
                ItemReplies::taken,
                ItemCodec::decodeTaken);

        QueuedItem.Failure failure = new QueuedItem.Failure("boom", Optional.of(TIME.plusSeconds(2)), ann, JOBS, 20);
        QueuedItem dead = new QueuedItem(
                RESTORED_ID,
                Label.of("jobs.dead"),
                ItemState.DEAD,
                20,
                never,
                never,
                never,
                Optional.empty(),
                Optional.of(failure),
                Optional.empty(),
                Attributes.NONE,
                500,
                Item.of(42),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Checkpoints.NONE,
                false);
        QueuedItem ready = new QueuedItem(
                ItemId.parse("1-8"),
                JOBS,
                ItemState.READY,
                0,
                never,
                never,
                Optional.of(TIME),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Attributes.NONE,
                0,
                new byte[0],
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Checkpoints.NONE,
                false);
        assertGolden(
                "reply-item-page",
                new ItemPage(List.of(dead, ready), Optional.of(CURSOR)),
                ItemReplies::page,
                ItemCodec::decodePage);
    }

    @Test
    void aGroupAndThePaceAreTheirGoldenBytes() {
        QueuedItem grouped = new QueuedItem(
                ID,
                JOBS,
                ItemState.LEASED,
                1,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(Label.of("ann")),
                Attributes.NONE,
                2,
                Item.of(42),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Checkpoints.NONE,
                false);
        assertGolden(
                "reply-taken-group",
                List.of(new TakenItem(LEASE, grouped, ExpiredLeases.NONE)),
                ItemReplies::taken,
                ItemCodec::decodeTaken);
        assertGolden(
                "reply-taken-expired",
                List.of(new TakenItem(LEASE, grouped, new ExpiredLeases(2, true))),
                ItemReplies::taken,
                ItemCodec::decodeTaken);

        QueueDetails paced = new QueueDetails(
                new QueuePage.QueueSummary(1, JOBS, 2, 9, 9, 3),
                3,
                1,
                4,
                5_000,
                QueueOptions.DEFAULT,
                new QueueTraffic(5, OptionalDouble.of(2.5), OptionalDouble.empty()),
                new QueueSettings(false, false, 0, 0, Rate.parse("100/m"), 20),
                QueueOutcomes.NONE,
                0,
                0,
                0,
                0);
        assertGolden("reply-description-pace", paced, QueueReplies::description, QueueReplies::decodeDescription);
    }

    @Test
    void aClientSkipsATagOfALaterVersionAndANodeRejectsIt() {
        byte[] laterTag = {20, 0, 1, 7, 0};
        byte[] reply = Golden.bytes("reply-description");
        byte[] later =
                new WireWriter().raw(reply, 0, reply.length - 1).raw(laterTag).toByteArray();
        assertThat(QueueReplies.decodeDescription(later)).isEqualTo(QueueReplies.decodeDescription(reply));

        byte[] command = Golden.bytes("command-configure");
        byte[] unknown = new WireWriter()
                .raw(command, 0, command.length - 1)
                .raw(laterTag)
                .toByteArray();
        assertThatThrownBy(() -> QueueOps.decodeCommand(unknown))
                .isInstanceOf(WireException.class)
                .hasMessage("tag 20 is unknown; 1 to 14 are allowed");
    }

    @Test
    void schedulesAreTheirGoldenBytes() {
        ScheduleInfo report = new ScheduleInfo(
                REPORT,
                "ann",
                7,
                0,
                List.of(Instant.parse("2027-01-18T08:00:00Z")),
                Optional.of(new ScheduleInfo.Run(TIME, Optional.of(ID), "")),
                false,
                false);
        ScheduleInfo tick = new ScheduleInfo(
                TICK,
                "",
                0,
                1,
                List.of(),
                Optional.of(new ScheduleInfo.Run(TIME, Optional.empty(), "full")),
                false,
                false);
        assertGolden(
                "reply-schedules",
                new ScheduleInfo.Page(List.of(report, tick), true),
                ScheduleCodec::page,
                ScheduleCodec::decodePage);
        ScheduleInfo paused = new ScheduleInfo(TICK, "", 0, 0, List.of(), Optional.empty(), false, true);
        assertGolden(
                "reply-schedules-paused",
                new ScheduleInfo.Page(List.of(paused), false),
                ScheduleCodec::page,
                ScheduleCodec::decodePage);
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

    @Test
    void theSpaceOfANode() {
        NodeSpace space = new NodeSpace(
                new NodeSpace.Use(1, 2, 3),
                new NodeSpace.Use(4, 5, 6),
                new LargestQueues(List.of(new QueueSpace(Label.of("jobs"), 7, 8)), List.of()));
        assertGolden("reply-space", space, SpaceCodec::encode, SpaceCodec::decode);
        assertGolden("reply-disk", new NodeDisk(500_000_000, true), DiskCodec::encode, DiskCodec::decode);
        assertGolden("reply-transport", RaftTransport.GRPC, TransportCodec::encode, TransportCodec::decode);
        NodeClocks clocks = new NodeClocks(Map.of(new NodeId("n1"), 0L, new NodeId("n2"), -3_000L));
        assertGolden("reply-clocks", clocks, ClocksCodec::encode, ClocksCodec::decode);
        assertGolden("reply-backups", new BackupAges(57, OptionalLong.of(3)), BackupAges::encode, BackupAges::decode);
        assertGolden("reply-log-end", new LogEnd(57, 3), LogEndCodec::encode, LogEndCodec::decode);
        var queue = new ConnectedWorker.Queue(Label.of("jobs"), true, 2);
        var worker = new ConnectedWorker("web:7", "ann", "10.0.0.7:5123", 300, List.of(queue));
        assertGolden(
                "reply-workers",
                new WorkerList(List.of(worker), true),
                WorkerListCodec::encode,
                WorkerListCodec::decode);
    }
}
