package org.ftqueue.env;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSocket;
import org.ftqueue.Slow;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.Sockets;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.TestIdentities;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who is let in at a port with TLS, and what both sides hear if not. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class SecuredSocketsTest {
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();
    private static final int CONNECT_MILLIS = 10_000;
    private static final int LARGE = 8 << 20;

    @TempDir
    private Path directory;

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final ServerSockets threads = ServerSockets.forNode(1, "server");
    private final Sockets clients = Sockets.forClient(1, "client");
    private ServerSockets required;
    private ServerSockets optional;

    @BeforeEach
    void start() throws IOException {
        Path file = TestIdentities.N1.in(directory);
        required = threads.with(Optional.of(Tls.ofNode(file, "jobs", "n1", false, log::add)));
        optional = threads.with(Optional.of(Tls.ofNode(file, "jobs", "n1", true, log::add)));
    }

    @AfterEach
    void close() {
        threads.close();
        clients.close();
    }

    /** Says who called, then sends back what comes. */
    private static class Echo implements Connection.Handler {
        private Connection connection;

        @Override
        public void opened(Connection opened) {
            connection = opened;
            say(opened, "hello " + opened.caller());
        }

        @Override
        public void refused(Connection caller, String why) {
            say(caller, "no: " + why);
            caller.close();
        }

        static void say(Connection connection, String line) {
            byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
            connection.send(bytes, 0, bytes.length);
        }

        @Override
        public void received(Connection.Received bytes) {
            byte[] copy = new byte[bytes.count()];
            bytes.copyTo(copy, 0);
            connection.send(copy, 0, copy.length);
        }

        @Override
        public void congestion(boolean congested) {}

        @Override
        public void inputEnded() {
            say(connection, "the end");
            connection.close();
        }

        @Override
        public void closed() {}
    }

    /** Writes down what it hears. */
    private static class Listener implements Connection.Handler {
        final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
        volatile Connection connection;

        @Override
        public void opened(Connection opened) {
            connection = opened;
            heard.add("opened to " + connection.caller());
        }

        @Override
        public void untrusted(String why) {
            heard.add(why);
        }

        @Override
        public void received(Connection.Received bytes) {
            byte[] copy = new byte[bytes.count()];
            bytes.copyTo(copy, 0);
            heard.add(new String(copy, StandardCharsets.UTF_8).strip());
        }

        @Override
        public void congestion(boolean congested) {}

        @Override
        public void closed() {
            heard.add("closed");
        }

        String next() throws InterruptedException {
            return heard.poll(Waits.SECONDS, TimeUnit.SECONDS);
        }
    }

    private Listener connect(Sockets client, int port) {
        Listener listener = new Listener();
        client.connect(client.nextThread(), HOST.getHostAddress(), port, CONNECT_MILLIS, listener);
        return listener;
    }

    private Sockets as(TestIdentities identity) throws IOException {
        return clients.with(Optional.of(Tls.ofClient(identity.in(directory))));
    }

    private int listen(ServerSockets server) throws IOException {
        return server.listenHalfOpen(HOST.getHostAddress(), 0, Echo::new).port();
    }

    @ParameterizedTest
    @CsvSource({
        "BILLING, hello client billing",
        "N2, hello node n2",
        "EXPIRED, no: the certificate of client billing expired on 2021",
        "FUTURE, no: the certificate of client billing is not valid before 2100"
    })
    void theCallerLearnsWhoItIsOrWhyNot(TestIdentities identity, String answer) throws Exception {
        Listener client = connect(as(identity), listen(required));
        assertThat(client.next()).isEqualTo("opened to node n1");
        assertThat(client.next()).startsWith(answer);
        assertThat(log)
                .hasSize(answer.startsWith("no") ? 1 : 0)
                .allSatisfy(line -> assertThat(line).startsWith("a caller at 127.0.0.1: " + answer.substring(4)));
    }

    /** Takes whatever is sent for a good access key. */
    private static final class KeyEcho extends Echo {
        private Connection stranger;

        @Override
        public boolean takesKeys() {
            return true;
        }

        @Override
        public void opened(Connection opened) {
            stranger = opened;
            super.opened(opened);
        }

        @Override
        public void received(Connection.Received bytes) {
            stranger.identified();
            super.received(bytes);
        }
    }

    @Test
    void whoHasShownNeitherCertificateNorKeyCountsAsUnfinished() throws Exception {
        int port = required.listen(HOST.getHostAddress(), 0, KeyEcho::new).port();
        Sockets strangers = clients.with(Optional.of(
                Tls.ofClient(TestIdentities.BILLING.in(directory), AccessKey.of(new byte[AccessKey.RANDOM_BYTES]))));
        for (int i = 1; i < Handshakes.MOST_OF_ONE_ADDRESS; i++) {
            assertThat(required.handshakes().begin(new InetSocketAddress(HOST, i)))
                    .isPresent();
        }
        Listener last = connect(strangers, port);
        assertThat(last.next()).isEqualTo("opened to node n1");
        assertThat(last.next()).isEqualTo("hello a caller without a certificate");
        assertThat(connect(strangers, port).next()).isEqualTo("closed");
        Echo.say(last.connection, "a key");
        assertThat(last.next()).isEqualTo("a key");
        Listener next = connect(strangers, port);
        assertThat(next.next()).isEqualTo("opened to node n1");
        assertThat(next.next()).isEqualTo("hello a caller without a certificate");
        assertThat(connect(strangers, port).next()).isEqualTo("closed");
        next.connection.close();
        assertThat(next.next()).isEqualTo("closed");
        await().untilAsserted(() -> {
            Listener after = connect(strangers, port);
            assertThat(after.next()).isEqualTo("opened to node n1");
        });
    }

    @Test
    void aClientOfAnotherClusterLeavesAndTheNodeHearsThat() throws Exception {
        Listener client = connect(as(TestIdentities.OTHER_BILLING), listen(required));
        assertThat(client.next())
                .isEqualTo("the certificate of node n1 is for cluster 'jobs', and this is cluster 'other'");
        assertThat(client.next()).isEqualTo("closed");
        assertThat(client.heard).isEmpty();
    }

    @Test
    void aClientHearsOnceThatNobodyIsThereOrThatTheNodeHasGone() throws Exception {
        ServerSockets.Listening closed = required.listen(HOST.getHostAddress(), 0, Echo::new);
        int port = closed.port();
        closed.close();
        Listener client = connect(as(TestIdentities.BILLING), port);
        assertThat(client.next()).isEqualTo("closed");
        try (ServerSocket silent = new ServerSocket(0, 1, HOST)) {
            Listener another = connect(as(TestIdentities.BILLING), silent.getLocalPort());
            silent.accept().close();
            assertThat(another.next()).isEqualTo("closed");
            assertThat(another.heard).isEmpty();
        }
        assertThat(client.heard).isEmpty();
    }

    @Test
    void plainBytesAreAnsweredInPlainWords() throws Exception {
        try (Socket socket = new Socket(HOST, listen(required))) {
            socket.getOutputStream().write("hello\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .isEqualTo("no: this port speaks TLS only: connect over TLS, with a certificate of this cluster\n");
        }
    }

    @Test
    void tlsAtAPlainPortIsExplained() throws Exception {
        Listener client = connect(as(TestIdentities.BILLING), listen(threads));
        assertThat(client.next()).startsWith("it does not speak TLS");
        assertThat(client.next()).isEqualTo("closed");
    }

    @Test
    void aClusterThatChangesToTlsServesBothAndTriesTlsFirst() throws Exception {
        int changed = listen(optional);
        int unchanged = listen(threads);
        assertThat(connect(as(TestIdentities.BILLING), changed).next()).isEqualTo("opened to node n1");
        assertThat(connect(optional, changed).next()).isEqualTo("opened to node n1");
        assertThat(connect(optional, unchanged).next()).isEqualTo("opened to a caller without TLS");
        try (Socket plain = new Socket(HOST, changed)) {
            plain.getOutputStream().write('!');
            plain.shutdownOutput();
            assertThat(new String(plain.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .isEqualTo("hello a caller without TLS\n!the end\n");
        }
    }

    /** As with {@code printf … | openssl s_client}. */
    @Test
    void aCallerMayEndWhatItSendsAndStillRead() throws Exception {
        Tls client = Tls.ofClient(TestIdentities.BILLING.in(directory));
        try (SSLSocket socket = client.clientSocket(new Socket(HOST, listen(required)))) {
            socket.getOutputStream().write('!');
            socket.shutdownOutput();
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .isEqualTo("hello client billing\n!the end\n");
        }
    }

    /** What waits behind the encryption counts as well: otherwise a slow reader would fill the memory. */
    @Test
    void aPeerThatDoesNotReadIsFelt() throws Exception {
        BlockingQueue<Connection> opened = new LinkedBlockingQueue<>();
        BlockingQueue<Boolean> congestions = new LinkedBlockingQueue<>();
        int port = required.listen(HOST.getHostAddress(), 0, () -> new Echo() {
                    @Override
                    public void opened(Connection connection) {
                        opened.add(connection);
                    }

                    @Override
                    public void congestion(boolean congested) {
                        congestions.add(congested);
                    }
                })
                .port();
        Tls client = Tls.ofClient(TestIdentities.BILLING.in(directory));
        try (SSLSocket socket = client.clientSocket(new Socket(HOST, port))) {
            socket.startHandshake();
            Connection connection = opened.take();
            byte[] sent = new byte[LARGE];
            IntStream.range(0, LARGE).forEach(i -> sent[i] = (byte) (i * 31 >> 7));
            BlockingQueue<Long> unsent = new LinkedBlockingQueue<>();
            connection.thread().execute(() -> {
                connection.send(sent, 0, LARGE);
                unsent.add(connection.congested() ? connection.unsentBytes() : -1);
            });
            assertThat(unsent.take()).isGreaterThan(LARGE / 4);
            assertThat(congestions.take()).isTrue();
            assertThat(socket.getInputStream().readNBytes(LARGE)).isEqualTo(sent);
            assertThat(congestions.take()).isFalse();
        }
    }
}
