package org.ftqueue.edge.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.IntStream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.edge.BodyTurns;
import org.ftqueue.edge.FakeConnection;
import org.ftqueue.edge.FakeEngine;
import org.ftqueue.edge.FakeNode;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.internal.env.Sockets;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.junit.jupiter.api.Test;

/** Connections of a leader that has the memory for four pushes of 1 MB, in virtual time. */
class LargeFramesTest {
    private static final Sockets UNUSED = Sockets.forClient(1, "unused");
    private static final int LARGE = 1_000_000;
    private static final int READ_BYTES = 64 << 10;

    private final VirtualClock clock = new VirtualClock();
    private final VirtualThread thread = new VirtualThread(clock);
    private final FakeNode node = new FakeNode();
    private final RequestRouter router = node.router(clock, thread);
    private boolean leads = true;
    private final LargeFrames frames = new LargeFrames(6 << 20, 16 << 20, () -> leads);
    private int sessions;

    /** A socket that delivers its bytes in pieces, while the node reads. */
    private final class Client extends FakeConnection {
        final SessionId session = new SessionId(new Position(++sessions, 0));
        final Queue<byte[]> unread = new ArrayDeque<>();
        final BinaryConnection handler = new BinaryConnection(
                node, router, null, new KeyCheck(node, router), new Relays(UNUSED, node), frames, new HashSet<>());
        boolean reading = true;
        long number;

        Client(boolean nodeLink) {
            super(thread);
            handler.opened(this);
            handler.received(Bytes.of(new ClientFrame.Hello(FrameCodec.VERSION, nodeLink, Optional.empty(), "test")));
            takeSent();
        }

        Envelope command(int bytes, long acknowledged) {
            return Envelope.command(
                    Machine.QUEUE,
                    new RequestId(session, ++number),
                    acknowledged,
                    QueueOps.encode(new QueueCommand.Push(QueueRef.of(1), List.of(new byte[bytes]))));
        }

        Client push(int bytes) {
            return write(new ClientFrame.Submit(number, command(bytes, number)));
        }

        Client write(ClientFrame frame) {
            byte[] all = Bytes.of(frame).content();
            for (int at = 0; at < all.length; at += READ_BYTES) {
                unread.add(Arrays.copyOfRange(all, at, Math.min(all.length, at + READ_BYTES)));
            }
            deliver();
            return this;
        }

        void deliver() {
            while (reading && !unread.isEmpty()) {
                handler.received(new Bytes(unread.remove()));
            }
        }

        @Override
        public void read(boolean wanted) {
            if (wanted && !reading) {
                thread.schedule(0, this::deliver);
            }
            reading = wanted;
        }
    }

    private List<Client> flood(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Client(false).push(LARGE))
                .toList();
    }

    private void applyFirst() {
        node.submitted.remove(0).outcome().complete(new Outcome.Applied(new Position(1, 0), new byte[0]));
        thread.pass(Duration.ZERO);
    }

    @Test
    void largePushesWaitInTheirSocketsAndGoInTheirOrderWhileSmallOnesPass() {
        List<Client> clients = flood(12);
        assertThat(node.submitted).hasSize(4);
        assertThat(clients).allMatch(client -> client.unfinishedBytes <= READ_BYTES);

        Client small = new Client(false).push(100);
        FakeEngine.Submitted passed = node.submitted.remove(4);
        assertThat(passed.envelope().session()).isEqualTo(small.session);

        for (int round = 0; round < 36; round++) {
            Client next = clients.get(round % clients.size());
            assertThat(node.submitted).hasSize(4);
            assertThat(node.submitted.get(0).envelope().session()).isEqualTo(next.session);
            applyFirst();
            next.push(LARGE);
            thread.pass(Duration.ofMillis(100));
        }
    }

    @Test
    void aFollowerForwardsFewerAndItsLinkIsNeverPaused() {
        leads = false;
        flood(5);
        assertThat(node.submitted).hasSize(1);

        Client link = new Client(true);
        link.write(new ClientFrame.Forward(1, link.command(LARGE, 0)));
        assertThat(node.submitted).hasSize(2);
    }

    @Test
    void waitingClientsHearFromTheNodeOnlyWhileLargeRequestsAreApplied() {
        List<Client> clients = flood(8);
        thread.pass(Duration.ofSeconds(3));
        assertThat(clients).allMatch(client -> client.takeSent().isEmpty());

        applyFirst();
        thread.pass(Duration.ofMillis(LargeFrames.KEEP_ALIVE_MILLIS));

        assertThat(clients.get(0).takeSent()).singleElement().isInstanceOf(NodeFrame.Answer.class);
        assertThat(clients.subList(1, 8))
                .allSatisfy(client -> assertThat(client.takeSent()).containsExactly(node.leader()));
    }

    @Test
    void theKeepAliveOfASlowDiskReachesAClientThatWaitsForItsTurn() {
        Client waiting = flood(5).get(4);
        waiting.handler.keepAlive();

        assertThat(waiting.takeSent()).containsExactly(node.leader());
    }

    @Test
    void aWaitEndsBeforeTheClientWouldSendAgainAndTheCommandsInFlightShareIt() {
        flood(4);
        Client single = new Client(false).push(LARGE);
        Client deep = new Client(false);
        deep.number = 99;
        deep.write(new ClientFrame.Submit(1, deep.command(100, 0)));
        deep.write(new ClientFrame.Submit(2, deep.command(LARGE, 0)));

        thread.pass(Duration.ofMillis(150));
        assertThat(deep.unread).isEmpty();
        thread.pass(Duration.ofMillis(14_800));
        assertThat(single.unread).isNotEmpty();
        thread.pass(Duration.ofMillis(100));
        assertThat(single.unread).isEmpty();
    }

    @Test
    void neitherAStalledSenderNorAClosedConnectionKeepsItsTurn() {
        List<Client> stalled =
                IntStream.range(0, 8).mapToObj(i -> new Client(false)).toList();
        for (Client client : stalled) {
            client.reading = false;
            client.push(LARGE);
            byte[] first = client.unread.remove();
            client.unread.clear();
            client.handler.received(new FakeConnection.Bytes(first));
        }
        stalled.subList(2, 6).forEach(client -> client.handler.closed());
        flood(4);
        assertThat(node.submitted).isEmpty();

        thread.pass(Duration.ofMillis(BodyTurns.TURN_MILLIS));

        assertThat(node.submitted).hasSize(4);
    }
}
