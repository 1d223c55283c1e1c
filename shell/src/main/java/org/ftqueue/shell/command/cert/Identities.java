package org.ftqueue.shell.command.cert;

import java.util.HexFormat;
import java.util.List;
import org.ftqueue.api.NodeId;
import org.ftqueue.certificate.CertificateAuthority;
import org.ftqueue.certificate.HostName;
import org.ftqueue.certificate.Profile;
import org.ftqueue.certificate.Purpose;
import org.ftqueue.certificate.Validity;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.tls.CertificateName;

/** How the certificates of a cluster name their holders. */
final class Identities {
    private static final int MARK_BYTES = 3;

    private Identities() {}

    /** A new one. Two authorities of one cluster are told apart by name. */
    static CertificateAuthority authority(String cluster, Validity validity) {
        String mark = HexFormat.of().formatHex(Randomness.system().bytes(MARK_BYTES));
        String name = ShownCertificate.AUTHORITY + " " + mark;
        return CertificateAuthority.create(
                new CertificateName(cluster, CertificateName.Role.OTHER, name).subject(), validity);
    }

    static Profile node(String cluster, NodeId id, List<String> hosts) {
        return new Profile(
                new CertificateName(cluster, CertificateName.Role.NODE, id.value()).subject(),
                Purpose.NODE,
                hosts.stream().map(HostName::new).toList());
    }

    static Profile client(String cluster, String name) {
        return new Profile(
                new CertificateName(cluster, CertificateName.Role.CLIENT, name).subject(), Purpose.CLIENT, List.of());
    }
}
