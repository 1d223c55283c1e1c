package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.certificate.CertificateAuthority;
import org.ftqueue.certificate.Profile;
import org.ftqueue.certificate.Purpose;
import org.ftqueue.certificate.Validity;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.TlsConfig;
import org.ftqueue.internal.tls.CertificateName;
import org.ftqueue.internal.tls.CertificateName.Role;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with certificates, and who gets in. */
class TlsIT {
    private static final Validity GOOD = validity("2020", "2120");
    private static final Validity OVER = validity("2020", "2021");
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));

    private final CertificateAuthority authority = authority();

    @TempDir
    private Path certificates;

    private static Validity validity(String from, String until) {
        return new Validity(Instant.parse(from + "-01-01T00:00:00Z"), Instant.parse(until + "-01-01T00:00:00Z"));
    }

    private static CertificateAuthority authority() {
        return CertificateAuthority.create(new CertificateName("it", Role.OTHER, "authority").subject(), GOOD);
    }

    private Tls client(CertificateAuthority issuer, Validity validity) throws IOException {
        Path file = Files.createTempFile(certificates, "admin", ".pem");
        write(file, issuer, Role.CLIENT, "admin", validity);
        return Tls.ofClient(file);
    }

    private void certify(String node, Validity validity) throws IOException {
        write(certificates.resolve(node + ".pem"), authority, Role.NODE, node, validity);
    }

    private static void write(Path file, CertificateAuthority issuer, Role role, String name, Validity validity)
            throws IOException {
        Profile profile = new Profile(
                new CertificateName("it", role, name).subject(),
                role == Role.NODE ? Purpose.NODE : Purpose.CLIENT,
                List.of());
        Files.writeString(file, issuer.issue(profile, validity).pem());
    }

    private static Outcome push(ClientOptions options) {
        try (FtqClient client = FtqClient.connect(options.withDeadline(PATIENCE))) {
            return client.submit(new QueueCommand.Push(JOBS, List.of(Item.of(1))))
                    .join()
                    .outcome();
        }
    }

    private static void assertRefused(ClientOptions client, String why) {
        assertThat(push(client))
                .isInstanceOfSatisfying(
                        Outcome.Rejected.class,
                        refusal -> assertThat(refusal.hint()).contains(why));
    }

    @Test
    void onlyThoseWithAGoodCertificateGetInAndTheOthersReadWhy() throws Exception {
        ClusterSpec alone = ClusterSpec.inThisJvm(1);
        certify("n1", GOOD);
        TlsConfig tls = new TlsConfig(certificates, TlsConfig.Mode.REQUIRED);
        try (TestCluster cluster = TestCluster.start(Distribution.ofSystemProperty(), alone, Optional.of(tls))) {
            ClientOptions plain = ClientOptions.of(cluster.addresses());
            Tls admin = client(authority, GOOD);
            cluster.reachAs(admin);
            NodeId node = cluster.awaitLeader();
            try (FtqClient client = FtqClient.connect(plain.withIdentity(admin))) {
                client.create(Label.of("jobs")).join();
            }
            assertThat(push(plain.withIdentity(admin))).isInstanceOf(Outcome.Applied.class);

            assertRefused(plain, "speaks TLS only");
            assertRefused(plain.withIdentity(client(authority, OVER)), "client admin expired on 2021-01-01");
            assertRefused(plain.withIdentity(client(authority(), GOOD)), "not a trusted CA");
            for (String address : List.of(cluster.httpAddress(node), cluster.lineAddress(node))) {
                assertThat(plainly(address)).contains("speaks TLS only");
            }

            certify("n1", OVER);
            assertThat(push(plain.withIdentity(client(authority, GOOD)))).isInstanceOf(Outcome.Applied.class);
        }
    }

    private static String plainly(String address) throws IOException {
        HostAndPort port = HostAndPort.parse(address);
        try (Socket socket = new Socket(port.host(), port.port())) {
            socket.getOutputStream().write("GET /livez HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
