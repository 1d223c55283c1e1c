package org.ftqueue.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.internal.wire.Golden.assertGolden;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.Identity;
import org.ftqueue.api.InboxPage;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.ClusterChange;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.junit.jupiter.api.Test;

/** Every frame of the protocol is exactly the bytes of its golden file, in both directions. */
public class GoldenFramesTest {
    public static final UUID CLUSTER = UUID.fromString("00112233-4455-6677-8899-aabbccddeeff");
    private static final NodeId N1 = new NodeId("n1");
    private static final SessionId SESSION = new SessionId(new Position(5, 0));
    private static final QueueRef QUEUE = QueueRef.of(1);
    private static final byte[] SIZE = QueueOps.encode(new QueueCommand.Query.Size(QueueRef.of(Label.of("jobs"))));
    private static final byte[] NOTHING = new byte[0];

    public static Map<String, ClientFrame> clientFrames() {
        Map<String, ClientFrame> frames = new TreeMap<>();
        frames.put("hello", new ClientFrame.Hello(1, false, Optional.empty(), "doc"));
        frames.put("hello-node-link", new ClientFrame.Hello(1, true, Optional.of(CLUSTER), "node n2"));
        frames.put(
                "hello-key",
                new ClientFrame.Hello(
                        2,
                        false,
                        Optional.empty(),
                        "doc",
                        "ftqkey_1a2b3c4d_" + "00112233445566778899aabbccddeeff".repeat(2)));
        frames.put("submit-open", new ClientFrame.Submit(1, Envelope.open()));
        frames.put("submit-create", submit(2, 1, 0, new QueueCommand.Create(Label.of("jobs"))));
        frames.put("submit-push", submit(3, 2, 1, push42()));
        frames.put("submit-pop", submit(4, 3, 2, new QueueCommand.Pop(QUEUE, 1, false)));
        QueueCommand ack = new QueueCommand.Acknowledge(new Lease(3, 1042, 1));
        frames.put("submit-lazy", new ClientFrame.Submit(4, submit(4, 3, 2, ack).envelope(), true));
        frames.put("submit-close", new ClientFrame.Submit(5, Envelope.close(SESSION)));
        frames.put("submit-read", new ClientFrame.Submit(6, Envelope.read(Machine.QUEUE, SIZE)));
        frames.put("submit-log-in", new ClientFrame.Submit(3, logIn()));
        frames.put("submit-keep-alive", new ClientFrame.Submit(6, Envelope.keepAlive(SESSION)));
        frames.put("submit-digest", new ClientFrame.Submit(6, Envelope.digest()));
        frames.put("stale-read", new ClientFrame.StaleRead(6, Machine.QUEUE, SIZE));
        frames.put("await", new ClientFrame.Await(8, 10, 0, QUEUE));
        frames.put(
                "await-end",
                new ClientFrame.AwaitEnd(
                        8, QueueOps.encode(new QueueCommand.Query.Status(QUEUE, ItemId.parse("1-5")))));
        frames.put("cancel-await", new ClientFrame.CancelAwait(8));
        frames.put("check-await", new ClientFrame.CheckAwait(8));
        QueueCommand take = new QueueCommand.TakeItems(new QueueCommand.Take(List.of(QUEUE), 10, 30_000), "h:7");
        frames.put(
                "hold",
                new ClientFrame.Hold(9, List.of(8L), submit(9, 3, 2, take).envelope()));
        frames.put("want-details", new ClientFrame.WantDetails());
        frames.put("ask-status", new ClientFrame.AskStatus(9));
        frames.put("ask-status-sqs", new ClientFrame.AskStatus(9, true));
        frames.put("ask-members", new ClientFrame.AskMembers(9));
        frames.put("ask-space", new ClientFrame.AskSpace(9));
        frames.put("ask-disk", new ClientFrame.AskDisk(9));
        frames.put("ask-transport", new ClientFrame.AskTransport(9));
        frames.put("ask-clocks", new ClientFrame.AskClocks(9));
        frames.put("ask-backups", new ClientFrame.AskBackups(9));
        frames.put("ask-log-end", new ClientFrame.AskLogEnd(9));
        frames.put("ask-workers", new ClientFrame.AskWorkers(9, Optional.of(Label.of("jobs"))));
        frames.put("change-members", new ClientFrame.Change(9, replacement()));
        frames.put(
                "change-leader", new ClientFrame.Change(9, new ClusterChange.HandOver(Optional.of(new NodeId("n2")))));
        frames.put("change-drain", new ClientFrame.Change(9, new ClusterChange.Drain(new NodeId("n2"), true)));
        frames.put("change-level", new ClientFrame.Change(9, new ClusterChange.Upgrade()));
        frames.put("ask-digest", new ClientFrame.AskDigest(9, 9));
        frames.put("ask-copy", new ClientFrame.AskCopy(11, 303));
        frames.put("read-copy", new ClientFrame.ReadCopy(12, 262_144));
        frames.put("relay", new ClientFrame.Relay(13, new HostAndPort("n2", 7201)));
        frames.put("watch", new ClientFrame.Watch(10, GoldenChatTest.LOGIN, 3));
        frames.put("cancel-watch", new ClientFrame.CancelWatch(10));
        return frames;
    }

    private static ClusterChange replacement() {
        return new ClusterChange.Members(
                List.of("n1", "n2", "n4.7"), List.of(member(1, 1), member(3, 5), member(4, 7)), false);
    }

    static Member member(int number, int incarnation) {
        return new Member(
                new NodeId("n" + number),
                incarnation,
                new Endpoints(
                        "h:710" + number, "h:720" + number, Optional.empty(), Optional.empty(), Optional.empty()));
    }

