package org.ftqueue.shell.command.cert;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.NodeId;
import org.ftqueue.certificate.CertificateAuthority;
import org.ftqueue.certificate.CertifiedKey;
import org.ftqueue.certificate.Profile;
import org.ftqueue.certificate.Validity;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.tls.IdentityFile;

/** A directory of {@code ftq cert}, for a command that issues or renews all certificates of a cluster at once. */
public final class ClusterAuthority {
    private final CertificateDirectory directory;
    private final String cluster;
    private final CertificateAuthority authority;
    private final Validity validity;

    /**
     * Opens the CA in this directory.
     *
     * @param mayCreate whether a missing CA is created
     * @param lifetime of the certificates that it issues
     * @throws Failure if it is missing, has expired, or belongs to another cluster
     */
    public ClusterAuthority(Path path, String cluster, boolean mayCreate, LifetimeOption lifetime, Invocation shell)
            throws IOException {
        this.directory = new CertificateDirectory(path);
        this.cluster = cluster;
        Path file = directory.file(CertificateDirectory.AUTHORITY);
        if (!Files.exists(file)) {
            if (!mayCreate) {
                throw Failure.configuration(file + " is missing, and a new CA would not fit cluster " + cluster
                        + "; copy that file back, or choose another directory for a new cluster");
            }
            directory.write(
                    CertificateDirectory.AUTHORITY,
                    Identities.authority(cluster, new LifetimeOption().ofAuthority())
                            .identity());
        }
        this.authority = directory.authority();
        Optional<String> known = ShownCertificate.clusterOf(authority.identity().certificate());
        if (known.isPresent() && !known.get().equals(cluster)) {
            throw Failure.configuration("the CA in " + path + " belongs to cluster " + known.get() + ", not " + cluster
                    + "; choose another directory");
        }
        this.validity = lifetime.within(authority, shell);
    }

    /** Writes a new certificate for the node, which other programs accept at this host; returns its file. */
    public Path issueNode(NodeId id, String host) throws IOException {
        return issue(id.value(), Identities.node(cluster, id, List.of(host)));
    }

    /** Writes a new certificate for the client; returns its file. */
    public Path issueClient(String name) throws IOException {
        return issue(name, Identities.client(cluster, name));
    }

    private Path issue(String name, Profile profile) throws IOException {
        CertifiedKey issued = authority.issue(profile, validity);
        Path file = directory.file(name);
        return directory.write(
                name, Files.exists(file) ? CertRenew.trustingAsBefore(issued, IdentityFile.read(file)) : issued);
    }

    /** Returns the CA's certificate without its key, as PEM. */
    public String certificate() {
        return CertifiedKey.pem(authority.identity().certificate());
    }
}
