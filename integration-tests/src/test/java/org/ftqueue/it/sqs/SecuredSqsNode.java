package org.ftqueue.it.sqs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.config.TlsConfig;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.ftqueue.tls.Tls;

/**
 * A cluster of one node with TLS, access control and an SQS port.
 *
 * @param authority the CA without its private key
 */
public record SecuredSqsNode(TestCluster cluster, InProcessFtq admin, Path adminCertificate, Path authority) {
    /** Starts it, with its certificates in this directory. The caller closes the cluster. */
    public static SecuredSqsNode start(Path directory) throws IOException {
        return start(directory, false);
    }

    /** As {@link #start}, and cheaper. The node cannot be killed, and has no log of its own. */
    public static SecuredSqsNode startInThisJvm(Path directory) throws IOException {
        return start(directory, true);
    }

    private static SecuredSqsNode start(Path directory, boolean embedded) throws IOException {
        Path certs = directory.resolve("certs");
        String names = Files.writeString(
                        directory.resolve("names.yaml"),
                        "cluster: it\nnodes:\n  - {id: n1, host: 127.0.0.1, raft: 1, binary: 2}\n")
                .toString();
        UserEnvironment user = UserEnvironment.at(directory);
        InProcessFtq ftq = new InProcessFtq(user);
        ftq.done("cert", "init", "--dir", certs.toString(), "--config", names);
        ftq.done("cert", "node", "--dir", certs.toString(), "--config", names);
        ftq.done("cert", "client", "admin", "--dir", certs.toString());
        String pem = Files.readString(certs.resolve("authority.pem"));
        Path authority = Files.writeString(
                directory.resolve("authority.crt"), pem.substring(pem.indexOf("-----BEGIN CERTIFICATE")));
        TestCluster cluster = TestCluster.start(
                Distribution.ofSystemProperty(),
                new ClusterSpec(1, RaftConfig.DEFAULT, Set.of(ClusterSpec.Own.SQS_PORT), 0, 0, embedded),
                Optional.of(new TlsConfig(certs, TlsConfig.Mode.REQUIRED)));
        cluster.reachAs(Tls.ofClient(certs.resolve("admin.pem")));
        cluster.awaitLeader();
        InProcessFtq admin = new InProcessFtq(user.with("FTQ_CONNECT", NodeAddress.join(cluster.addresses()))
                .with("FTQ_CERTIFICATE", certs.resolve("admin.pem").toString()));
        return new SecuredSqsNode(cluster, admin, certs.resolve("admin.pem"), authority);
    }
}
