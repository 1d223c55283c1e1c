package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.certificate.TestCompany.QUEUES;
import static org.ftqueue.certificate.TestCompany.ROOT;
import static org.ftqueue.certificate.TestCompany.certificates;
import static org.ftqueue.certificate.TestCompany.replace;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.ftqueue.Slow;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.certificate.CertificateAuthority;
import org.ftqueue.certificate.Profile;
import org.ftqueue.certificate.Purpose;
import org.ftqueue.certificate.TestCompany;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.tls.CertificateName;
import org.ftqueue.internal.tls.CertificateName.Role;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.PemSource;
import org.ftqueue.tls.Tls;
import org.ftqueue.tls.TlsFiles;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The steps of {@code docs/operating/security.md} from the CA of {@code ftq cert} to a company's, while clients push and pop. */
@Timeout(Waits.TEST_SECONDS)
@Slow
@Tag("release")
class AuthorityChangeTest {
    private static final int ROUNDS_OF_EACH_STEP = 10;

    private final CertificateAuthority own = CertificateAuthority.create(
            new CertificateName("test", Role.OTHER, "authority of test").subject(), TestCompany.VALID);
    private final List<Load> loads = new ArrayList<>();

    @TempDir
    Path directory;

    /** Pushes and pops numbers in turn, on a thread of its own. The first failed request ends it. */
    private static final class Load {
        private final AtomicInteger rounds = new AtomicInteger();
        private final CompletableFuture<Void> work;
        private volatile boolean over;

        Load(FtqClient client, String label) {
            QueueRef queue = QueueRef.of(client.create(Label.of(label)).join());
            work = CompletableFuture.runAsync(() -> run(client, queue), task -> new Thread(task, label).start());
        }

        private void run(FtqClient client, QueueRef queue) {
            while (!over) {
                int number = rounds.get();
                client.push(queue, List.of(Item.of(number))).join();
                assertThat(client.pop(queue, 1).join()).extracting(Item::text).containsExactly("" + number);
                rounds.incrementAndGet();
            }
        }

        void awaitProgress() {
            int goal = rounds.get() + ROUNDS_OF_EACH_STEP;
            Awaitility.await().atMost(SecuredNodes.DEADLINE).until(() -> work.isDone() || rounds.get() >= goal);
            // Throws the failure of a request.
            work.getNow(null);
        }

        void finish() {
            over = true;
            work.join();
        }
    }

    private String issued(Role role, String name) {
        Profile profile = new Profile(
                new CertificateName("test", role, name).subject(),
                role == Role.NODE ? Purpose.NODE : Purpose.CLIENT,
                List.of());
        return own.issue(profile, TestCompany.VALID).pem();
    }

    @Test
    void noRequestFails() throws IOException {
        try (SecuredNodes cluster = new SecuredNodes(directory, 3)) {
            Path certs = Files.createDirectories(cluster.certificates());
            for (NodeId id : cluster.ids()) {
                replace(certs.resolve(id + ".pem"), issued(Role.NODE, id.value()));
            }
            cluster.startAll();
            String oldFile = issued(Role.CLIENT, "admin");
            Path annFile = replace(directory.resolve("ann.pem"), oldFile);
            Path keyTrust = replace(directory.resolve("ca.crt"), certificates(own));
            Tls ann = Tls.ofClient(annFile);
            AccessKey key = AccessKey.of(new byte[AccessKey.RANDOM_BYTES]).forCluster("test");
            FtqClient admin = cluster.client(ann);
            SecuredNodes.change(admin, new AccessCommand.AddKey(key.id(), "admin", key.hash(), 0, 0));
            loads.add(new Load(admin, "with a certificate"));
            loads.add(new Load(cluster.client(Tls.ofClient(keyTrust, key)), "with a key"));
            ClientOptions stays = ClientOptions.of(cluster.addresses(ann)).withDeadline(SecuredNodes.DEADLINE);
            loads.add(new Load(cluster.client(stays.withFollowLeader(false)), "through any node"));

            // 1. The nodes trust both CAs.
            Path trusted = replace(directory.resolve("trusted.crt"), certificates(own, QUEUES));
            cluster.configure(TlsFiles.of(certs).withAuthority(PemSource.file(trusted)));
            for (NodeId id : cluster.ids()) {
                cluster.stop(id);
                cluster.start(id, StartMode.REFUSE);
                loads.forEach(Load::awaitProgress);
            }

            // 2. So do the clients.
            replace(annFile, oldFile + certificates(ROOT));
            replace(keyTrust, certificates(own, ROOT));
            loads.forEach(Load::awaitProgress);

            // 3. Everybody gets a certificate of the company.
            for (NodeId id : cluster.ids()) {
                replace(
                        certs.resolve(id + ".pem"),
                        TestCompany.node(QUEUES, id.value()).pem());
                loads.forEach(Load::awaitProgress);
            }
            String newFile = TestCompany.client(QUEUES, "admin").pem();
            replace(annFile, newFile + certificates(own));
            Tls old = Tls.ofClient(replace(directory.resolve("old.pem"), oldFile + certificates(ROOT)));

            // 4. The old CA is removed, which closes all connections that were made with it.
            int linePort = cluster.node(cluster.ids().get(0)).linePort().getAsInt();
            try (OpenConnection before = new OpenConnection(linePort, old)) {
                assertThat(before.ask("HELP")).isNotEmpty();
                replace(trusted, certificates(QUEUES));
                Awaitility.await().atMost(SecuredNodes.DEADLINE).until(before::isClosedByPeer);
            }
            replace(annFile, newFile);
            replace(keyTrust, certificates(ROOT));
            loads.forEach(Load::awaitProgress);

            // Connections that are made from now on need the company's CA alone.
            for (NodeId id : cluster.ids()) {
                cluster.stop(id);
                cluster.start(id, StartMode.REFUSE);
                loads.forEach(Load::awaitProgress);
            }
            loads.forEach(Load::finish);
            assertThatThrownBy(
                            () -> cluster.client(old).create(Label.of("late")).join())
                    .hasMessageContaining("not a trusted CA");
        }
    }
}
