package org.ftqueue.env;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CountDownLatch;
import org.ftqueue.FreePorts;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.Connection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An event thread of Netty that is shut down while it runs a task ends without closing its channels. */
@Timeout(Waits.TEST_SECONDS)
class ClosedSocketsTest {
    @Test
    void aPortIsFreeWhenItsCloseReturns() throws IOException {
        int port = FreePorts.take();
        try (ServerSockets sockets = ServerSockets.portable(1, "closing")) {
            for (int i = 0; i < 1_000; i++) {
                sockets.listen("127.0.0.1", port, () -> null).close();
                assertThatCode(() -> ServerSockets.requireFree("127.0.0.1", port))
                        .doesNotThrowAnyException();
            }
        }
    }

    @Test
    void aClientLearnsThatTheServerHasClosedAlsoIfItsThreadWasBusy() throws IOException, InterruptedException {
        CountDownLatch accepted = new CountDownLatch(1);
        Connection.Handler handler = (Connection.Handler) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.Handler.class}, (self, method, arguments) -> {
                    accepted.countDown();
                    return method.getReturnType() == boolean.class ? Boolean.FALSE : null;
                });
        ServerSockets sockets = ServerSockets.portable(1, "closing");
        int port = sockets.listen("127.0.0.1", 0, () -> handler).port();
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.setSoTimeout(Waits.MILLIS);
            accepted.await();

            sockets.nextThread().execute(sockets::close);

            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }
}