    public static Map<String, NodeFrame> nodeFrames() {
        Map<String, NodeFrame> frames = new TreeMap<>();
        frames.put("welcome", new NodeFrame.Welcome(1, N1, Optional.of(CLUSTER), "demo", NodeLevels.FIRST));
        frames.put(
                "welcome-levels",
                new NodeFrame.Welcome(
                        2, N1, Optional.of(CLUSTER), "demo", new NodeLevels(Level.FIRST, new Level(2, "0.2.0"))));
        frames.put("leader", new NodeFrame.Leader(2, Optional.of(N1), "127.0.0.1:7201"));
        frames.put("leader-none", new NodeFrame.Leader(3, Optional.empty(), ""));
        frames.put("answer-opened", applied(1, 5, NOTHING));
        frames.put("answer-created", applied(2, 6, QueueReplies.number(1)));
        frames.put("answer-pushed", applied(3, 7, QueueReplies.number(1)));
        frames.put("answer-popped", applied(4, 8, ItemReplies.items(List.of(Item.of(42)))));
        frames.put("answer-closed", applied(5, 9, NOTHING));
        frames.put(
                "answer-rejected",
                new NodeFrame.Answer(
                        6, Outcome.rejected(new Position(10, 0), Reason.QUEUE_EMPTY, "queue 'jobs' is empty")));
        frames.put("answer-turned-away", new NodeFrame.Answer(6, Outcome.rejected(Reason.NO_LEADER, "electing")));
        frames.put("answer-unknown", new NodeFrame.Answer(6, new Outcome.Unknown("link broke")));
        frames.put("ready", new NodeFrame.Ready(8, 3));
        frames.put("message", new NodeFrame.Message(10, new InboxPage.Message(4, 2, "Bob", false, 0, "hi")));
        frames.put("login-ended", new NodeFrame.LoginEnded(10, Reason.FENCED));
        frames.put("goodbye", new NodeFrame.Goodbye(Reason.STOPPING, "node n1 is stopping"));
        return frames;
    }

    public static Stream<String> clientFrameNames() {
        return clientFrames().keySet().stream();
    }

    public static Stream<String> nodeFrameNames() {
        return nodeFrames().keySet().stream();
    }

    @Test
    void framesAreTheirGoldenBytes() {
        clientFrames().forEach(GoldenFramesTest::assertFrame);
        nodeFrames().forEach(GoldenFramesTest::assertFrame);
    }

    private static void assertFrame(String name, ClientFrame frame) {
        assertGolden(
                name,
                frame,
                each -> written(out -> FrameCodec.encode(out, each)),
                bytes -> FrameCodec.decodeClient(body(bytes)));
    }

    private static void assertFrame(String name, NodeFrame frame) {
        assertGolden(
                name,
                frame,
                each -> written(out -> FrameCodec.encode(out, each)),
                bytes -> FrameCodec.decodeNode(body(bytes)));
    }

    private static byte[] written(Consumer<WireWriter> write) {
        WireWriter out = new WireWriter();
        write.accept(out);
        return out.toByteArray();
    }

    @Test
    void aForwardedRequestCarriesTheFingerprintOfTheFirstNode() {
        ClientFrame.Submit push = submit(7, 2, 1, push42());
        assertFrame("forward-push", new ClientFrame.Forward(7, push.envelope()));

        byte[] otherFingerprint = body(Golden.bytes("forward-push")).rest();
        otherFingerprint[9] ^= 1;
        ClientFrame.Forward read = (ClientFrame.Forward) FrameCodec.decodeClient(new WireReader(otherFingerprint));
        assertThat(read.envelope().fingerprint())
                .isEqualTo(push.envelope().fingerprint() ^ 1L << 56)
                .isNotEqualTo(Envelope.fingerprintOf(push.envelope().command()));
    }

    @Test
    void aForwardedRequestNamesItsCaller() {
        Envelope push = submit(7, 2, 1, push42()).envelope();
        assertFrame("forward-named", new ClientFrame.Forward(7, push.by(Optional.of(Identity.client("billing")))));
        Identity withKey = Identity.withKey("billing", "1a2b3c4d");
        assertFrame("forward-key", new ClientFrame.Forward(7, push.by(Optional.of(withKey))));
    }

    /** It would be somebody else in the log. */
    @Test
    void aClientCannotNameACaller() {
        byte[] submit = body(Golden.bytes("submit-push")).rest();
        submit[9] |= (byte) 0x80;
        assertThatThrownBy(() -> FrameCodec.decodeClient(new WireReader(submit)))
                .isInstanceOf(WireException.class)
                .hasMessage("kind 131 does not exist");
    }

    /** Type and body of the one frame in these bytes, its CRC32C checked. */
    public static WireReader body(byte[] frame) {
        List<WireReader> bodies = new ArrayList<>();
        FrameAssemblerTest.holding(frame).drain(body -> bodies.add(new WireReader(body.rest())));
        assertThat(bodies).hasSize(1);
        return bodies.get(0);
    }

    public static QueueCommand push42() {
        return new QueueCommand.Push(QUEUE, List.of(Item.of(42)));
    }

    private static Envelope logIn() {
        byte[] command = ChatCodec.encode(GoldenChatTest.LOG_IN);
        return Envelope.command(Machine.CHAT, new RequestId(SESSION, 2), 1, command);
    }

    private static ClientFrame.Submit submit(long correlation, long number, long through, QueueCommand command) {
        return new ClientFrame.Submit(
                correlation,
                Envelope.command(Machine.QUEUE, new RequestId(SESSION, number), through, QueueOps.encode(command)));
    }

    private static NodeFrame.Answer applied(long correlation, long index, byte[] reply) {
        return new NodeFrame.Answer(correlation, new Outcome.Applied(new Position(index, 0), reply));
    }
}
