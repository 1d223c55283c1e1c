package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.Tls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The SQS port of a real node over TLS. */
class SqsListenerTest {
    private static final String CREATE = "/?Action=CreateQueue&QueueName=jobs";
    private static final String SEND = "/0/jobs?Action=SendMessage&MessageBody=m";
    private static final String OK = "HTTP/1.1 200 ";
    private static final String DENIED = "HTTP/1.1 403 ";

    @TempDir
    Path directory;

    private static String request(String target, String field) {
        return "POST " + target + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n" + field + "\r\n\r\n";
    }

    private static String call(NodeConfig node, Tls as, String target, String field) throws IOException {
        try (OpenConnection connection = new OpenConnection(node.sqsPort().getAsInt(), as)) {
            return connection.exchange(request(target, field));
        }
    }

    private static Tls start(SecuredNodes cluster) throws IOException {
        for (NodeId id : cluster.ids()) {
            cluster.certify(id);
        }
        cluster.startAll();
        Tls admin = cluster.admin();
        // Returns when the cluster is founded.
        cluster.client(admin).session().join();
        return admin;
    }

    @Test
    void callersHaveTheRightsOfTheirKeyOrCertificate() throws IOException {
        try (SecuredNodes cluster = new SecuredNodes(directory, 1)) {
            Tls admin = start(cluster);
            NodeConfig node = cluster.node(ThreeNodes.N1);
            FtqClient client = cluster.client(admin);
            AccessKey key = AccessKey.of(new byte[AccessKey.RANDOM_BYTES]);
            SecuredNodes.grant(client, "ann", "push");
            SecuredNodes.change(client, new AccessCommand.AddKey(key.id(), "ann", key.hash(), 0, 0));
            Tls anonymous = Tls.ofClient(cluster.certificates().resolve("n1/ca.crt"), key);
            String token = "X-Amz-Security-Token: " + key.text();

            assertThat(cluster.status(node.id(), admin).peers().get(0).sqs()).isEqualTo(node.sqsAddress());
            assertThat(call(node, admin, CREATE, "X-Amz-Security-Token: dummy"))
                    .contains("https://localhost/000000000000/jobs");
            assertThat(call(node, anonymous, SEND, "A: b")).startsWith(DENIED);
            assertThat(call(node, anonymous, SEND, token)).startsWith(OK);
            assertThat(call(
                            node,
                            anonymous,
                            SEND,
                            "Authorization: AWS4-HMAC-SHA256 Credential=" + key.text() + "/1/r/sqs"))
                    .startsWith(OK);
            assertThat(call(node, anonymous, "/0/jobs?Action=PurgeQueue", token))
                    .startsWith(DENIED);
            SecuredNodes.change(client, new AccessCommand.RevokeKey(key.id()));
            assertThat(call(node, anonymous, SEND, token)).startsWith(DENIED).doesNotContain(key.text());
            assertThat(client.size(QueueRef.of(1)).join()).isEqualTo(2);
        }
    }
}
