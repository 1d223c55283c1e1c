package org.ftqueue.it;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.CallDigest;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.GroupCommand.MoveGroup;
import org.ftqueue.api.GroupCommand.PauseGroup;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupCommand.ResumeGroup;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.Cancel;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.JobCommand.IfUnchanged;
import org.ftqueue.api.JobCommand.RememberedPush;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.JobCommand.RetryFromStart;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NamePattern;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.PasswordRecipe;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Seen;
import org.ftqueue.api.SeenJob;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.StoredPassword;
import org.ftqueue.api.Timetable;
import org.ftqueue.api.UserKey;
import org.ftqueue.api.UserName;
import org.ftqueue.internal.cluster.ClusterChange;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.queue.QueueOps;

/** Every frame, command and query of the binary server, in the name of a session and a login that do not exist. */
final class BinaryMessages {
    static final ClientFrame HELLO = new ClientFrame.Hello(FrameCodec.VERSION, false, Optional.empty(), "hostile");

    private static final SessionId NO_SESSION = new SessionId(new Position(987_654_321, 0));
    private static final LoginId NO_LOGIN = new LoginId(1, new Position(5, 0), 9);
    private static final QueueRef NO_QUEUE = QueueRef.of(Label.of("no such queue"));
    private static final Label NO_BATCH = Label.of("no such batch");
    private static final Lease NO_LEASE = new Lease(987_654, 3, 1);
    private static final UserName NAME = UserName.parse("somebody");
    private static final UserKey KEY = NAME.key();
    private static final byte[] HASH = new byte[StoredPassword.HASH_BYTES];
    private static final PasswordRecipe RECIPE = new PasswordRecipe(1_000, new byte[16]);

    private static final Member NOBODY = new Member(
            new NodeId("n9"), 1, new Endpoints("h:1", "h:2", Optional.empty(), Optional.empty(), Optional.empty()));

    private BinaryMessages() {}

