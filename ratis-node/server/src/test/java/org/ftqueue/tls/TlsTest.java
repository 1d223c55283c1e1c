package org.ftqueue.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.ftqueue.env.TlsStreams;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.tls.Caller;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsTest {
    private final List<String> log = new ArrayList<>();

    @TempDir
    private Path directory;

    private Path file;
    private Tls node;

    @BeforeEach
    void start() throws IOException {
        file = TestIdentities.N1.in(directory);
        node = Tls.ofNode(file, "jobs", "n1", false, log::add);
    }

    @ParameterizedTest
    @CsvSource({"N2, node n2", "BILLING, client billing"})
    void aTrustedCertificateTellsWhoItIs(TestIdentities identity, String caller) throws Exception {
        assertThat(node.judge(chain(identity))).hasToString(caller);
    }

    private X509Certificate[] chain(TestIdentities identity) throws IOException {
        return IdentityFile.read(identity.in(directory)).chain().toArray(X509Certificate[]::new);
    }

    @ParameterizedTest
    @CsvSource({
        "EXPIRED, the certificate of client billing expired on 2021-01-01T00:00:00Z; it needs a new one",
        "FUTURE, the certificate of client billing is not valid before 2100-01-01T00:00:00Z; check the clocks",
        "OTHER_NODE, 'the certificate of node n1 is for cluster ''other'', and this is cluster ''jobs'''",
        "OTHER_BILLING, 'the certificate of client billing is for cluster ''other'', and this is cluster ''jobs'''",
        "NAMESAKE, the certificate of client billing was signed by 'CN=authority of jobs"
    })
    void anyOtherIsRefusedWithTheReason(TestIdentities identity, String why) {
        assertThatThrownBy(() -> node.judge(chain(identity)))
                .isInstanceOf(CertificateException.class)
                .hasMessageStartingWith(why);
    }

    @Test
    void aCorrectedTimeExcusesOnlyDatesThatAreValidThen() throws Exception {
        Instant corrected = chain(TestIdentities.FUTURE)[0].getNotBefore().toInstant();
        node.alsoAcceptAt(() -> Optional.of(corrected));
        assertThat(node.judge(chain(TestIdentities.FUTURE))).isEqualTo(Caller.client("billing"));
        assertThatThrownBy(() -> node.judge(chain(TestIdentities.EXPIRED))).hasMessageContaining("expired");
        assertThatThrownBy(() -> node.judge(chain(TestIdentities.NAMESAKE))).hasMessageContaining("signed by");

        node.alsoAcceptAt(Optional::empty);
        assertThatThrownBy(() -> node.judge(chain(TestIdentities.FUTURE))).hasMessageContaining("not valid before");
    }

    /** Between this client and the authority that is trusted is another one, which has to be shown. */
    @Test
    void aChainIsFollowed() throws Exception {
        Path chained = Path.of(TlsTest.class.getResource("under.pem").toURI());
        Tls client = Tls.ofClient(chained);
        List<X509Certificate> chain = client.identity().chain();
        assertThat(client.judge(chain.toArray(X509Certificate[]::new))).isEqualTo(Caller.client("under"));
        assertThatThrownBy(() -> client.judge(chain.get(0))).hasMessageContaining("not a trusted CA");
    }

    @Test
    void aNodeStartsWithItsOwnCertificateOnly() {
        assertThatThrownBy(() -> Tls.ofNode(file, "jobs", "n2", false, log::add))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("belongs to node n1 of cluster 'jobs', not to node n2 of cluster 'jobs'");
        assertThatThrownBy(() -> Tls.ofNode(file, "orders", "n1", false, log::add))
                .hasMessageContaining("not to node n1 of cluster 'orders'");
    }

    @Test
    void aChangedFileCountsAtOnceAndABrokenOneNever() throws Exception {
        X509Certificate before = node.identity().certificate();
        Files.writeString(file, "half");
        assertThat(node.identity().certificate()).isEqualTo(before);
        assertThat(node.identity().certificate()).isEqualTo(before);
        assertThat(log).singleElement().asString().contains("no private key").endsWith("stays in use");

        TestIdentities.N2.at(file);
        assertThat(node.identity().certificate()).isEqualTo(before);
        assertThat(log).hasSize(2).last().asString().contains("belongs to node n2");

        TestIdentities.EXPIRED_NODE.at(file);
        assertThat(node.identity().certificate()).isEqualTo(before);
        assertThat(log).hasSize(3).last().asString().contains("node n1 expired on 2021");

        Files.delete(file);
        assertThat(node.identity().certificate()).isEqualTo(before);
        assertThat(log).hasSize(4).last().asString().startsWith("there is no file");

        TestIdentities.N1.at(file);
        assertThat(node.isRenewalRefused()).isFalse();
        assertThat(log).hasSize(5).last().asString().endsWith("has changed, and now belongs to node n1");
    }

    @ParameterizedTest
    @CsvSource({"BILLING, client billing", "N2, node n2", "EXPIRED, expired on"})
    void bothSidesShakeHandsAndTheServerThenLearnsWhoItWas(TestIdentities identity, String seen) throws Exception {
        Tls client = Tls.ofClient(identity.in(directory));
        assertThat(shakeHands(client, node)).contains(seen);
    }

    @ParameterizedTest
    @CsvSource({
        "N1, OTHER_BILLING, cluster",
        "BILLING, N2, not of a node",
        "EXPIRED_NODE, BILLING, expired on",
        "N1, NAMESAKE, not a trusted CA"
    })
    void aClientLeavesAServerThatIsNoNodeOfItsCluster(TestIdentities server, TestIdentities client, String why)
            throws Exception {
        Tls serving = Tls.ofClient(server.in(directory));
        Tls asking = Tls.ofClient(client.in(directory));
        assertThatThrownBy(() -> shakeHands(asking, serving))
                .isInstanceOf(SSLException.class)
                .hasMessageContaining(why);
    }

    /** @return who the client is, or why not */
    private static String shakeHands(Tls client, Tls server) throws Exception {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket asking = new Socket(port.getInetAddress(), port.getLocalPort());
                Socket accepted = port.accept()) {
            CompletableFuture<String> seen = CompletableFuture.supplyAsync(() -> serve(server, accepted));
            try (SSLSocket secured = client.clientSocket(asking)) {
                secured.getOutputStream().write(1);
                assertThat(secured.getInputStream().read()).isEqualTo(1);
            }
            return seen.get(Waits.SECONDS, TimeUnit.SECONDS);
        }
    }

    private static String serve(Tls server, Socket accepted) {
        try {
            byte[] first = accepted.getInputStream().readNBytes(1);
            assertThat(Tls.isHandshake(first[0])).isTrue();
            TlsStreams secured = TlsStreams.toCaller(
                    server,
                    new SequenceInputStream(new ByteArrayInputStream(first), accepted.getInputStream()),
                    accepted.getOutputStream());
            secured.handshake();
            secured.output().write(secured.input().read());
            return server.callerOf(secured.session()).toString();
        } catch (IOException | CertificateException e) {
            return e.getMessage();
        }
    }
}
