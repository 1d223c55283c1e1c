package org.ftqueue.edge.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.FreePorts;
import org.ftqueue.Slow;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.Identity;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.JobCommand.RememberedPush;
import org.ftqueue.api.Label;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.edge.AccessTable;
import org.ftqueue.edge.FakeConnection;
import org.ftqueue.edge.GuardedNode;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.OperationName;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.internal.env.Sockets;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.wire.EveryRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every operation, by clients with every set of rights: {@code docs/operating/access.md} says what must come of it. Half of them have a
 * certificate, and half an access key.
 */
@Slow
class BinaryAccessTest {
    private static final Sockets UNUSED = Sockets.forClient(1, "unused");

    /** How requests travel, which have rows of their own, and how they are given up. */
    private static final Set<String> ENVELOPES = Set.of(
            "HELLO", "RELAY", "SUBMIT", "FORWARD", "HOLD", "STALE_READ", "CHECK_AWAIT", "CANCEL_AWAIT", "CANCEL_WATCH");

    private static final EveryRequest CREATE =
            new EveryRequest(Machine.QUEUE, false, QueueOps.encode(new QueueCommand.Create(Label.of("new"))));
    private static final EveryRequest SQS_CREATE = new EveryRequest(
            Machine.QUEUE,
            false,
            QueueOps.encode(new SqsCommands.SqsSetQueue(
                    Label.of("new"), "", true, Map.of(), Optional.empty(), Map.of(), List.of())));

    @TempDir
    private Path directory;

    private final VirtualClock clock = new VirtualClock();
    private final VirtualThread thread = new VirtualThread(clock);
    private GuardedNode node;
    private RequestRouter router;
    private AccessTable table;

    @BeforeEach
    void start() throws IOException {
        node = new GuardedNode(directory).withSchedule().withBatch();
        router = node.router(clock, thread);
        table = AccessTable.of("binary protocol");
    }

    /** One connection. */
    private final class Client {
        private final FakeConnection wire = new FakeConnection(thread);
        private final BinaryConnection connection;

        Client(Rights held) {
            this(
                    held.codes() % 2 == 0 ? caller(held) : Caller.ANONYMOUS,
                    false,
                    held.codes() % 2 == 0 ? "" : GuardedNode.key(held).text());
        }

        /** @param nodeLink what it says; its certificate need not */
        Client(Caller caller, boolean nodeLink, String key) {
            this(caller, nodeLink, key, FrameCodec.VERSION);
        }

        Client(Caller caller, boolean nodeLink, String key, int version) {
            connection = new BinaryConnection(
                    node,
                    router,
                    change -> CompletableFuture.completedFuture(new Outcome.Applied(Position.NONE, new byte[0])),
                    new KeyCheck(node, router),
                    new Relays(UNUSED, node),
                    new LargeFrames(() -> true),
                    new HashSet<>());
            wire.caller = caller;
            connection.opened(wire);
            send(new ClientFrame.Hello(version, nodeLink, Optional.empty(), "test", key));
        }

        /** A watch is refused by its end. This node has applied the login that it names. */
        boolean isRefused(ClientFrame frame) {
            if (!(frame instanceof ClientFrame.Watch)) {
                return send(frame).filter(BinaryAccessTest::isDenied).isPresent();
            }
            return watchEndsWith(Reason.ACCESS_DENIED);
        }

        boolean watchEndsWith(Reason why) {
            connection.received(
                    FakeConnection.Bytes.of(new ClientFrame.Watch(1, new LoginId(1, new Position(1, 0), 7), 0)));
            thread.pass(Duration.ZERO);
            return wire.takeSent().contains(new NodeFrame.LoginEnded(1, why));
        }

        /** The answer, if there is one at once. */
        Optional<Outcome> send(ClientFrame frame) {
            wire.takeSent();
            connection.received(FakeConnection.Bytes.of(frame));
            return wire.takeSent().stream()
                    .filter(NodeFrame.Answer.class::isInstance)
                    .map(answer -> ((NodeFrame.Answer) answer).outcome())
                    .findFirst();
        }
    }

