package org.ftqueue.env;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.FakeNameService;
import org.ftqueue.internal.env.NameResolver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(Waits.TEST_SECONDS)
class HostConnectorTest {
    private static final int MILLIS = 10_000;

    private final FakeNameService service = new FakeNameService();
    private final NameResolver names = new NameResolver(service);

    @Test
    void aNodeIsReachedByNameWhenTheNameServiceIsGone() throws IOException {
        InetAddress host = InetAddress.getLoopbackAddress();
        try (ServerSocket listening = new ServerSocket(0, 5, host)) {
            int port = listening.getLocalPort();
            service.answer(InetAddress.getAllByName("::1")[0], host);
            HostConnector.connect(names, "n1.test", port, MILLIS).close();

            service.hang();

            try (SocketChannel channel = HostConnector.connect(names, "n1.test", port, MILLIS)) {
                assertThat(channel.getRemoteAddress()).isEqualTo(new InetSocketAddress(host, listening.getLocalPort()));
            }
            assertThat(names.known("n1.test")).first().isEqualTo(host);
        }
    }

    @Test
    void whatEveryAddressRefusesIsRefused() throws IOException {
        service.answer(InetAddress.getLoopbackAddress(), InetAddress.getAllByName("::1")[0]);

        try (Socket notListening = new Socket()) {
            notListening.bind(null);
            assertThatThrownBy(() -> HostConnector.connect(names, "n1.test", notListening.getLocalPort(), MILLIS))
                    .isInstanceOf(ConnectException.class);
        }
    }
}
