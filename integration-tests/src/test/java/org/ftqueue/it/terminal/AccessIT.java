package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Access control is enabled while clients work, outlives the leader, and does not lock out those who have the machine. */
@Tag("release")
class AccessIT {
    private static final QueueRef INVOICES = QueueRef.of(Label.of("invoices"));

    @TempDir
    private Path directory;

    private InProcessFtq ftq;

    private void refused(String why, String... words) {
        Ended ended = ftq.run(words);
        assertThat(ended.err()).contains(why);
        assertThat(ended.code()).isEqualTo(ExitCode.AUTHENTICATION.code());
    }

    @Test
    void clientsDoWhatWasGrantedToThem() throws Exception {
        ftq = new InProcessFtq(UserEnvironment.at(directory.resolve("home")));
        String cluster = directory.resolve("guarded").toString();
        String billing = cluster + "/certs/billing.pem";
        try {
            ftq.done("local", "start", "--tls", "--dir", cluster);
            ftq.done("cert", "client", "billing", "--dir", cluster + "/certs");
            ftq.done("queue", "create", "invoices");
            ftq.done("queue", "create", "salaries");
            ftq.done("access", "grant", "billing", "push,take", "inv*");
            refused("'billing' needs the right", "queue", "purge", "salaries", "--yes", "--certificate", billing);

            ftq.done("access", "disable");
            theHintAgainstALockOutCanBePasted(cluster + "/certs/authority.pem");

            int pushed = pushWhileEnabling(Path.of(cluster), billing);

            assertThat(ftq.done("queue", "size", "invoices")).isEqualTo(pushed + "\n");
            assertThat(ftq.done("queue", "pop", "invoices", "--certificate", billing))
                    .isEqualTo("0\n");
            refused(
                    "'billing' needs the right 'take' on queue 'salaries'",
                    "queue",
                    "pop",
                    "salaries",
                    "--certificate",
                    billing);
            aProgramIsServedWithAKeyUntilThatIsRevoked(Path.of(cluster));
            anAdminClosesTheSessionOfAClientThatGoesOn(Path.of(cluster), billing);
            aCertificateIsRefusedWhileItIsRevoked(billing);
            theCertificatesOfAMajorityAreNotRevokedByMistake(cluster + "/certs/");
            ftq.done("cluster", "verify");
            ftq.done("local", "kill", "leader");
            refused("needs the right 'admin'", "access", "disable", "--certificate", billing);
            assertThat(ftq.done("queue", "pop", "invoices", "--certificate", billing))
                    .isEqualTo("1\n");

            // The file of the only admin is lost.
            Files.delete(Path.of(cluster, "certs", "admin.pem"));
            ftq.done("access", "disable", "--certificate", cluster + "/certs/n1.pem");
            ftq.done("queue", "pop", "invoices", "--certificate", billing);
            ftq.done("queue", "destroy", "salaries", "--yes", "--certificate", billing);
        } finally {
            ftq.done("local", "stop", "--dir", cluster);
        }
    }

    private void theHintAgainstALockOutCanBePasted(String authority) throws IOException {
        Map<String, String> operandsByName = Map.of(
                "o'brien", "'o'\\''brien' admin",
                "-x $(y)", "-- '-x $(y)' admin");
        for (Map.Entry<String, String> name : operandsByName.entrySet()) {
            String key = ftq.done("access", "key", "--", name.getKey());
            Path file = Files.writeString(directory.resolve("locked-out.key"), key);

            Ended ended = ftq.run("access", "enable", "--certificate", authority, "--access-key", file.toString());

            assertThat(ended.err())
                    .contains("make it admin first: ftq access grant ")
                    .endsWith(file + " " + name.getValue() + " (NO_ADMIN)\n");
            assertThat(ended.code()).isEqualTo(ExitCode.REJECTED.code());
            ftq.done("access", "revoke-key", AccessKey.parse(key).id());
        }
    }

    private void aCertificateIsRefusedWhileItIsRevoked(String certificate) {
        ftq.done("access", "revoke-certificate", certificate);
        String listed = ftq.done("access", "revoked-certificates");
        assertThat(listed).matches("[0-9a-f]{32}\tclient billing\n");
        // Returns when every node has applied the revocation.
        ftq.done("cluster", "verify");
        refused("was revoked", "queue", "size", "invoices", "--certificate", certificate);
        ftq.done("access", "reinstate-certificate", listed.split("\t")[0]);
        assertThat(ftq.done("access", "revoked-certificates")).isEmpty();
    }

