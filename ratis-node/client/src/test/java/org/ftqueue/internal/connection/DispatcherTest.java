package org.ftqueue.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.ftqueue.internal.wire.ClientFrame;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DispatcherTest {
    private static final NodeAddress NODE = new NodeAddress("127.0.0.1", 1);

    /** The thread is that of all clients of a process, so what it holds stays in memory. */
    @ParameterizedTest
    @ValueSource(ints = {0, 90})
    void aClosedClientLeavesNoTimerBehind(int minutesOpen) {
        VirtualClock clock = new VirtualClock();
        VirtualThread thread = new VirtualThread(clock);
        Dispatcher dispatcher =
                new Dispatcher(ClientOptions.of(List.of(NODE)), clock, thread, (options, on, events) -> new NoRoute());
        thread.pass(Duration.ofMinutes(minutesOpen));
        assertThat(thread.scheduled()).isEqualTo(1);

        dispatcher.close();

        assertThat(thread.scheduled()).isZero();
    }

    @Test
    void otherNodesAreAskedAfterAnEighthOfTheTimeout() {
        VirtualClock clock = new VirtualClock();
        VirtualThread thread = new VirtualThread(clock);
        List<Boolean> silences = new ArrayList<>();
        Route route = new NoRoute() {
            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public void send(ClientFrame frame) {}

            @Override
            public void seekNewerLeader(boolean silent) {
                silences.add(silent);
            }
        };
        new Dispatcher(ClientOptions.of(List.of(NODE)), clock, thread, (options, on, events) -> route)
                .openSession(answer -> {});

        thread.pass(Duration.ofMillis(250));

        assertThat(silences).containsExactly(false, false, false, false, true);
    }

    private static class NoRoute implements Route {
        @Override
        public void open() {}

        @Override
        public boolean isReady() {
            return false;
        }

        @Override
        public NodeAddress address() {
            return NODE;
        }

        @Override
        public void send(ClientFrame frame) {}

        @Override
        public void flush() {}

        @Override
        public void leave(String why) {}

        @Override
        public void close() {}
    }
}
