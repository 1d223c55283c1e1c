package org.ftqueue.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.ftqueue.internal.wire.ClientFrame;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WithoutALeaderTest {
    private static final NodeAddress NODE = new NodeAddress("127.0.0.1", 1);

    private final VirtualClock clock = new VirtualClock();
    private final VirtualThread thread = new VirtualThread(clock);
    private boolean led;
    private int connections;

    /** The opening of a session loses its refusal: behind that of a read, at its own deadline, or since the node seems silent. */
    @ParameterizedTest
    @CsvSource({"1800, 30", "1800, 1", "6000, 30"})
    void aClientGoesOnAtOnceAfterMinutesWithoutAMajority(long patienceMillis, long deadlineSeconds) {
        ClientOptions options = ClientOptions.of(List.of(NODE)).withDeadline(Duration.ofSeconds(deadlineSeconds));
        Dispatcher dispatcher =
                new Dispatcher(options, clock, thread, (same, on, events) -> new Node(events, patienceMillis));
        for (int second = 0; second < 610; second++) {
            dispatcher.unnumbered(Operation.read(
                    correlation -> new ClientFrame.Submit(correlation, Envelope.read(Machine.QUEUE, new byte[1])),
                    dispatcher.deadlineNanos()));
            var unused = dispatcher.submit(Machine.QUEUE, new byte[1]);
            thread.pass(Duration.ofSeconds(1));
        }

        led = true;
        thread.pass(Duration.ofSeconds(3));
        CompletableFuture<Answer> answer = dispatcher.submit(Machine.QUEUE, new byte[1]);
        thread.pass(Duration.ofSeconds(1));

        assertThat(answer).isCompletedWithValueMatching(each -> each.outcome() instanceof Outcome.Applied);
    }

    /** Keeps each request for a while, as a node does that waits for a leader. */
    private final class Node implements Route {
        private final Listener listener;
        private final long patienceMillis;
        private boolean ready = true;

        Node(Listener listener, long patienceMillis) {
            this.patienceMillis = patienceMillis;
            this.listener = listener;
        }

        @Override
        public void send(ClientFrame frame) {
            int connection = connections;
            Outcome outcome = led
                    ? new Outcome.Applied(new Position(1, 0), new byte[0])
                    : Outcome.rejected(Reason.NO_LEADER, "no quorum");
            thread.schedule(led ? 1 : patienceMillis, () -> {
                if (connection == connections) {
                    listener.answered(((ClientFrame.Submit) frame).correlation(), outcome);
                }
            });
        }

        @Override
        public void leave(String why) {
            connections++;
            ready = false;
            listener.lost();
            thread.schedule(10, () -> {
                ready = true;
                listener.ready();
            });
        }

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public boolean isLed() {
            return ready && led;
        }

        @Override
        public NodeAddress address() {
            return NODE;
        }

        @Override
        public void open() {}

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