    @Test
    void onlyAnAdminIsRelayedToAnAddressThatNoMemberHas() {
        Client client = new Client(Caller.client("nobody"), false, "");

        assertThat(client.send(new ClientFrame.Relay(1, new HostAndPort("127.0.0.1", FreePorts.take()))))
                .hasValueSatisfying(outcome -> assertThat(isDenied(outcome)).isTrue());
    }

    @Test
    void aRefusedWatchOfVersionOneEndsWithAReasonOfThatVersion() {
        Client client = new Client(Caller.client("nobody"), false, "", FrameCodec.FIRST_VERSION);

        assertThat(client.watchEndsWith(Reason.UNSUPPORTED_VERSION)).isTrue();
    }

    /** A way for an envelope of this client. */
    private interface Way {
        Outcome send(Envelope envelope);
    }

    private Way submitting(Rights held) {
        Client client = new Client(held);
        return envelope -> client.send(new ClientFrame.Submit(1, envelope)).orElseThrow();
    }

    private Way forwarded(Caller caller, Caller by) {
        Optional<Identity> identity =
                caller.name().isEmpty() ? Optional.empty() : Optional.of(Identity.client(caller.name()));
        Client client = new Client(by, true, "");
        return envelope ->
                client.send(new ClientFrame.Forward(1, envelope.by(identity))).orElseThrow();
    }

    private static Caller caller(Rights rights) {
        return rights.isEmpty() ? Caller.PLAIN : Caller.client(GuardedNode.named(rights));
    }

    private static String operation(EveryRequest request) {
        return OperationName.of(Envelope.read(request.machine(), request.bytes()));
    }

    private static boolean isDenied(Outcome outcome) {
        return outcome instanceof Outcome.Rejected refusal && refusal.reason() == Reason.ACCESS_DENIED;
    }

    private static Outcome send(EveryRequest request, Way way) {
        if (request.isQuery()) {
            return way.send(Envelope.read(request.machine(), request.bytes()));
        }
        SessionId session = new SessionId(((Outcome.Applied) way.send(Envelope.open())).position());
        return way.send(Envelope.command(request.machine(), new RequestId(session, 1), 0, request.bytes()));
    }

    @Test
    void commandsAndQueriesNeedWhatTheTableSays() throws IOException {
        for (EveryRequest each : EveryRequest.all()) {
            String operation = operation(each);
            // The queue of the sample exists, and the row is about one that does not.
            EveryRequest request =
                    Map.of("create", CREATE, "sqs-set-queue", SQS_CREATE).getOrDefault(operation, each);
            for (Rights held : GuardedNode.everyRights()) {
                Caller caller = caller(held);
                boolean allowed = allows(request, held);
                node.beginAgain();
                assertThat(isDenied(send(request, submitting(held))))
                        .as("%s by a client with '%s'", operation, held)
                        .isEqualTo(!allowed);
                node.beginAgain();
                assertThat(isDenied(send(request, forwarded(caller, Caller.node("n2")))))
                        .as("%s by a client of n2 with '%s'", operation, held)
                        .isEqualTo(!allowed);
                if (request.isQuery()) {
                    ClientFrame stale = new ClientFrame.StaleRead(1, request.machine(), request.bytes());
                    assertThat(isDenied(new Client(held).send(stale).orElseThrow()))
                            .as("stale %s by a client with '%s'", operation, held)
                            .isEqualTo(!allowed);
                }
            }
        }
    }

