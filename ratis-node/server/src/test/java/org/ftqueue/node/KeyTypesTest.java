package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.certificate.TestCompany.CLIENT_AUTH;
import static org.ftqueue.certificate.TestCompany.QUEUES;
import static org.ftqueue.certificate.TestCompany.SERVER_AUTH;
import static org.ftqueue.certificate.TestCompany.VALID;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Optional;
import org.ftqueue.Slow;
import org.ftqueue.admin.ClusterAdmin;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.certificate.CertifiedKey;
import org.ftqueue.certificate.TestCompany;
import org.ftqueue.harness.Waits;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys that BoringSSL cannot verify, beside keys that it can. */
@Timeout(Waits.TEST_SECONDS)
@Slow
@Tag("release")
class KeyTypesTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");

    /** A client changes from the JDK's TLS to BoringSSL after four connections of its process. */
    private static final int CONNECTIONS = 5;

    @TempDir
    Path directory;

    private static CertifiedKey issue(String subject, String algorithm, int bits) throws GeneralSecurityException {
        KeyPairGenerator keys = KeyPairGenerator.getInstance(algorithm);
        keys.initialize(bits);
        return TestCompany.issue(QUEUES, subject, VALID, keys.generateKeyPair(), SERVER_AUTH, CLIENT_AUTH);
    }

    @ParameterizedTest
    @CsvSource({"EC, 521", "Ed25519, 255"})
    void aNodeWithSuchAKeyWorksWithNodesAndClientsThatHaveP256(String algorithm, int bits) throws Exception {
        try (SecuredNodes cluster = new SecuredNodes(directory, 2)) {
            CertifiedKey first = issue("CN=n1,OU=nodes,O=test", algorithm, bits);
            TestCompany.write(cluster.certificates().resolve("n1"), first, QUEUES);
            cluster.certify(N2);
            cluster.startAll();

            for (int i = 0; i < CONNECTIONS; i++) {
                Tls knowsNoNode = cluster.as(TestCompany.client(QUEUES, "ann"));
                assertThat(cluster.status(N1, knowsNoNode).id()).isEqualTo(N1);
            }
            Tls ann = cluster.as(TestCompany.client(QUEUES, "admin"));
            cluster.client(ann).create(Label.of("jobs")).join();
            ClusterAdmin admin = new ClusterAdmin(cluster.addresses(ann), SecuredNodes.DEADLINE);
            for (NodeId leader : cluster.ids()) {
                assertThat(admin.handOver(Optional.of(leader))).isEqualTo(leader);
            }
            try (OpenConnection line =
                    new OpenConnection(cluster.node(N1).linePort().getAsInt(), ann)) {
                assertThat(line.peer()).isEqualTo(first.certificate());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"EC, 521", "Ed25519, 255"})
    void aClientWithSuchAKeyWorksWithANodeThatHasP256(String algorithm, int bits) throws Exception {
        try (SecuredNodes cluster = new SecuredNodes(directory, 1)) {
            cluster.certify(N1);
            cluster.startAll();
            Tls ann = cluster.as(issue("CN=ann", algorithm, bits));

            for (int i = 0; i < CONNECTIONS; i++) {
                assertThat(cluster.status(N1, ann).id()).isEqualTo(N1);
            }
        }
    }
}
