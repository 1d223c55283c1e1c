package org.ftqueue.edge.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ftqueue.FreePorts;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SessionId;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.ObservedNode;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameAssembler;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.statemachine.RandomRequests;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What a client of the binary listener hears as rejected has changed nothing, at the size limits too. */
@Slow
@Timeout(Waits.TEST_SECONDS)
class RejectionTest {
    /** 2, and 10 with {@code -Pfull}. */
    private static final int SEEDS = Math.min(10, Integer.getInteger("ftq.sim.seeds", 500) / 250);

    private static final int COMMANDS = 1_000;
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));
    private static final QueueCommand LARGEST_TAKE = new QueueCommand.Take(List.of(JOBS), QueueCommand.MAX_BATCH, 0);

    private final ServerSockets sockets = ServerSockets.forNode(1, "listener");
    private final FrameAssembler assembler = new FrameAssembler();
    private final Deque<Outcome> answers = new ArrayDeque<>();
    private ObservedNode node;
    private BinaryServer server;
    private Socket socket;
    private SessionId session;
    private long number;

    private void connect(Level level) throws IOException {
        node = new ObservedNode(level);
        RequestRouter router = node.router(Clock.system(), sockets.nextThread());
        server = new BinaryServer(node, router, change -> new CompletableFuture<>(), new KeyCheck(node, router));
        int port = FreePorts.take();
        server.listen(sockets, "127.0.0.1", port);
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(Waits.MILLIS);
        write(new ClientFrame.Hello(FrameCodec.VERSION, false, Optional.empty(), "test"));
        session = new SessionId(((Outcome.Applied) send(Envelope.open())).position());
    }

    @AfterEach
    void close() throws IOException {
        socket.close();
        server.close();
        sockets.close();
    }

    private void write(ClientFrame frame) throws IOException {
        WireWriter out = new WireWriter(0);
        FrameCodec.encode(out, frame);
        socket.getOutputStream().write(out.toByteArray());
    }

    private Outcome send(Envelope envelope) throws IOException {
        write(new ClientFrame.Submit(1, envelope));
        while (answers.isEmpty()) {
            int count = socket.getInputStream().read(assembler.room(1 << 16), assembler.writeAt(), 1 << 16);
            assertThat(count).as("bytes from the node").isPositive();
            assembler.added(count);
            assembler.drain(frame -> {
                if (FrameCodec.decodeNode(frame) instanceof NodeFrame.Answer answer) {
                    answers.add(answer.outcome());
                }
            });
        }
        return answers.remove();
    }

    private Outcome ask(Object command) throws IOException {
        number++;
        return send(RandomRequests.envelope(session, number, number - 1, command));
    }

    static Stream<Arguments> levelsAndSeeds() {
        return Stream.of(Level.SECOND, Level.NEWEST)
                .flatMap(level -> LongStream.of(Tier.seeds(SEEDS)).mapToObj(seed -> Arguments.of(level, seed)));
    }

    @ParameterizedTest
    @MethodSource("levelsAndSeeds")
    void aRejectedCommandLeavesTheDigestAsItWas(Level level, long seed) throws IOException {
        connect(level);
        Random random = new Random(seed);
        RandomRequests requests = new RandomRequests(random, true);
        int rejected = 0;
        for (int i = 0; i < COMMANDS; i++) {
            node.state.pass(Duration.ofMillis(random.nextInt(300)));
            Object command = requests.command(level);
            renewLoginOf(command);
            String before = node.state.digest();
            Outcome outcome = ask(command);
            requests.answered(command, outcome);
            assertThat(outcome).as("seed %s, command %s", seed, i).isNotInstanceOf(Outcome.Unknown.class);
            // Wrong passwords are counted, to limit guessing.
            if (outcome instanceof Outcome.Rejected refusal && refusal.reason() != Reason.WRONG_PASSWORD) {
                rejected++;
                assertThat(node.state.digest())
                        .as("seed %s, %s: %s", seed, command.getClass().getSimpleName(), refusal)
                        .isEqualTo(before);
            }
        }
        assertThat(rejected).isBetween(COMMANDS / 10, COMMANDS * 9 / 10);
    }

    /** Any request of a chat user keeps the login alive, also a rejected one. */
    private void renewLoginOf(Object command) throws IOException {
        LoginId login = command instanceof ChatCommand.Send send
                ? send.login()
                : command instanceof ChatCommand.DeleteAccount delete ? delete.login() : null;
        if (login != null) {
            ask(new ChatCommand.Renew(login));
        }
    }

    private void pushLargestBatch() throws IOException {
        ask(Rig.create("jobs"));
        ask(new QueueCommand.Push(JOBS, Collections.nCopies(QueueCommand.MAX_BATCH, new byte[100])));
    }

    static Stream<Level> workLevels() {
        return Stream.of(Level.SECOND, Level.NEWEST);
    }

    @ParameterizedTest
    @MethodSource("workLevels")
    void takesOfTheLargestCountDeliverEveryItem(Level level) throws IOException {
        connect(level);
        pushLargestBatch();
        int delivered = 0;
        while (ask(LARGEST_TAKE) instanceof Outcome.Applied taken) {
            delivered += QueueReplies.decodeLeasedItems(taken.reply()).size();
            Outcome again = send(RandomRequests.envelope(session, number, number - 1, LARGEST_TAKE));
            assertThat(((Outcome.Applied) again).reply()).isEqualTo(taken.reply());
        }
        assertThat(delivered).isEqualTo(QueueCommand.MAX_BATCH);
    }

    /** A leader of FTQueue 0.2.0 orders such a take, and the session remembers its answer. */
    @Test
    void anAppliedCommandWhoseAnswerFitsNoFrameIsNotCalledRejected() throws IOException {
        connect(Level.SECOND);
        pushLargestBatch();
        node.state.order(RandomRequests.envelope(session, number + 1, number, LARGEST_TAKE));
        assertThat(ask(LARGEST_TAKE)).isInstanceOf(Outcome.Unknown.class);
    }

    @Test
    void aHintIsOneLineWhateverTheLabelHolds() throws IOException {
        connect(Level.NEWEST);
        Outcome outcome = ask(new QueueCommand.Pop(QueueRef.of(Label.of("a\nb\0c")), 1, false));
        assertThat(((Outcome.Rejected) outcome).hint()).contains("a?b?c");
    }
}
