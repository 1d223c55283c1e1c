package org.ftqueue.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.InboxPage;
import org.ftqueue.api.Reason;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.ftqueue.internal.wire.ClientFrame;
import org.junit.jupiter.api.Test;

class OutageTest {
    private static final Duration LONG = Duration.ofSeconds(10);

    private final List<String> told = new ArrayList<>();
    private final VirtualThread thread = new VirtualThread(new VirtualClock());
    private final Outage outage = new Outage(new Connection(), thread, notice -> notice.accept(new Watcher()));
    private boolean ready;
    private boolean led;

    private void connect(boolean withLeader) {
        ready = true;
        led = withLeader;
        outage.ready();
    }

    private void disconnect() {
        ready = false;
        outage.lost();
    }

    @Test
    void aLostMajorityIsToldOnceHoweverOftenTheClientReconnects() {
        for (int i = 0; i < 5; i++) {
            disconnect();
            connect(false);
            thread.pass(LONG);
        }
        assertThat(told).containsExactly("disconnected", "no leader");
        connect(true);
        assertThat(told).containsExactly("disconnected", "no leader", "connected");
    }

    @Test
    void anElectionIsNoLostMajority() {
        disconnect();
        connect(false);
        thread.pass(Duration.ofSeconds(1));
        connect(true);
        thread.pass(LONG);
        assertThat(told).containsExactly("disconnected", "connected");
    }

    @Test
    void aNodeThatStaysWithoutALeaderIsLeftForAnother() {
        connect(true);
        connect(false);
        assertThat(told).isEmpty();
        thread.pass(LONG);
        connect(true);
        assertThat(told).containsExactly("disconnected", "connected");
    }

    private final class Connection implements Route {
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
            return new NodeAddress("127.0.0.1", 7201);
        }

        @Override
        public void leave(String why) {
            disconnect();
        }

        @Override
        public void open() {}

        @Override
        public void send(ClientFrame frame) {}

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    private final class Watcher implements InboxWatches.Watcher {
        @Override
        public void disconnected() {
            told.add("disconnected");
        }

        @Override
        public void noLeader() {
            told.add("no leader");
        }

        @Override
        public void connected(NodeAddress node) {
            told.add("connected");
        }

        @Override
        public ClientFrame.Watch watch(long correlation) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void message(InboxPage.Message message) {}

        @Override
        public void loginEnded(Reason why) {}
    }
}