    private boolean allows(EveryRequest request, Rights held) {
        String operation = operation(request);
        if (operation.equals("transaction")) {
            QueueCommand.Transaction parts = (QueueCommand.Transaction) QueueOps.decodeCommand(request.bytes());
            return parts.operations().stream()
                    .map(part -> new EveryRequest(Machine.QUEUE, false, QueueOps.encode(part)))
                    .allMatch(part -> allows(part, held));
        } else if (operation.equals("if-unchanged")) {
            var guarded = (JobCommand.IfUnchanged) QueueOps.decodeCommand(request.bytes());
            return allows(new EveryRequest(Machine.QUEUE, false, QueueOps.encode(guarded.command())), held);
        } else if (operation.equals("configure")
                && QueueOps.decodeCommand(request.bytes()) instanceof QueueCommand.Configure change) {
            boolean redirects = change.singleOptions().deadLetters().isPresent();
            return table.needs(redirects ? "set-options" : operation).allows(held)
                    && (!change.dropExpired().orElse(false) || held.allow(Right.MANAGE));
        } else if (operation.equals("push") && QueueOps.decodeCommand(request.bytes()) instanceof RememberedPush) {
            return table.needs("push").allows(held) && table.needs("take").allows(held);
        }
        return table.needs(request.machine() == Machine.CHAT ? "all that begin with `chat-`" : operation)
                .allows(held);
    }

    @Test
    void framesNeedWhatTheTableSays() throws IOException {
        for (ClientFrame frame : EveryRequest.frames()) {
            String name = EveryRequest.name(frame);
            if (ENVELOPES.contains(name)) {
                continue;
            }
            for (Rights held : GuardedNode.everyRights()) {
                node.beginAgain();
                boolean denied = new Client(held).isRefused(frame);
                assertThat(denied)
                        .as("%s by a client with '%s'", name, held)
                        .isEqualTo(!table.needs(name).allows(held));
            }
        }
    }

    @Test
    void sessionsAndDigestsNeedWhatTheTableSays() throws IOException {
        for (Rights held : GuardedNode.everyRights()) {
            node.beginAgain();
            Way way = submitting(held);
            Outcome opened = way.send(Envelope.open());
            SessionId session = new SessionId(((Outcome.Applied) opened).position());
            assertThat(way.send(Envelope.keepAlive(session))).isInstanceOf(Outcome.Applied.class);
            assertThat(way.send(Envelope.close(session))).isInstanceOf(Outcome.Applied.class);
            assertThat(isDenied(way.send(Envelope.digest())))
                    .isEqualTo(!table.needs("digest").allows(held));
        }
    }

    /** Nothing stands in the table that is not there. */
    @Test
    void everyRowIsAboutSomething() {
        Set<String> known = new TreeSet<>(
                Set.of("session-open", "session-keep-alive", "session-close", "digest", "all that begin with `chat-`"));
        EveryRequest.all().forEach(each -> known.add(operation(each)));
        EveryRequest.frames().forEach(frame -> known.add(EveryRequest.name(frame)));
        assertThat(known).containsAll(table.operations());
    }

    /** Whoever reaches its port for nodes is taken for one. */
    @Test
    void aNodeThatTalksWithoutCertificatesEnablesNothing() {
        EveryRequest enable = new EveryRequest(Machine.ACCESS, false, AccessCodec.encode(new AccessCommand.Enable()));
        Way admin = submitting(Rights.ALL);
        assertThat(send(enable, admin)).isInstanceOf(Outcome.Applied.class);
        node.takesPlainConnections = true;
        assertThat(send(enable, admin).toString())
                .contains("before you enable access control, set 'tls.certificate' and 'tls.mode: required'");
    }

    /** In the mode that takes connections without TLS, anybody can say that it is a node. */
    @Test
    void onlyANodeWithACertificateSpeaksForOthers() throws IOException {
        Caller admin = caller(Rights.ALL);
        assertThat(isDenied(forwarded(admin, Caller.PLAIN).send(Envelope.digest())))
                .isTrue();
        assertThat(isDenied(forwarded(admin, Caller.node("n2")).send(Envelope.digest())))
                .isFalse();
    }
}
