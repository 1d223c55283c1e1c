package org.ftqueue.internal.env;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** TCP connections, also to hosts that are given by name. */
@Timeout(Waits.TEST_SECONDS)
class SocketsTest {
    private static final String HOST = "n1.test";
    private static final int CONNECT_MILLIS = 10_000;

    private final FakeNameService service = new FakeNameService();
    private final Sockets sockets = Sockets.forClient(1, "test", new NameResolver(service));
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final InetAddress host = InetAddress.getLoopbackAddress();
    private final ServerSockets server = ServerSockets.portable(1, "server");
    private ServerSockets.Listening listening;

    @BeforeEach
    void listen() throws IOException {
        listening = server.listen(host.getHostAddress(), 0, () -> new Reporter("accepted"));
    }

    @AfterEach
    void close() {
        listening.close();
        sockets.close();
        server.close();
    }

    private final class Reporter implements Connection.Handler {
        private final String opened;

        Reporter(String opened) {
            this.opened = opened;
        }

        @Override
        public void opened(Connection connection) {
            events.add(opened);
        }

        @Override
        public void received(Connection.Received bytes) {}

        @Override
        public void congestion(boolean congested) {}

        @Override
        public void closed() {
            events.add("closed");
        }
    }

    private String nextEvent() throws InterruptedException {
        return events.poll(Waits.SECONDS, TimeUnit.SECONDS);
    }

    private void connect(String host) {
        sockets.connect(sockets.nextThread(), host, listening.port(), CONNECT_MILLIS, new Reporter("connected"));
    }

    @Test
    void theEventThreadGoesOnWhileTheNameServiceHangs() throws Exception {
        connect(HOST);
        connect(host.getHostAddress());

        assertThat(nextEvent()).isIn("connected", "accepted");
        assertThat(nextEvent()).isIn("connected", "accepted");

        service.answer(host);

        assertThat(nextEvent()).isIn("connected", "accepted");
    }

    @Test
    void aPortMayBeClosedWhileItsThreadsEndAndAfterwards() throws Exception {
        sockets.close();
        server.close();
        for (int i = 0; i < 100; i++) {
            listening.close();
            TimeUnit.MILLISECONDS.sleep(1);
        }
    }

    @Test
    void eachAddressIsTried() throws Exception {
        service.answer(InetAddress.getByName("::1"), host);

        connect(HOST);

        assertThat(nextEvent()).isIn("connected", "accepted");
    }

    @Test
    void theHandlerHearsOnceThatNobodyIsThere() throws Exception {
        listening.close();
        service.answer(InetAddress.getByName("::1"), host);
        connect(HOST);
        assertThat(nextEvent()).isEqualTo("closed");

        service.forget();
        connect("unknown.test");
        assertThat(nextEvent()).isEqualTo("closed");
        assertThat(events).isEmpty();
    }

    /** As when a node comes back, and all clients with it. */
    @Test
    void manyThatComeAtOnceWaitUntilTheThreadHasTime() throws Exception {
        CountDownLatch busy = new CountDownLatch(1);
        sockets.nextThread().execute(() -> assertThatCode(busy::await).doesNotThrowAnyException());
        List<Socket> callers = new ArrayList<>();
        try {
            for (int i = 0; i < 1_500; i++) {
                callers.add(new Socket());
                callers.get(i).connect(new InetSocketAddress(host, listening.port()), CONNECT_MILLIS);
            }
            busy.countDown();
            for (int i = 0; i < callers.size(); i++) {
                assertThat(nextEvent()).isEqualTo("accepted");
            }
        } finally {
            busy.countDown();
            for (Socket caller : callers) {
                caller.close();
            }
        }
    }
}
