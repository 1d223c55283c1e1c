package org.ftqueue.ordering.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import org.ftqueue.env.FakeNameService;
import org.ftqueue.env.NameResolver;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(Waits.TEST_SECONDS)
class PeerAddressTest {
    private static final int MILLIS = 10_000;

    private final FakeNameService service = new FakeNameService();
    private final NameResolver names = new NameResolver(service);

    @Test
    void aNodeIsReachedByNameWhenTheNameServiceIsGone() throws IOException {
        InetAddress host = InetAddress.getByName("127.0.0.1");
        try (ServerSocket listening = new ServerSocket(0, 5, host)) {
            String address = "n1.test:" + listening.getLocalPort();
            service.answer(InetAddress.getByName("::1"), host);
            PeerAddress.connect(names, address, MILLIS).close();

            service.hang();

            try (SocketChannel channel = PeerAddress.connect(names, address, MILLIS)) {
                assertThat(channel.getRemoteAddress()).isEqualTo(new InetSocketAddress(host, listening.getLocalPort()));
            }
            assertThat(names.known("n1.test")).first().isEqualTo(host);
        }
    }

    @Test
    void whatEveryAddressRefusesIsRefused() throws IOException {
        service.answer(InetAddress.getByName("127.0.0.1"), InetAddress.getByName("::1"));

        try (Socket notListening = new Socket()) {
            notListening.bind(null);
            assertThatThrownBy(() -> PeerAddress.connect(names, "n1.test:" + notListening.getLocalPort(), MILLIS))
                    .isInstanceOf(ConnectException.class);
        }
    }
}
