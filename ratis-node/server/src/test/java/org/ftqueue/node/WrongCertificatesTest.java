package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.certificate.TestCompany.CLIENT_AUTH;
import static org.ftqueue.certificate.TestCompany.EXPIRED;
import static org.ftqueue.certificate.TestCompany.FUTURE;
import static org.ftqueue.certificate.TestCompany.QUEUES;
import static org.ftqueue.certificate.TestCompany.SERVER_AUTH;
import static org.ftqueue.certificate.TestCompany.VALID;
import static org.ftqueue.certificate.TestCompany.WEB;
import static org.ftqueue.certificate.TestCompany.client;
import static org.ftqueue.certificate.TestCompany.issue;
import static org.ftqueue.certificate.TestCompany.name;

import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.ftqueue.Slow;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectedException;
import org.ftqueue.certificate.CertificateAuthority;
import org.ftqueue.certificate.CertifiedKey;
import org.ftqueue.certificate.TestCompany;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node under a company's intermediate CA refuses each kind of wrong certificate, and tells the caller why. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class WrongCertificatesTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));

    private static final AccessKey ANNS_KEY = AccessKey.of(Randomness.seeded(1).bytes(AccessKey.RANDOM_BYTES));

    /** A second trust anchor, which is a root. */
    private static final CertificateAuthority PARTNER = CertificateAuthority.createRoot(name("CN=Partner"), VALID);

    private static final CertificateAuthority OF_PARTNER = PARTNER.intermediate(name("CN=Partner's staff"), VALID);
    private static final Map<String, Optional<Tls>> CALLERS = new HashMap<>();

    @TempDir
    static Path directory;

    private static SecuredNodes cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = new SecuredNodes(directory, 1);
        TestCompany.write(cluster.certificates(), TestCompany.node(QUEUES, "n1"), QUEUES, PARTNER);
        cluster.startAll();
        Tls ann = cluster.as(client(QUEUES, "ann"));
        FtqClient admin = cluster.client(cluster.admin());
        admin.create(Label.of("jobs")).join();
        SecuredNodes.grant(admin, "ann", "admin");
        SecuredNodes.change(admin, new AccessCommand.AddKey(ANNS_KEY.id(), "ann", ANNS_KEY.hash(), 0, 0));
        CertifiedKey lost = client(QUEUES, "ann");
        SecuredNodes.revoke(admin, lost);

        CALLERS.put("no TLS", Optional.empty());
        add("an expired certificate", issue(QUEUES, "CN=ann", EXPIRED, CLIENT_AUTH));
        add("a certificate that is not valid yet", issue(QUEUES, "CN=ann", FUTURE, CLIENT_AUTH));
        add("a certificate of an unknown CA", client(CertificateAuthority.create(name("CN=Queues"), VALID), "ann"));
        add("a certificate of a sister CA under the same root", client(WEB, "ann"));
        add("a certificate without its intermediate CA", TestCompany.withoutChain(client(OF_PARTNER, "ann")));
        add("an expired intermediate CA", client(PARTNER.intermediate(name("CN=Former"), EXPIRED), "ann"));
        add("a web server's certificate, without clientAuth", issue(QUEUES, "CN=ann", VALID, SERVER_AUTH));
        add("a node's name, without serverAuth", issue(QUEUES, "CN=n1,OU=nodes,O=test", VALID, CLIENT_AUTH));
        add("a node's name, without clientAuth", issue(QUEUES, "CN=n1,OU=nodes,O=test", VALID, SERVER_AUTH));
        add("a certificate without a CN", issue(QUEUES, "O=Company", VALID, CLIENT_AUTH));
        add("a certificate for another cluster", issue(QUEUES, "CN=ann,OU=clients,O=orders", VALID, CLIENT_AUTH));
        add("the certificate of a node that is not a member", TestCompany.node(QUEUES, "n4"));
        add("a revoked certificate", lost);
        AccessKey key = AccessKey.of(new byte[AccessKey.RANDOM_BYTES]).forCluster("orders");
        CALLERS.put("an access key for another cluster", Optional.of(Tls.ofClient(ann.files(), key)));
    }

    private static void add(String row, CertifiedKey holder) throws IOException {
        CALLERS.put(row, Optional.of(cluster.as(holder)));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static long size(Optional<Tls> caller) {
        NodeAddress address =
                NodeAddress.parse(cluster.node(N1).binaryAddress()).as(caller);
        try (FtqClient client =
                FtqClient.connect(ClientOptions.of(List.of(address)).withDeadline(SecuredNodes.DEADLINE))) {
            return client.size(JOBS).join();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            no TLS | this port speaks TLS only
            an expired certificate | the certificate of client ann expired on 2021-01-01
            a certificate that is not valid yet | is not valid before 2100-01-01 … check the clocks of both machines
            a certificate of an unknown CA | was signed by … not a trusted CA
            a certificate of a sister CA under the same root | was signed by 'CN=Web servers', which is not a trusted CA
            a certificate without its intermediate CA | if that is an intermediate CA, append its certificate
            an expired intermediate CA | an intermediate CA of the certificate of client ann expired on 2021-01-01
            a web server's certificate, without clientAuth | was issued for another purpose … digitalSignature and clientAuth
            a node's name, without serverAuth | was issued for another purpose … serverAuth and clientAuth
            a node's name, without clientAuth | was issued for another purpose … serverAuth and clientAuth
            a certificate without a CN | its subject needs a common name (CN)
            a certificate for another cluster | is for cluster 'test', and this is cluster 'orders'
            the certificate of a node that is not a member | 'n4 (not a member)' needs the right
            a revoked certificate | with serial number … was revoked
            an access key for another cluster | is for cluster 'test', and access key … was made for another one
            """)
    void theCallerIsRefusedAndToldWhy(String caller, String told) {
        assertThatThrownBy(() -> size(CALLERS.get(caller)))
                .hasCauseInstanceOf(RejectedException.class)
                .hasMessageContainingAll(told.split(" … ", -1));
    }

    @Test
    void bothAnchorsAndTheMemberItselfAreAdmitted() throws IOException {
        for (CertifiedKey holder :
                List.of(client(QUEUES, "ann"), client(OF_PARTNER, "ann"), TestCompany.node(QUEUES, "n1"))) {
            assertThat(size(Optional.of(cluster.as(holder)))).isZero();
        }
    }

    /** The node renews to such a key too. A client changes from the JDK's TLS to BoringSSL after four connections. */
    @ParameterizedTest
    @CsvSource({"RSA, 2048", "EC, 384", "EC, 256"})
    void eachSupportedKeyTypeWorksOnBothSides(String algorithm, int bits) throws Exception {
        KeyPairGenerator keys = KeyPairGenerator.getInstance(algorithm);
        keys.initialize(bits);
        CertifiedKey renewed =
                issue(QUEUES, "CN=n1,OU=nodes,O=test", VALID, keys.generateKeyPair(), SERVER_AUTH, CLIENT_AUTH);
        TestCompany.write(cluster.certificates(), renewed, QUEUES, PARTNER);
        Tls ann = cluster.as(issue(QUEUES, "CN=ann", VALID, keys.generateKeyPair(), CLIENT_AUTH));
        for (int connection = 0; connection < 5; connection++) {
            assertThat(size(Optional.of(ann))).isZero();
        }
        try (OpenConnection line =
                new OpenConnection(cluster.node(N1).linePort().getAsInt(), ann)) {
            assertThat(line.peer()).isEqualTo(renewed.certificate());
        }
    }

    @Test
    void aRefusedRenewalShowsInTheMetrics() throws IOException {
        Tls ann = cluster.as(client(QUEUES, "ann"));
        CertifiedKey expired = issue(QUEUES, "CN=n1,OU=nodes,O=test", EXPIRED, SERVER_AUTH, CLIENT_AUTH);
        TestCompany.write(cluster.certificates(), expired, QUEUES, PARTNER);
        assertThat(metrics(ann)).contains("ftqueue_certificate_renewal_refused 1.0");
        assertThat(size(Optional.of(ann))).isZero();

        TestCompany.write(cluster.certificates(), TestCompany.node(QUEUES, "n1"), QUEUES, PARTNER);
        assertThat(metrics(ann)).contains("ftqueue_certificate_renewal_refused 0.0");
    }

    private static String metrics(Tls as) throws IOException {
        try (OpenConnection http =
                new OpenConnection(cluster.node(N1).httpPort().getAsInt(), as)) {
            return http.exchange("GET /metrics HTTP/1.0\r\nAuthorization: Bearer " + ANNS_KEY.text() + "\r\n\r\n");
        }
    }

    /** The line port lets an idle connection stay. */
    @Test
    void removingACaClosesTheConnectionsOfItsCertificatesOnly() throws IOException {
        int port = cluster.node(N1).linePort().getAsInt();
        try (OpenConnection partner = new OpenConnection(port, cluster.as(client(OF_PARTNER, "bob")));
                OpenConnection own = new OpenConnection(port, cluster.as(client(QUEUES, "bob")))) {
            assertThat(partner.ask("HELP")).isNotEmpty();
            TestCompany.replace(cluster.certificates().resolve("ca.crt"), TestCompany.certificates(QUEUES));
            Awaitility.await().atMost(SecuredNodes.DEADLINE).until(partner::isClosedByPeer);
            assertThat(own.isClosedByPeer()).isFalse();
        } finally {
            TestCompany.replace(cluster.certificates().resolve("ca.crt"), TestCompany.certificates(QUEUES, PARTNER));
        }
    }
}
