package org.ftqueue.edge.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.edge.FakeConnection;
import org.ftqueue.edge.FakeConnection.Bytes;
import org.ftqueue.edge.FakeNode;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.LargeAnswers;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.internal.env.OutputBudget;
import org.ftqueue.internal.env.Sockets;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.Recipient;
import org.junit.jupiter.api.Test;

/** How long a connection waits for its hello, what it holds meanwhile, and what it says to those who do not belong here. */
class BinaryConnectionTest {
    private static final Sockets UNUSED = Sockets.forClient(1, "unused");

    private final VirtualClock clock = new VirtualClock();
    private final VirtualThread thread = new VirtualThread(clock);
    private final FakeConnection wire = new FakeConnection(thread);
    private final FakeNode node = new FakeNode();
    private final BinaryConnection connection = connection();

    private BinaryConnection connection() {

        RequestRouter router = node.router(clock, thread);
        return new BinaryConnection(
                node,
                router,
                change -> {
                    throw new AssertionError("nobody changes anything");
                },
                new KeyCheck(node, router),
                new Relays(UNUSED, node),
                new LargeFrames(() -> true),
                new HashSet<>());
    }

    private static Bytes hello() {
        return Bytes.of(new ClientFrame.Hello(FrameCodec.VERSION, false, Optional.empty(), "test"));
    }

    @Test
    void whoeverSaysNothingIsHungUpOnAfterTenSeconds() {
        connection.opened(wire);
        thread.pass(Duration.ofMillis(9_999));
        assertThat(wire.closed).isFalse();
        thread.pass(Duration.ofMillis(1));
        assertThat(wire.closed).isTrue();
    }

    @Test
    void whoeverSaysHelloIsWaitedForNoMore() {
        connection.opened(wire);
        connection.received(hello());
        assertThat(thread.scheduled()).isZero();
        thread.pass(Duration.ofMinutes(1));
        assertThat(wire.closed).isFalse();
    }

    @Test
    void theEngineLearnsWhichRequestsAreLazy() {
        node.leads(node.self(), true);
        connection.opened(wire);
        connection.received(hello());
        connection.received(Bytes.of(new ClientFrame.Submit(1, Envelope.open(), true)));
        connection.received(Bytes.of(new ClientFrame.Submit(2, Envelope.open())));
        assertThat(node.submitted)
                .extracting(request -> Recipient.isLazy(request.client()))
                .containsExactly(true, false);
    }

    @Test
    void whoeverSpeaksAnotherVersionIsToldWhichOneTheNodeSpeaks() {
        for (int more : new int[] {0, 1, 17, 200}) {
            WireWriter hello = new WireWriter();
            int mark = FrameCodec.begin(hello, 1);
            hello.u32(FrameCodec.MAGIC).u16(FrameCodec.VERSION + 1).raw(new byte[more]);
            FrameCodec.end(hello, mark);
            FakeConnection wire = new FakeConnection(thread);
            BinaryConnection connection = connection();
            connection.opened(wire);
            connection.received(new Bytes(hello.toByteArray()));
            assertThat(wire.takeSent())
                    .containsExactly(new NodeFrame.Goodbye(
                            Reason.UNSUPPORTED_VERSION, "this node speaks protocol versions 1 to 2, not 3"));
            assertThat(wire.closed).isTrue();
        }
    }

    @Test
    void whoeverIsCutOffInTheMiddleOfAFrameIsToldSo() {
        connection.opened(wire);
        connection.received(hello());
        assertThat(wire.unfinishedBytes).isZero();
        wire.takeSent();
        connection.received(new Bytes(new byte[] {0, 0, 1, 0, 9}));
        assertThat(wire.unfinishedBytes).isEqualTo(5);
        connection.cutOff("too slow");
        assertThat(wire.takeSent()).containsExactly(new NodeFrame.Goodbye(Reason.BUSY, "too slow"));
        assertThat(wire.closed).isTrue();
    }

    @Test
    void aConnectionThatIsClosedIsHeldByNothing() {
        connection.opened(wire);
        connection.closed();
        assertThat(thread.scheduled()).isZero();
    }

    @Test
    void aClosedConnectionEndsReadsAtOnceCommandsSoonAndACloseNever() {
        SessionId session = new SessionId(new Position(1, 0));
        connection.opened(wire);
        connection.received(hello());
        submit(Envelope.read(Machine.QUEUE, QueueOps.encode(new QueueCommand.Query.Limits())));
        submit(Envelope.command(
                Machine.QUEUE, new RequestId(session, 1), 0, QueueOps.encode(new QueueCommand.Purge(QueueRef.of(1)))));
        submit(Envelope.close(session));
        assertThat(node.submitted).extracting(each -> each.isAwaited()).containsExactly(true, true, true);

        wire.close();
        assertThat(node.submitted).extracting(each -> each.isAwaited()).containsExactly(false, true, true);
        thread.pass(Duration.ofMillis(250));
        assertThat(node.submitted).extracting(each -> each.isAwaited()).containsExactly(false, false, true);
    }

    @Test
    void aReadIsNotExecutedWhileItsAnswerWouldBeThrownAway() {
        connection.opened(wire);
        connection.received(hello());
        submit(Envelope.read(Machine.QUEUE, QueueOps.encode(new QueueCommand.Query.Limits())));

        wire.unsentBytes = 33 << 20;
        connection.congestion(true);
        assertThat(node.last().isAwaited()).isFalse();
        wire.unsentBytes = 0;
        connection.congestion(false);
        assertThat(node.last().isAwaited()).isTrue();
    }

    private void submit(Envelope envelope) {
        connection.received(Bytes.of(new ClientFrame.Submit(1, envelope)));
    }

    @Test
    void aLargeStaleReadIsBusyWhileUnsentAnswersUseAllMemory() {
        connection.opened(wire);
        connection.received(hello());
        wire.takeSent();
        node.stale = query -> new Outcome.Applied(Position.NONE, new byte[OutputBudget.LARGE_BYTES]);
        OutputBudget.ofProcess().holds(Integer.MAX_VALUE);
        try {
            connection.received(Bytes.of(new ClientFrame.StaleRead(1, Machine.QUEUE, new byte[] {1})));
        } finally {
            OutputBudget.ofProcess().left(Integer.MAX_VALUE);
        }
        assertThat(wire.takeSent()).containsExactly(new NodeFrame.Answer(1, LargeAnswers.NO_MEMORY));
    }
}