    static List<QueueCommand> queueCommands() {
        return List.of(
                new QueueCommand.Create(Label.of("no such queue")),
                new QueueCommand.Destroy(NO_QUEUE, true),
                new QueueCommand.Push(QueueRef.of(987_654), List.of(Item.of("one"), Item.of(2))),
                new QueueCommand.Pop(NO_QUEUE, 3, true),
                new QueueCommand.Purge(QueueRef.of(987_654)),
                new QueueCommand.Move(NO_QUEUE, QueueRef.of(987_654), 3),
                new QueueCommand.Push(NO_QUEUE, List.of(Item.of(3)), PushOptions.NONE.onceFor(Label.of("k"), 9)),
                new QueueCommand.Take(List.of(NO_QUEUE, QueueRef.of(987_654)), 3, 30_000),
                new QueueCommand.Acknowledge(NO_LEASE),
                new QueueCommand.Release(NO_LEASE, 5),
                new QueueCommand.Extend(NO_LEASE, 5),
                new QueueCommand.Reject(NO_LEASE),
                new QueueCommand.Transaction(
                        List.of(new QueueCommand.Acknowledge(NO_LEASE), new QueueCommand.Pop(NO_QUEUE, 3, true))),
                new QueueCommand.SetOptions(NO_QUEUE, QueueOptions.DEFAULT),
                new QueueCommand.Push(
                        NO_QUEUE,
                        List.of(Item.of(4)),
                        PushOptions.NONE.withAttribute("a", "b").expiringAfter(9)),
                new QueueCommand.PushForIds(new QueueCommand.Push(NO_QUEUE, List.of(Item.of(5)))),
                new QueueCommand.TakeItems(new QueueCommand.Take(List.of(NO_QUEUE), 3, 30_000), "nobody"),
                new QueueCommand.TakeItems(new QueueCommand.Take(List.of(NO_QUEUE), 3, 30_000), "nobody", 2),
                new QueueCommand.GiveBack(NO_LEASE, QueueCommand.GiveBack.How.RELEASE, 5, "why"),
                new QueueCommand.DeleteItems(NO_QUEUE, List.of(ItemId.parse("9-3"))),
                new QueueCommand.RetryItems(NO_QUEUE, List.of(ItemId.parse("9-3"))),
                new QueueCommand.Pause(NO_QUEUE),
                new QueueCommand.Resume(NO_QUEUE),
                new QueueCommand.SkipLost(NO_QUEUE),
                new QueueCommand.ForgetKey(NO_QUEUE, Label.of("k")),
                new QueueCommand.AddSchedule(
                        new ScheduleDefinition(
                                "s", Timetable.cron("0 9 1 1 *", "UTC"), Label.of("no such queue"), new byte[1]),
                        false),
                new QueueCommand.RemoveSchedule("s"),
                new QueueCommand.PauseSchedule("s"),
                new QueueCommand.ResumeSchedule("s"),
                new QueueCommand.AcknowledgeWith(NO_LEASE, Item.of("result")),
                new QueueCommand.AcknowledgeUnkept(NO_LEASE),
                new QueueCommand.AcknowledgeUnkept(NO_LEASE, true),
                new QueueCommand.AcknowledgeAndKeep(NO_LEASE, Optional.of(Item.of("result"))),
                new QueueCommand.GiveBack(NO_LEASE, QueueCommand.GiveBack.How.RELEASE, 5, "later", true),
                new RememberedPush(
                        NO_LEASE, new CallDigest(1, 2), new QueueCommand.Push(NO_QUEUE, List.of(Item.of(6)))),
                new QueueCommand.Push(
                        NO_QUEUE,
                        List.of(Item.of(6)),
                        PushOptions.NONE.replacing(Label.of("k")).inBatch(NO_BATCH)),
                new QueueCommand.OpenBatch(
                        new BatchDefinition(Label.of("b"), Label.of("no such queue"), new byte[1]).inBatch(NO_BATCH)),
                new QueueCommand.CloseBatch(NO_BATCH),
                new SendOnce(7, 1, false),
                new QueueCommand.CloseBatchAlways(NO_BATCH),
                new QueueCommand.RemoveBatch(NO_BATCH),
                new QueueCommand.SetGroup(
                        NO_QUEUE,
                        Label.of("g"),
                        GroupOverrides.NONE.withMaxLeased(2).withPriority(1)),
                new QueueCommand.UnsetGroup(NO_QUEUE, Label.of("g")),
                new PauseGroup(NO_QUEUE, Label.of("g")),
                new ResumeGroup(NO_QUEUE, Label.of("g")),
                new PurgeGroup(NO_QUEUE, Label.of("g"), 7),
                new MoveGroup(NO_QUEUE, Label.of("g"), NO_QUEUE, 3, 7),
                new Checkpoint(new Lease(Integer.MAX_VALUE, 7, 1), "row", "[7]"),
                new Cancel(NO_QUEUE, List.of(new ItemId(1, 7, 0))),
                new RetryFromStart(NO_QUEUE, List.of(new ItemId(1, 7, 0))),
                new IfUnchanged(new Seen.Queue(1, 7), new PurgeGroup(NO_QUEUE, Label.of("g"), 7)),
                new Repair(
                        NO_QUEUE,
                        Repair.Action.RETRY,
                        List.of(new Repair.Target(SeenJob.parse("1-7@5/6"), new byte[3]))),
                new SqsCommands.SqsSetQueue(
                        Label.of("no such queue"),
                        "t",
                        false,
                        Map.of("DelaySeconds", "5"),
                        Optional.of(new QueueOptions(3, Optional.of(Label.of("dead")))),
                        Map.of("k", "v"),
                        List.of("old")),
                new SqsCommands.SqsClear(Label.of("no such queue"), "t", false),
                new SqsCommands.SqsSend(
                        Label.of("no such queue"),
                        "t",
                        List.of(new SqsCommands.Message(
                                Item.of(42),
                                Attributes.NONE.with("k", "v"),
                                10,
                                -1,
                                Optional.of(Label.of("g")),
                                "d",
                                false))),
                new SqsCommands.SqsReceive(Label.of("no such queue"), "t", 10, 30, "w"),
                new SqsCommands.SqsSettle(
                        Label.of("no such queue"), "t", List.of(new SqsCommands.Change(7, new Lease(3, 1042, 1), -1))),
                new SqsCommands.SqsDelete(
                        Label.of("no such queue"),
                        List.of(new SqsCommands.Handle(7, new Lease(3, 1042, 1), Optional.of(new ItemId(2, 5, 0))))),
                new SqsCommands.SqsSetQueue(
                        Label.of("no such queue"),
                        "t",
                        false,
                        Map.of(),
                        Optional.of(new QueueOptions(3, Optional.of(Label.of("dead")))),
                        Map.of(),
                        List.of(),
                        "arn:aws:sqs:r:1:dead"),
                new SqsCommands.SqsSend(
                        Label.of("no such queue"),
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
                new SqsCommands.SqsStartMove(Label.of("no such queue"), "t", Optional.of(Label.of("next")), 50),
                new SqsCommands.SqsCancelMove(Label.of("no such queue"), 7),
                new SqsCommands.PushJobs(
                        Label.of("no such queue"),
                        "t",
                        List.of(new QueueCommand.Push(QueueRef.of(Label.of("no such queue")), List.of(Item.of(42)))),
                        0),
                new QueueCommand.Configure(
                        NO_QUEUE, Optional.empty(), Optional.of(true), OptionalLong.of(7), OptionalLong.empty()),
                new QueueCommand.OpenOutbox(Label.of("ftq.outbox.0123456789abcdef"), Label.of("shop"), false),
                new QueueCommand.ChangeClaims(QueueCommand.ChangeClaims.Change.ADOPT_RESTORED),
                new QueueCommand.ChangeLimits(OptionalInt.of(10), OptionalLong.empty(), OptionalLong.of(1_000)),
                new QueueCommand.SetLimits(new QueueLimits(10, 100, 1_000)));
    }

    static List<QueueCommand.Query> queueQueries() {
        return List.of(
                new QueueCommand.Query.Id(Label.of("no such queue")),
                new QueueCommand.Query.Top(NO_QUEUE, true),
                new QueueCommand.Query.Size(QueueRef.of(987_654)),
                new QueueCommand.Query.ListQueues("no*", 0, 7),
                new QueueCommand.Query.ListDetails(new QueueCommand.Query.ListQueues("no*", 0, 7)),
                new QueueCommand.Query.Details(NO_QUEUE),
                new QueueCommand.Query.DescribeAll(new QueueCommand.Query.ListQueues("no*", 0, 7)),
                new QueueCommand.Query.Describe(NO_QUEUE),
                new QueueCommand.Query.Items(NO_QUEUE, ItemFilter.ALL.matching("x"), Optional.empty(), 7, 100),
                new QueueCommand.Query.ListSchedules("s"),
                new QueueCommand.Query.Status(NO_QUEUE, ItemId.parse("9-3")),
                new QueueCommand.Query.ShowBatch(NO_BATCH),
                new QueueCommand.Query.Sent(List.of(7L)),
                new QueueCommand.Query.Outboxes(Optional.of(Label.of("ftq.outbox.0123456789abcdef")), 0),
                new QueueCommand.Query.HoldOfGroup(NO_QUEUE, Label.of("g")),
                new QueueCommand.Query.ListGroups(NO_QUEUE, 7, Optional.empty()),
                new QueueCommand.Query.ListBatches(Optional.of(NO_BATCH)),
                new SqsCommands.SqsDescribe(Label.of("no such queue")),
                new SqsCommands.SqsList("j", Optional.empty(), 7, Optional.empty(), false),
                new QueueCommand.Query.Limits());
    }

    static List<ChatCommand> chatCommands() {
        return List.of(
                new ChatCommand.CreateAccount(NAME, Optional.of(new StoredPassword(RECIPE, HASH))),
                new ChatCommand.LogIn(1, 2, Optional.of(HASH)),
                new ChatCommand.LogOut(NO_LOGIN),
                new ChatCommand.DeleteAccount(NO_LOGIN, true),
                new ChatCommand.Send(NO_LOGIN, KEY, "hello"),
                new ChatCommand.Acknowledge(NO_LOGIN, 3),
                new ChatCommand.Renew(NO_LOGIN));
    }

    static List<ChatCommand.Query> chatQueries() {
        return List.of(
                new ChatCommand.Query.Account(KEY),
                new ChatCommand.Query.ListAccounts(
                        new NamePattern(NamePattern.Syntax.REGULAR_EXPRESSION, "x.*"), Optional.of(KEY), 7),
                new ChatCommand.Query.Inbox(NO_LOGIN, 3, 7));
    }

    static List<AccessCommand> accessCommands() {
        AccessGrant grant = new AccessGrant("nobody", Rights.of(Right.READ), "no*");
        return List.of(
                new AccessCommand.Enable(),
                new AccessCommand.Disable(),
                new AccessCommand.Grant(grant),
                new AccessCommand.Revoke("nobody", Rights.ALL, Optional.of("no*")),
                new AccessCommand.AddKey("00000000", "nobody", "00".repeat(32), 0, 1),
                new AccessCommand.GrantChat("nobody"),
                new AccessCommand.RevokeChat("nobody"),
                new AccessCommand.SetChatMode(ChatRules.Mode.ON),
                new AccessCommand.RevokeKey("00000000"),
                new AccessCommand.RevokeCertificate(new RevokedCertificate("0", "nobody")),
                new AccessCommand.ReinstateCertificate("0"),
                new AccessCommand.CloseSessions(List.of(SessionId.parse("987654321-0")), Long.MAX_VALUE));
    }

    static List<AccessCommand.Query> accessQueries() {
        return List.of(
                new AccessCommand.Query.Show(),
                new AccessCommand.Query.ShowAll(),
                new AccessCommand.Query.Keys(),
                new AccessCommand.Query.Chat(),
                new AccessCommand.Query.RevokedCertificates(),
                new AccessCommand.Query.Sessions(SessionId.NONE, 1));
    }

    static List<ClientFrame> frames() {
        Stream<Envelope> commands = Stream.concat(
                queueCommands().stream().map(command -> command(Machine.QUEUE, QueueOps.encode(command))),
                chatCommands().stream().map(command -> command(Machine.CHAT, ChatCodec.encode(command))));
        Stream<Envelope> reads = Stream.concat(
                queueQueries().stream().map(query -> Envelope.read(Machine.QUEUE, QueueOps.encode(query))),
                chatQueries().stream().map(query -> Envelope.read(Machine.CHAT, ChatCodec.encode(query))));
        Stream<Envelope> access = Stream.concat(
                accessCommands().stream().map(command -> command(Machine.ACCESS, AccessCodec.encode(command))),
                accessQueries().stream().map(query -> Envelope.read(Machine.ACCESS, AccessCodec.encode(query))));
        Stream<ClientFrame> submits = Stream.concat(
                        Stream.of(
                                Envelope.open(),
                                Envelope.close(NO_SESSION),
                                Envelope.keepAlive(NO_SESSION),
                                Envelope.digest()),
                        Stream.concat(access, Stream.concat(commands, reads)))
                .map(envelope -> new ClientFrame.Submit(1, envelope));
        return Stream.concat(submits, otherFrames()).toList();
    }

    private static Stream<ClientFrame> otherFrames() {
        byte[] size = QueueOps.encode(new QueueCommand.Query.Size(NO_QUEUE));
        Envelope purge = command(Machine.QUEUE, QueueOps.encode(new QueueCommand.Purge(NO_QUEUE)));
        return Stream.of(
                new ClientFrame.Hello(FrameCodec.VERSION, true, Optional.of(new UUID(1, 2)), "hostile"),
                new ClientFrame.Forward(1, purge),
                new ClientFrame.Forward(1, purge.by(Optional.of(Identity.client("nobody")))),
                new ClientFrame.StaleRead(1, Machine.QUEUE, size),
                new ClientFrame.Await(1, 2, 3, NO_QUEUE),
                new ClientFrame.AwaitEnd(1, QueueOps.encode(new QueueCommand.Query.ShowBatch(NO_BATCH))),
                new ClientFrame.CheckAwait(1),
                new ClientFrame.Hold(2, List.of(1L), purge),
                new ClientFrame.Submit(1, purge, true),
                new ClientFrame.WantDetails(),
                new ClientFrame.CancelAwait(1),
                new ClientFrame.Watch(1, NO_LOGIN, 0),
                new ClientFrame.CancelWatch(1),
                new ClientFrame.AskStatus(1),
                new ClientFrame.AskStatus(1, true),
                new ClientFrame.AskMembers(1),
                new ClientFrame.AskSpace(1),
                new ClientFrame.AskDisk(1),
                new ClientFrame.AskTransport(1),
                new ClientFrame.AskClocks(1),
                new ClientFrame.AskLogEnd(1),
                new ClientFrame.AskBackups(1),
                new ClientFrame.AskWorkers(1, Optional.empty()),
                // None of them changes anything: the cluster of the test has no such members, and is not drained.
                new ClientFrame.Change(1, new ClusterChange.Members(List.of("n9"), List.of(NOBODY), true)),
                new ClientFrame.Change(1, new ClusterChange.HandOver(Optional.of(NOBODY.id()))),
                new ClientFrame.Change(1, new ClusterChange.Drain(NOBODY.id(), false)),
                new ClientFrame.Change(1, new ClusterChange.Upgrade()),
                new ClientFrame.AskDigest(1, 9),
                new ClientFrame.AskCopy(1, 9),
                new ClientFrame.ReadCopy(1, 9),
                new ClientFrame.Relay(1, new HostAndPort("127.0.0.1", 1)));
    }

    private static Envelope command(Machine machine, byte[] command) {
        return Envelope.command(machine, new RequestId(NO_SESSION, 1), 0, command);
    }
}
