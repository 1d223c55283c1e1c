package org.ftqueue.shell.command.cert;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.ftqueue.api.NodeId;
import org.ftqueue.certificate.CertificateAuthority;
import org.ftqueue.certificate.Profile;
import org.ftqueue.certificate.Validity;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.local.LocalCluster;

/** The certificates of a cluster whose nodes, authority and user share one machine. */
public final class LocalCertificates {

    private LocalCertificates() {}

    /**
     * Makes what a cluster with TLS lacks: the authority, a file for each node, and one for the user of the shell. They are good
     * for as long as the authority, because nobody looks after such a cluster. Certificates of another authority are left alone.
     */
    public static void complete(LocalCluster cluster) throws IOException {
        CertificateDirectory directory =
                new CertificateDirectory(cluster.directory().certificates());
        boolean isNew = !Files.exists(directory.file(CertificateDirectory.AUTHORITY));
        boolean foreign = isNew && cluster.ids().stream().anyMatch(id -> Files.exists(directory.file(id.value())));
        if (!cluster.keepsCertificates() || foreign) {
            return;
        }
        if (isNew) {
            Validity validity = Validity.lasting(Duration.ofDays(CertInit.DAYS), Instant.now());
            directory.write(
                    CertificateDirectory.AUTHORITY,
                    Identities.authority(cluster.name(), validity).identity());
        }
        CertificateAuthority authority = directory.authority();
        for (Map.Entry<NodeId, String> node : cluster.hosts().entrySet()) {
            complete(
                    directory,
                    authority,
                    node.getKey().value(),
                    Identities.node(cluster.name(), node.getKey(), List.of(node.getValue())));
        }
        complete(directory, authority, ClusterChoice.USER, Identities.client(cluster.name(), ClusterChoice.USER));
    }

    /** Deletes the revoked certificate of a node that has left, if {@link #complete} can make another for the next node with its id. */
    public static void discard(LocalCluster cluster, NodeId id) throws IOException {
        CertificateDirectory directory =
                new CertificateDirectory(cluster.directory().certificates());
        if (cluster.keepsCertificates() && Files.exists(directory.file(CertificateDirectory.AUTHORITY))) {
            Files.deleteIfExists(directory.file(id.value()));
        }
    }

    private static void complete(
            CertificateDirectory directory, CertificateAuthority authority, String name, Profile profile)
            throws IOException {
        if (!Files.exists(directory.file(name))) {
            Instant end = authority.identity().certificate().getNotAfter().toInstant();
            directory.write(name, authority.issue(profile, new Validity(Instant.now(), end)));
        }
    }
}
