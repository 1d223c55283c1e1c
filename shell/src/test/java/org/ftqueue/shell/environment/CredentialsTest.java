package org.ftqueue.shell.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.certificate.TestCompany.QUEUES;
import static org.ftqueue.certificate.TestCompany.ROOT;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.ftqueue.certificate.CertifiedKey;
import org.ftqueue.certificate.TestCompany;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How options, variables and {@code ftq use} name the files for TLS, and that no message quotes their content. */
class CredentialsTest {
    private static final String NOWHERE = "127.0.0.1:3";
    private static final AccessKey KEY = AccessKey.of(new byte[AccessKey.RANDOM_BYTES]);

    private final CertifiedKey ann = TestCompany.client(QUEUES, "ann");

    @TempDir
    Path directory;

    private TestEnvironment world;

    @BeforeEach
    void writeFiles() throws IOException {
        world = new TestEnvironment(directory.resolve("state"));
        TestCompany.write(directory, ann, QUEUES);
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    /** Returns the identity of the next command without options. */
    private Tls next() {
        Environment environment = world.build();
        return ClusterChoice.choose(ClusterOptions.NONE, environment)
                .as(Credentials.NONE, environment)
                .nodes()
                .get(0)
                .tls()
                .orElseThrow();
    }

    private void assertNextIsAnn() {
        assertThat(next().identity().key()).isEqualTo(ann.key());
        assertThat(next().identity().authorities())
                .containsExactly(QUEUES.identity().certificate());
    }

    @Test
    void threeFilesOrTheirDirectoryAreRemembered() {
        int code = world.run(
                "use",
                NOWHERE,
                "--certificate",
                file("tls.crt"),
                "--private-key",
                file("tls.key"),
                "--authority",
                file("ca.crt"));
        assertThat(code).as(world.err()).isZero();
        assertNextIsAnn();
        assertThat(world.run("use", "127.0.0.1:4", "--certificate", directory.toString()))
                .isZero();
        assertNextIsAnn();
    }

    @Test
    void aContextHoldsACertificateAndFollowsItsRenewal() throws IOException {
        Path file = directory.resolve("ann.context");
        write(ann, file);
        world.variable("FTQ_CONTEXT", file.toString());
        Tls running = next();
        assertThat(running.identity().key()).isEqualTo(ann.key());

        CertifiedKey renewed = TestCompany.client(QUEUES, "ann");
        write(renewed, file);
        assertThat(running.identity().key()).isEqualTo(renewed.key());
    }

    private static void write(CertifiedKey holder, Path file) throws IOException {
        String pem = TestCompany.keyOf(holder) + TestCompany.pem(holder.chain()) + TestCompany.certificates(ROOT);
        ContextFile.ofCertificate("test", "ann", NodeAddress.parseList(NOWHERE), pem)
                .write(file);
    }

    @Test
    void useRemembersTheFilesThatVariablesName() {
        world.variable("FTQ_CERTIFICATE", directory.toString());
        assertThat(world.run("use", NOWHERE)).as(world.err()).isZero();
        world.variable("FTQ_CERTIFICATE", ann.pem());
        assertNextIsAnn();
        assertThat(world.run("use", "127.0.0.1:4")).isEqualTo(7);
        assertThat(world.err()).contains("FTQ_CERTIFICATE holds text");
    }

    @Test
    void variablesHoldPemText() {
        world.variable("FTQ_CONNECT", NOWHERE);
        world.variable("FTQ_CERTIFICATE", TestCompany.pem(ann.chain()));
        world.variable("FTQ_PRIVATE_KEY", TestCompany.keyOf(ann));
        world.variable("FTQ_AUTHORITY", TestCompany.certificates(QUEUES));
        assertNextIsAnn();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void anAccessKeyFromWindowsIsRead(Charset encoding) throws IOException {
        Files.writeString(directory.resolve("ann.key"), "\uFEFF" + KEY.text() + "\r\n", encoding);
        assertThat(world.run("use", NOWHERE, "--authority", file("ca.crt"), "--access-key", file("ann.key")))
                .isZero();
        assertThat(next().key()).contains(KEY);
    }

    @Test
    void useRemembersTheClusterThatProvedItself() throws IOException {
        Files.writeString(directory.resolve("ann.key"), KEY.text());
        Path files = directory.resolve("n1");
        TestCompany.write(files, TestCompany.node(QUEUES, "n1"), QUEUES);
        Tls node = Tls.ofNode(files, "test", "n1", false, line -> {});
        try (ServerSockets sockets = ServerSockets.forNode(1, "test").with(Optional.of(node));
                ServerSockets.Listening port = sockets.listen("127.0.0.1", 0, Closing::new)) {
            String address = "127.0.0.1:" + port.port();
            assertThat(world.run("use", address, "--authority", file("ca.crt"), "--access-key", file("ann.key")))
                    .isZero();
        }
        X509Certificate[] other = TestCompany.issue(
                        QUEUES,
                        "CN=n1,OU=nodes,O=orders",
                        TestCompany.VALID,
                        TestCompany.SERVER_AUTH,
                        TestCompany.CLIENT_AUTH)
                .chain()
                .toArray(X509Certificate[]::new);
        assertThatThrownBy(() -> next().judge(other)).hasMessageContaining("is for cluster 'orders', not for 'test'");
    }

    /** Ends each connection after its handshake. */
    private static final class Closing implements Connection.Handler {
        @Override
        public boolean takesKeys() {
            return true;
        }

        @Override
        public void opened(Connection connection) {
            connection.close();
        }

        @Override
        public void received(Connection.Received bytes) {}

        @Override
        public void congestion(boolean congested) {}

        @Override
        public void closed() {}
    }

    @Test
    void noMessageQuotesASecretThatStandsInTheWrongPlace() throws IOException {
        String pem = TestCompany.keyOf(ann);
        String config = Files.writeString(
                        directory.resolve("cluster.yaml"), "cluster: test\nnodes: [{id: n1, raft: 1, binary: 2}]\n")
                .toString();
        for (String secret : List.of(pem, KEY.text())) {
            for (String option :
                    List.of("--certificate", "--private-key", "--authority", "--access-key", "--connect")) {
                assertHidden(world, "queue", "list", "--connect", NOWHERE, "--debug", option, secret);
                assertHidden(world, "queue", "list", "--connect", NOWHERE, "--debug", option + "=" + secret);
            }
            assertHidden(world, "queue", "list", "--debug", "--context", secret);
            assertHidden(world, "queue", "list", "--debug", "--context", "ftq-context: 1\n" + secret);
            assertHidden(world, "cert", "show", secret);
            assertHidden(world, "access", "revoke-certificate", "--", secret);
            assertHidden(world, "config", "check", config, "--set", "tls.certificate=" + secret);
            for (String variable : List.of("FTQ_CERTIFICATE", "FTQ_PRIVATE_KEY", "FTQ_AUTHORITY", "FTQ_ACCESS_KEY")) {
                TestEnvironment other = new TestEnvironment(directory.resolve("state"));
                other.variable(variable, secret);
                assertHidden(other, "queue", "list", "--connect", NOWHERE, "--debug");
            }
        }
    }

    private void assertHidden(TestEnvironment environment, String... words) {
        assertThat(environment.run(words)).isIn(2, 7);
        String lineOfKey = TestCompany.keyOf(ann).lines().toList().get(1);
        assertThat(environment.out() + environment.err())
                .doesNotContain(lineOfKey.substring(48), KEY.text().substring(20));
    }

    @Test
    void theConfigurationShowsNoPemTextOfItsVariables() throws IOException {
        Path config = Files.writeString(
                directory.resolve("cluster.yaml"), "cluster: test\nnodes: [{id: n1, raft: 1, binary: 2}]\n");
        world.variable("FTQ_TLS_CERTIFICATE", ann.pem());
        assertThat(world.run("config", "show", config.toString()))
                .as(world.err())
                .isZero();
        assertThat(world.out()).contains("(PEM text)").doesNotContain("BEGIN");
    }

    @Test
    void certShowFindsAMissingIntermediate() throws IOException {
        assertThat(world.run("cert", "show", directory.toString()))
                .as(world.err())
                .isZero();
        TestCompany.write(directory, TestCompany.withoutChain(ann), ROOT);
        assertThat(world.run("cert", "show", directory.toString())).isEqualTo(1);
        assertThat(world.err()).contains("if that is an intermediate CA, append its certificate");
    }
}
