package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.certificate.TestCompany.QUEUES;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.ftqueue.certificate.CertifiedKey;
import org.ftqueue.certificate.TestCompany;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.tls.CallerRules;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One client name cannot take all connections of a port with TLS. */
class ConnectionLimitTest {
    private static final String ADMITTED = "admitted";

    private final List<OpenConnection> connections = new ArrayList<>();

    @TempDir
    Path directory;

    /** Takes a caller without a certificate for the holder of one of ann's access keys. */
    private static final class Greeting implements Connection.Handler {
        @Override
        public boolean takesKeys() {
            return true;
        }

        @Override
        public void opened(Connection connection) {
            boolean byKey = connection.caller().name().isEmpty();
            refused(connection, byKey ? connection.countFor("ann").orElse(ADMITTED) : ADMITTED);
        }

        @Override
        public void refused(Connection connection, String why) {
            byte[] bytes = why.getBytes(StandardCharsets.UTF_8);
            connection.send(bytes, 0, bytes.length);
        }

        @Override
        public void received(Connection.Received bytes) {}

        @Override
        public void congestion(boolean congested) {}

        @Override
        public void closed() {}
    }

    private Tls as(String name, CertifiedKey holder) throws IOException {
        return Tls.ofClient(TestCompany.write(directory.resolve(name), holder, QUEUES));
    }

    private String greeting(int port, Tls as) throws IOException {
        OpenConnection connection = new OpenConnection(port, as);
        connections.add(connection);
        return connection.read();
    }

    @Test
    void certificatesAndKeysOfOneNameCountTogetherAndMembersNotAtAll() throws IOException {
        Tls member = as("n1", TestCompany.node(QUEUES, "n1"));
        Tls node = Tls.ofNode(directory.resolve("n1"), "test", "n1", false, line -> {});
        node.admission().enforce(CallerRules.NONE, 2);
        Tls ann = as("ann", TestCompany.client(QUEUES, "ann"));
        Tls key = Tls.ofClient(ann.files(), AccessKey.of(new byte[AccessKey.RANDOM_BYTES]));
        try (ServerSockets sockets = ServerSockets.forNode(1, "test").with(Optional.of(node));
                ServerSockets.Listening listening = sockets.listen("127.0.0.1", 0, Greeting::new)) {
            int port = listening.port();
            for (Tls caller : List.of(ann, key, as("bob", TestCompany.client(QUEUES, "bob")), member, member, member)) {
                assertThat(greeting(port, caller)).isEqualTo(ADMITTED);
            }
            assertThat(greeting(port, ann)).startsWith("client ann has 2 connections");
            assertThat(greeting(port, key)).startsWith("client ann has 2 connections");

            connections.get(0).close();
            Awaitility.await()
                    .pollInSameThread()
                    .atMost(SecuredNodes.DEADLINE)
                    .until(() -> greeting(port, ann).equals(ADMITTED));
        } finally {
            for (OpenConnection connection : connections) {
                connection.close();
            }
        }
    }
}