    private void theCertificatesOfAMajorityAreNotRevokedByMistake(String certificates) {
        ftq.done("access", "revoke-certificate", certificates + "n3.pem");
        Ended second = ftq.run("access", "revoke-certificate", certificates + "n2.pem");
        assertThat(second.err()).contains("member n2 uses this certificate", "1 of 3 members", "--force");
        assertThat(second.code()).isEqualTo(ExitCode.REJECTED.code());
        ftq.done("access", "reinstate-certificate", certificates + "n3.pem");
    }

    private void anAdminClosesTheSessionOfAClientThatGoesOn(Path cluster, String certificate) throws IOException {
        ClientOptions options = ClientOptions.of(nodes(cluster)).withIdentity(Tls.ofClient(Path.of(certificate)));
        try (FtqClient client = FtqClient.connect(options)) {
            long size = client.push(INVOICES, List.of(Item.of("before"))).join();
            assertThat(ftq.done("session", "list", "--identity", "billing"))
                    .matches(client.session().join() + "\tbilling\t[0-9]+\t1\t8\n");
            refused("needs the right 'admin'", "session", "close", "--idle", "0s", "--certificate", certificate);

            assertThat(ftq.done("session", "close", "--identity", "billing", "--idle", "1h"))
                    .isEqualTo("0\n");
            assertThat(ftq.done("session", "close", "--identity", "billing")).isEqualTo("1\n");

            assertThat(client.push(INVOICES, List.of(Item.of("after"))).join()).isEqualTo(size + 1);
            assertThat(ftq.done("session", "close", client.session().join().toString()))
                    .isEqualTo("1\n");
        }
    }

    /** Through each node at once, and on connections that are open. */
    private void aProgramIsServedWithAKeyUntilThatIsRevoked(Path cluster) throws IOException {
        Path authority = Files.writeString(
                directory.resolve("authority.crt"),
                Files.readString(cluster.resolve("certs/authority.pem"))
                        .replaceFirst("(?s).*?-----END PRIVATE KEY-----", ""));
        Path file = Files.writeString(directory.resolve("billing.key"), ftq.done("access", "key", "billing"));
        AccessKey key = AccessKey.parse(Files.readString(file));
        Tls identity = Tls.ofClient(authority, key);
        List<FtqClient> clients = nodes(cluster).stream()
                .map(node -> FtqClient.connect(
                        ClientOptions.of(List.of(node)).withIdentity(identity).withOnlyThese()))
                .toList();
        try {
            for (FtqClient client : clients) {
                client.size(INVOICES).join();
            }
            String address = nodes(cluster).get(0).toString();
            String[] keys = {
                "access",
                "keys",
                "--connect",
                address,
                "--certificate",
                authority.toString(),
                "--access-key",
                file.toString()
            };
            refused("'billing' needs the right 'admin'", keys);
            assertThat(ftq.done("access", "keys")).startsWith(key.id() + "\tbilling\t");
            ftq.done("access", "revoke-key", key.id());
            for (FtqClient client : clients) {
                assertThatThrownBy(() -> client.size(INVOICES).join())
                        .hasCauseInstanceOf(RejectedException.class)
                        .hasMessageContaining("there is no access key " + key.id() + " here");
            }
            refused("there is no access key " + key.id() + " here", keys);
        } finally {
            clients.forEach(FtqClient::close);
        }
    }

    private static List<NodeAddress> nodes(Path cluster) {
        return ClusterConfigFile.read(cluster.resolve("cluster.yaml")).nodes().stream()
                .map(node -> NodeAddress.parse(node.binaryAddress()))
                .toList();
    }

    /** How many items were pushed, before and after, none refused. */
    private int pushWhileEnabling(Path cluster, String certificate) throws IOException {
        List<NodeAddress> nodes = nodes(cluster);
        ClientOptions options = ClientOptions.of(nodes).withIdentity(Tls.ofClient(Path.of(certificate)));
        AtomicBoolean enabled = new AtomicBoolean();
        try (FtqClient client = FtqClient.connect(options)) {
            // Opened before access control, the session has no owner, and is not listed as one of billing's later.
            client.session().join();
            CompletableFuture<Integer> pushing = CompletableFuture.supplyAsync(() -> {
                int count = 0;
                for (int more = 100; more > 0; more -= enabled.get() ? 1 : 0) {
                    client.push(INVOICES, List.of(Item.of(count++))).join();
                }
                return count;
            });
            ftq.done("access", "enable");
            enabled.set(true);
            return pushing.join();
        }
    }
}
